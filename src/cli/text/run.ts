import { formatDuration } from '../../model/duration';
import type { Outage, TraceEvent, Run } from '../../run/trace';
import { assumptionsIn } from '../../simulation/rules';

function eventLines(events: readonly TraceEvent[]): readonly string[] {
  const times = events.map(({ time_ms }) => formatDuration(time_ms));
  const timeWidth = times.reduce((most, time) => Math.max(most, time.length), 0);
  const idWidth = String(events.at(-1)?.id ?? 0).length;
  return events.map(({ id, cause, text }, index) => {
    const because = cause === null ? '' : `  (because of ${cause})`;
    return `${(times[index] ?? '').padStart(timeWidth)}  ${String(id).padStart(idWidth)}  ${text}${because}`;
  });
}

function outageLine({ subject, from_ms, to_ms, reason }: Outage): string {
  const name = `${subject.kind.replaceAll('_', ' ')} ${subject.name}${reason ? ', cut off from clients' : ''}`;
  if (to_ms === null) return `  ${name}: from ${formatDuration(from_ms)} to the end`;
  return `  ${name}: ${formatDuration(to_ms - from_ms)}, from ${formatDuration(from_ms)} to ${formatDuration(to_ms)}`;
}

function section(title: string, lines: readonly string[]): readonly string[] {
  return lines.length === 0 ? [] : ['', title, ...lines];
}

/** Formats a run as text: the events, each with its number and that of its cause, then outages, expectations and assumptions. */
export function runText(run: Run): string {
  const { input, events, outages, verdicts, waiting, end_ms, bounded } = run;
  const verdictLines = verdicts.map(
    ({ passed, text, detail }) => `  ${passed ? 'held' : 'FAILED'}: ${text} (${detail})`,
  );
  return [
    input.scenario,
    ...eventLines(events),
    `${formatDuration(end_ms)}: ${bounded ? 'stopped after too many events' : 'the run ends'}.`,
    ...section('Outages:', outages.map(outageLine)),
    ...section(
      'Repeats indefinitely:',
      waiting.map((text) => `  ${text}`),
    ),
    ...section('Expected:', verdictLines),
    ...section(
      'Assumptions:',
      assumptionsIn(events).map(({ text, page }) => `  ${text} See docs/${page}`),
    ),
    '',
  ].join('\n');
}
