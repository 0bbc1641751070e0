/** Validates the messages of the page in the Properties view. */

import { isPosition, isRecord } from '../../../protocol/parse';
import type { BlockStep, FormAction, FromPropertiesPage } from '../../../protocol/properties';

function parseStep(value: unknown): BlockStep | undefined {
  const { keyword, label, index } = isRecord(value) ? value : {};
  return typeof keyword === 'string' && typeof label === 'string' && isPosition(index)
    ? { keyword, label, index }
    : undefined;
}

function parseAction(value: unknown): FormAction | undefined {
  const { type, field, text, message, title, kind, step: given } = isRecord(value) ? value : {};
  const step = parseStep(given);
  switch (type) {
    case 'set':
      return typeof field === 'string' && typeof text === 'string' && (step || given === undefined)
        ? { type, field, text, step }
        : undefined;
    case 'delete':
    case 'open':
      return step && { type, step };
    case 'fix':
      return typeof message === 'string' && typeof title === 'string' ? { type, message, title } : undefined;
    case 'new':
      return typeof kind === 'string' ? { type, kind } : undefined;
    case 'back':
    case 'submit':
    case 'undo':
    case 'save':
      return { type };
    default:
      return undefined;
  }
}

export function parseFromPropertiesPage({
  type,
  id,
  revision,
  isLeaving,
  request,
  action: given,
}: Readonly<Record<string, unknown>>): FromPropertiesPage | undefined {
  const action = parseAction(given);
  return type === 'action' && isPosition(id) && isPosition(revision) && isPosition(request) && action
    ? { type, id, revision, isLeaving: isLeaving === true, request, action }
    : undefined;
}
