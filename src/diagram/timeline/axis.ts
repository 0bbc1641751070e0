/** The time axis of a run. It gives busy periods more space, and folds long waits. */

/** Sizes of the time axis in px. A section is a time between two folds, which leave out time without events. */
const sizes = {
  fold: 36,
  section: 56,
  end: 40,
  /**
   * Weight of a section with only one event time. Others have the square root of their number of further event times.
   */
  quiet: 0.1,
  /** Space after the end of the run, so that its last state is visible. */
  after: 24,
  /**
   * The first seconds of a section (`opening_ms`) get this share of its width, if the section is at least
   * `openedSpan_ms` long and has at least `openingInstants` event times in them.
   */
  opening_ms: 10_000,
  /** The first seconds last until the last event in this time, so that the detection of a failure is on their scale. */
  longestOpening_ms: 30_000,
  openingShare: 0.45,
  openedSpan_ms: 40_000,
  openingInstants: 3,
} as const;

/** A part of the axis with a linear scale, or a fold. */
export interface AxisPart {
  readonly from_ms: number;
  readonly to_ms: number;
  readonly left: number;
  readonly right: number;
  readonly fold: boolean;
  /** Whether it is the first part of a section. */
  readonly opens: boolean;
}

/** Converts between times and positions. `x` is in px from the left end. */
export interface Axis {
  readonly parts: readonly AxisPart[];
  readonly width: number;
  xOf(time_ms: number): number;
  timeAt(x: number): number;
}

interface Section {
  readonly from_ms: number;
  readonly to_ms: number;
  readonly instants: readonly number[];
}

/** Returns the sections between the folds. `times` is sorted; equal times count once. */
function sectionsOf(times: readonly number[], folds: readonly number[], end_ms: number): readonly Section[] {
  const sections: Section[] = [];
  let from = 0;
  let index = 0;
  for (let fold = 0; fold <= folds.length; fold += 2) {
    const to = folds[fold] ?? end_ms;
    const instants: number[] = [];
    for (let time = times[index]; time !== undefined && time <= to; time = times[(index += 1)]) {
      if (instants.at(-1) !== time) instants.push(time);
    }
    sections.push({ from_ms: from, to_ms: to, instants });
    from = folds[fold + 1] ?? end_ms;
  }
  return sections;
}

/** Returns the parts of a section with their share of its width: one part, or the first seconds and the rest. */
function partsOf({ from_ms, to_ms, instants }: Section): readonly { readonly to_ms: number; readonly share: number }[] {
  const opening = from_ms + sizes.opening_ms;
  const early = instants.filter((time) => time <= opening).length;
  const whole = to_ms - from_ms < sizes.openedSpan_ms || early < sizes.openingInstants;
  if (whole) return [{ to_ms, share: 1 }];
  const last = instants.findLast((time) => time <= from_ms + sizes.longestOpening_ms) ?? opening;
  return [
    { to_ms: Math.max(opening, last), share: sizes.openingShare },
    { to_ms, share: 1 - sizes.openingShare },
  ];
}

/** Returns the part that contains `place`. `edge` returns the end of a part. */
function find(parts: readonly AxisPart[], place: number, edge: (part: AxisPart) => number): AxisPart | undefined {
  let low = 0;
  let high = parts.length - 1;
  while (low < high) {
    const middle = (low + high) >> 1;
    const part = parts[middle];
    if (part && edge(part) < place) low = middle + 1;
    else high = middle;
  }
  return parts[low];
}

/**
 * Returns the time axis of a run. Sections with more events are wider. The axis is `available` px wide, or wider if the
 * sections do not fit.
 */
export function axisOf(
  {
    times,
    folds,
    end_ms,
  }: { readonly times: readonly number[]; readonly folds: readonly number[]; readonly end_ms: number },
  available: number,
): Axis {
  const sections = sectionsOf(times, folds, end_ms);
  const least = sections.map(({ from_ms, to_ms }) => (to_ms > from_ms ? sizes.section : sizes.end));
  const weights = sections.map(({ instants }) => (instants.length > 1 ? Math.sqrt(instants.length - 1) : sizes.quiet));
  const fixed = least.reduce((sum, part) => sum + part, 0) + (sections.length - 1) * sizes.fold + sizes.after;
  const free = Math.max(0, available - fixed);
  const total = weights.reduce((sum, part) => sum + part, 0);
  const parts: AxisPart[] = [];
  let left = 0;
  sections.forEach((section, index) => {
    const width = (least[index] ?? 0) + (free * (weights[index] ?? 0)) / total;
    let from_ms = section.from_ms;
    let opens = true;
    for (const { to_ms, share } of partsOf(section)) {
      const right = left + width * share;
      parts.push({ from_ms, to_ms, left, right, fold: false, opens });
      [from_ms, left, opens] = [to_ms, right, false];
    }
    const next = sections[index + 1];
    if (!next) return;
    const right = left + sizes.fold;
    parts.push({ from_ms, to_ms: next.from_ms, left, right, fold: true, opens: false });
    left = right;
  });
  return {
    parts,
    width: left + sizes.after,
    xOf: (time_ms) => {
      const part = find(parts, time_ms, ({ to_ms }) => to_ms);
      if (!part || part.to_ms === part.from_ms) return part?.left ?? 0;
      const share = Math.min(1, Math.max(0, (time_ms - part.from_ms) / (part.to_ms - part.from_ms)));
      return part.left + share * (part.right - part.left);
    },
    timeAt: (x) => {
      const part = find(parts, x, ({ right }) => right);
      if (!part || part.right === part.left) return part?.from_ms ?? 0;
      const share = Math.min(1, Math.max(0, (x - part.left) / (part.right - part.left)));
      return part.from_ms + share * (part.to_ms - part.from_ms);
    },
  };
}

/** Shrinks an axis to at most `available` px, for places that cannot scroll. */
export function shrinkAxis(axis: Axis, available: number): Axis {
  if (axis.width <= available || available <= 0) return axis;
  const share = available / axis.width;
  return {
    parts: axis.parts.map((part) => ({ ...part, left: part.left * share, right: part.right * share })),
    width: available,
    xOf: (time_ms) => axis.xOf(time_ms) * share,
    timeAt: (x) => axis.timeAt(x / share),
  };
}
