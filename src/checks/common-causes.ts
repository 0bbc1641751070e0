/** Combines the findings that one setting causes in several elements, such as a virtual switch that one node lacks. */

import {
  isSamePlace,
  type CommonCause,
  type Declaration,
  type Edit,
  type Finding,
  type Fix,
} from '../language/declaration';
import { append, groupBy } from '../util/arrays';
import { formatSome, paragraph } from '../util/text';

const maxRelated = 20;

/** Replaces findings with the same cause by one finding at that cause. A single one stays at its element. */
export function combineByCause(findings: readonly Finding[]): readonly Finding[] {
  if (!findings.some(({ cause }) => cause)) return findings;
  const groups = groupBy(findings, (finding) => finding.cause?.message ?? finding);
  return [...groups.values()].map((alike) =>
    alike[0].cause && alike.length > 1 ? combined(alike, alike[0].cause) : alike[0],
  );
}

/** Runs for each keystroke, with up to thousands of findings, so subjects and edits are only collected when they are read. */
function combined(findings: readonly [Finding, ...Finding[]], { place, message, detail, fixes }: CommonCause): Finding {
  const { code, severity } = findings.find((finding) => finding.severity === 'error') ?? findings[0];
  const fixOf = ({ cause }: Finding, title: string): Fix | undefined => cause?.fixes.find((fix) => fix.title === title);
  let subjects: Finding['subjects'];
  return {
    code,
    severity,
    message,
    detail: paragraph(`This affects ${formatSome(findings.map(({ cause }) => cause?.affected ?? ''))}.`, detail),
    place,
    get subjects() {
      return (subjects ??= findings.flatMap((finding) => finding.subjects ?? []));
    },
    related: findings
      .slice(0, maxRelated)
      .filter((finding) => !isSamePlace(finding.place, place))
      .map((finding) => ({ place: finding.place, message: finding.message })),
    fixes: fixes
      .filter(({ title }) => findings.every((finding) => fixOf(finding, title)))
      .map(({ title, preferred }) => ({
        title,
        preferred,
        get edits() {
          return distinctEdits(findings.flatMap((finding) => fixOf(finding, title) ?? []));
        },
      })),
  };
}

function distinctEdits(fixes: readonly Fix[]): readonly Edit[] {
  const starts = new Map<Declaration, number[]>();
  return fixes
    .flatMap(({ edits }) => edits)
    .filter(({ place: { declaration, span } }) => {
      const isNew = starts.get(declaration)?.includes(span.start) !== true;
      if (isNew) append(starts, declaration, span.start);
      return isNew;
    });
}
