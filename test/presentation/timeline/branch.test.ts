import { describe, expect, it } from 'vitest';
import { compareRuns } from '../../../src/presentation/timeline/branch';
import { runOf } from '../../support/result';

const roles = `cluster C { version = "2022"  quorum { witness = "account" } }
  defaults { node { memory = 64GB } }  node N1  node N2  node N3  node N4  node N5
  group SQL { owner = N1  resource Engine { type = "SQL Server"  online_time = 50s } }
  group Files { owner = N2  resource Share { type = "Generic Service"  online_time = 10s } }\n`;
const twoFailures = 'at 0s fail node N1; at 1m fail node N2';

function metricOf(label: string, design: string, own: string, other: string) {
  const compared = (actions: string) => {
    const [cluster, run] = runOf(design, actions);
    return { design: { cluster }, run };
  };
  return compareRuns(compared(own), compared(other)).metrics.find((metric) => metric.label === label);
}

describe('the comparison of a run with its branch', () => {
  it.each([
    ['', '1 min 10 s, SQL'],
    ['application Shop { needs = Engine and Share }', '1 min 30 s, Shop'],
    ['application Shop { needs = Engine }', '1 min 10 s, Shop'],
    ['application Shop { needs = Share }', '1 min 10 s, SQL'],
  ])('has the longest outage of roles and applications: %s', (application, expected) => {
    expect(metricOf('Longest outage', roles + application, twoFailures, twoFailures)?.own).toBe(expected);
  });

  it('names the same roles in the same order, whichever is down longer', () => {
    const filesLonger = `${twoFailures}; at 5m stop group Files; at 15m start group Files`;
    expect(metricOf('With an outage', roles, twoFailures, filesLonger)).toMatchObject({
      own: 'Files and SQL',
      other: 'Files and SQL',
    });
  });

  it('says so if a run has no outage', () => {
    expect(metricOf('Longest outage', roles, 'at 0s fail node N5', twoFailures)?.own).toBe('none');
  });
});
