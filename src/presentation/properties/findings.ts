/** Distributes the findings of a design over the fields and rows of a form. */

import type { FormBlock } from '../../checks/edits/properties/blocks';
import type { Finding, Place } from '../../language/declaration';
import type { FormFinding } from '../../protocol/properties';
import { unique } from '../../util/arrays';

/** More would push the fields out of view. The Problems view has all. */
const maxFindings = 3;

const severityOrder = ['error', 'warning', 'info', 'hint'];

function isInside({ declaration, span }: Place, around: Place): boolean {
  return declaration === around.declaration && span.start >= around.span.start && span.end <= around.span.end;
}

/** Fixes with placeholders only work in a text editor. */
export function applicableFixes({ fixes }: Finding): Finding['fixes'] {
  return fixes.filter(({ snippet }) => snippet !== true);
}

function changedPlaces(finding: Finding): readonly Place[] {
  return applicableFixes(finding).flatMap(({ edits }) => edits.map(({ place }) => place));
}

/** Returns the findings that are reported in the declarations of some blocks, or whose fixes change them. */
export function findingsAbout(findings: readonly Finding[], blocks: readonly FormBlock[]): readonly Finding[] {
  const declarations = new Set(blocks.flatMap(({ own, common }) => [own?.declaration, common?.declaration]));
  return findings.filter((finding) =>
    [finding.place, ...changedPlaces(finding)].some(({ declaration }) => declarations.has(declaration)),
  );
}

/** Each finding is handed out once, so fields ask first, then rows, and the form gets the rest. */
export class FormFindings {
  #left: readonly Finding[];

  constructor(findings: readonly Finding[], blocks: readonly FormBlock[]) {
    this.#left = findingsAbout(findings, blocks);
  }

  /** Takes the findings that are reported in one of these places. */
  takeAt(places: readonly Place[]): readonly FormFinding[] {
    return this.#take(({ place }) => places.some((around) => isInside(place, around)));
  }

  /** Also takes the findings with a fix that changes one of the values: too little memory is reported at `tolerates`. */
  takeForValues(attributes: readonly Place[]): readonly FormFinding[] {
    const isAt = (place: Place): boolean => attributes.some((around) => isInside(place, around));
    const changesValue = (place: Place): boolean => place.span.end > place.span.start && isAt(place);
    return this.#take((finding) => isAt(finding.place) || changedPlaces(finding).some(changesValue));
  }

  #take(isWanted: (finding: Finding) => boolean): readonly FormFinding[] {
    const taken = new Set(this.#left.filter(isWanted));
    this.#left = this.#left.filter((finding) => !taken.has(finding));
    return unique([...taken], ({ message }) => message)
      .sort((one, other) => severityOrder.indexOf(one.severity) - severityOrder.indexOf(other.severity))
      .slice(0, maxFindings)
      .map((finding) => ({
        severity: finding.severity,
        message: finding.message,
        detail: finding.detail ?? '',
        fixes: applicableFixes(finding)
          .toSorted((one, other) => Number(other.preferred) - Number(one.preferred))
          .map(({ title }) => title),
      }));
  }
}
