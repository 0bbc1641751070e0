/** The question of a preview: which elements fail, and by which actions. It is known before the simulation. */

import { inputOfFaults } from '../../../debug/actions';
import type { DiagramOptions, WhatIf } from '../../../diagram/diagram';
import { parseId } from '../../../diagram/ids';
import { subjectOfElement } from '../../../diagram/subjects';
import { shownId } from '../../../diagram/views/input';
import type { Cluster } from '../../../model/cluster';
import { elementMenu } from '../../../protocol/element-menu';
import { problemsOfInput } from '../../../run/input';
import { formatSome } from '../../../util/text';
import { actionText } from '../side-bar/actions';

function failureAction(cluster: Cluster, element: string): string | undefined {
  const menu = elementMenu({ element, kind: parseId(element).kind }, false).split(' ');
  const action = menu.includes('fail') ? actionText(cluster, { element, action: 'fail' }, []) : undefined;
  return action !== undefined && problemsOfInput(cluster, inputOfFaults([action])).length === 0 ? action : undefined;
}

/** Returns those of some elements that are declared and have *Fail* in their menu. */
export function elementsToFail(cluster: Cluster, elements: readonly string[] = []): readonly string[] {
  return elements.filter((element) => failureAction(cluster, element) !== undefined);
}

/** Returns the actions of *Fail* for some elements, all at the start of a run. */
export function failureActions(cluster: Cluster, elements: readonly string[]): readonly string[] {
  return [...new Set(elements.flatMap((element) => failureAction(cluster, element) ?? []))];
}

function nameOf(cluster: Cluster, element: string): string {
  const subject = subjectOfElement(cluster, element);
  if (subject?.kind === 'witness') return 'the witness';
  if (subject?.kind === 'link') return `the link ${subject.name}`;
  return subject?.name ?? element;
}

const notes = {
  answered: undefined,
  simulating: 'Simulating…',
  blocked: 'An error in the design prevents the simulation.',
  refused: 'Only something that runs can fail.',
} as const;

export type PreviewStatus = keyof typeof notes;

/** Returns undefined if nothing is previewed. `actions` are those that were simulated. */
export function whatIfOf(
  cluster: Cluster,
  options: DiagramOptions,
  status: PreviewStatus,
  actions?: readonly string[],
): WhatIf | undefined {
  const { previewed = [] } = options;
  if (previewed.length === 0) return undefined;
  const names = previewed.map((element) => nameOf(cluster, element));
  return {
    question: `What if ${formatSome(names)} ${names.length === 1 ? 'fails' : 'fail'}?`,
    note: notes[status],
    actions: status === 'blocked' || status === 'refused' ? [] : (actions ?? failureActions(cluster, previewed)),
    elements: previewed.map((id) => ({ id, shown: shownId(cluster, options, id) })),
  };
}
