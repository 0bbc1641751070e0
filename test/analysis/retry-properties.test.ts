import { describe, expect, it } from 'vitest';
import { ownDesign } from '../../bench/generate';
import { expectAvailability } from '../../src/analysis/availability/availability';
import { finished } from '../../src/model/slices';
import { clusterOf } from '../support/design';

describe('the loss of the only storage', () => {
  it.each<readonly [string, string]>([
    ['more attempts than a run records', ''],
    ['no attempt on other nodes', 'failover_threshold = 0'],
  ])('leads to the same expected downtime as a run to its end: %s', (_, group) => {
    const text = ownDesign(64, 2000)
      .replace('storage "SAN1" {', 'storage "SAN1" { mtbf = 365d ')
      .replaceAll('  physical_disk', `  ${group}\n  physical_disk`);
    const [quick, thorough] = [false, true].map((isThorough) =>
      finished(expectAvailability(clusterOf(text), ['storage'], isThorough)),
    );
    expect(quick).toEqual(thorough);
    expect(quick?.subjects.every(({ downtime_ms }) => downtime_ms > 0)).toBe(true);
  });
});
