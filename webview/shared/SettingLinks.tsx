/** The links after a reason, to the lines of the design that cause it. */
import type { VNode } from 'preact';
import { useContext } from 'preact/hooks';
import type { SettingLink } from '../../src/protocol/pages';
import { FixAssumption } from './Assumptions';
import { LinkButton } from './controls';

/** Shows nothing outside the planning tab. */
export function SettingLinks({ links = [] }: { readonly links: readonly SettingLink[] | undefined }): VNode | null {
  const send = useContext(FixAssumption);
  if (!send) return null;
  return (
    <>
      {links.map(({ label, ...setting }, index) => (
        <span key={label}>
          {index === 0 ? ' ' : ' · '}
          <LinkButton onClick={() => send({ action: 'goToText', ...setting })}>{`Go to ${label}`}</LinkButton>
        </span>
      ))}
    </>
  );
}
