/** *Show* in the Dependencies view: everything, or one application or role alone. */

import type { VNode } from 'preact';
import type { ShowChoice } from '../../src/diagram/diagram';
import type { PanelAction, PanelState } from './state';
import './show-control.css';

function Choices({
  label,
  choices,
}: {
  readonly label: string;
  readonly choices: readonly ShowChoice[];
}): VNode | null {
  if (choices.length === 0) return null;
  return (
    <optgroup label={label}>
      {choices.map(({ id, name }) => (
        <option key={id} value={id}>
          {name}
        </option>
      ))}
    </optgroup>
  );
}

interface ShowControlProps {
  readonly state: PanelState;
  readonly act: (action: PanelAction) => void;
}

/** A run has little space, so there it only appears as the way back from one application or role. */
export function ShowControl({ state: { diagram, run }, act }: ShowControlProps): VNode | null {
  const { shown, applications = [], roles = [] } = diagram?.show ?? {};
  if (diagram?.whatIf) return null;
  if (shown === undefined && (run || applications.length + roles.length < 2)) return null;
  return (
    <label class={run ? 'show-control' : 'show-control beside'}>
      Show
      <select
        aria-label="Show"
        value={shown ?? ''}
        onChange={({ currentTarget }) => act({ type: 'show', id: currentTarget.value || undefined })}
      >
        <option value="">All</option>
        <Choices label="Applications" choices={applications} />
        <Choices label="Roles" choices={roles} />
      </select>
    </label>
  );
}
