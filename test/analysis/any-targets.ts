/** Random designs with a tier and copies. */
import fc from 'fast-check';
import { FailureSimulator } from '../../src/analysis/failures/simulator';
import { clusterOf } from '../support/design';
import { anyDesign } from './any-design';

function withTargets(text: string, choices: readonly number[]): string {
  let next = 0;
  const pick = (...options: readonly string[]): string => options[(choices[next++] ?? 0) % options.length] ?? '';
  const site = (): string => (text.includes('site East') ? pick('site = East', 'site = West', 'site = West', '') : '');
  return `${text
    .replace(
      /\bgroup \w+ \{/g,
      (head) => `${head} tier = Top  protected_by = [${pick('', 'Daily', 'Away', 'Away, Daily')}] `,
    )
    .replace(/application \w+ \{/g, '$& tier = Top ')
    .replace('virtual_machine V2 {', (head) => `${head} ${pick('', '', 'tier = Top  protected_by = [Away]')} `)
    .replace('server FILES {', (head) => `${head} ${pick('', 'protected_by = [Daily]  data_size = 500GB')} `)
    .replace('availability_group AG {', (head) => `${head} ${pick('', 'data_size = 300GB')} `)
    .replace(/(?:(?:site|rack) \w+|storage Shared) \{(?!.*mttr)/g, '$& mttr = 5h ')
    .replace(/vhd "[^"]*\.vhd"(?! \{)/g, '$& { size = 200GB }')
    .replaceAll('mode = asynchronous', () => `mode = asynchronous  lag = ${pick('1m', '2d')}`)}
server Vault { ${site()} }
server Standby { ${site()}  memory = ${pick('16GB', '512GB')} }
backup Daily { destination = ${pick('Vault', 'Vault', 'SAN')}  restore_speed = 1Gbps  ${pick('', 'interval = 4h')} }
replication Away { destination = Standby  ${pick('', '', 'interval = 5m', 'method = other  interval = 1h')} }
tier Top { rto = ${pick('10m', '2h', '1d')}  ${pick('', 'rpo = 15m', 'assumed = [rto]')}  disaster_rto = ${pick('2h', '6h', '5d')}  disaster_rpo = ${pick('15m', '1d')} }`;
}

export const anyDesignWithTargets = fc
  .tuple(anyDesign, fc.array(fc.nat(999), { minLength: 80, maxLength: 80 }))
  .filter(([text]) => new FailureSimulator(clusterOf(text)).atRest.run.outages.length === 0)
  .map(([text, choices]) => withTargets(text, choices));

const anyMachine = fc.record({ gb: fc.constantFrom(16, 24, 48, 80), priority: fc.constantFrom('high', 'medium') });

/** A target is missed if a failover has to preempt a role, or if two members of the application share a node. */
export const anyDesignWithTightTargets = fc
  .tuple(fc.array(anyMachine, { minLength: 3, maxLength: 4 }), fc.constantFrom('Always', 'Soon'))
  .map(([machines, tier]) =>
    [
      'cluster C { version = "2022"  quorum { witness = "account" } }',
      'tier Always { rto = 30s }',
      'tier Soon { rto = 8m }',
      `application Vote { needs = (V0 and V1) or (V0 and V2) or (V1 and V2)  tier = ${tier} }`,
      ...machines.flatMap(({ gb, priority }, index) => [
        `node N${index} { memory = 128GB }`,
        `group V${index} { owner = N${index}  priority = ${priority}  tier = Soon  virtual_machine V${index} { memory = ${gb}GB } }`,
      ]),
      '',
    ].join('\n'),
  );
