import { machineGroup as group, sharedVolume } from '../../support/shared-volume';
import { testFixes } from './rows';

const hosts = { HostA: 'memory = 18GB', HostB: 'memory = 34GB' };
const design = (settings: readonly string[] = ['tolerates = 0']): string => sharedVolume(hosts, settings);
const mail = group('MAIL', { owner: 'HostA', memory: '10GB' });
const web = (owner: string): string => group('WEB', { owner, memory: '4GB' });
const failback = (node: string): string[] => [`preferred_owners = [${node}]`, 'auto_failback = true'];
const farm = 'nlb_cluster Web { members = [WEB-1, WEB-2] }\n';
const hostA = 'owner = HostA';

const apart = 'affinity_rule DNS { kind = different_node  groups = [DNS-1, DNS-2] }\n';

/** MAIL needs 17 GB, others 11 GB. */
const unevenly =
  (owner: string) =>
  (name: string): string =>
    group(name, { owner, memory: name === 'MAIL' ? '17GB' : '11GB' });

testFixes([
  {
    code: 'capacity/node-overcommitted',
    what: 'starts the group that does not fit on another node',
    title: 'Start ERP on HostB',
    before: design() + mail + group('ERP', { owner: 'HostA # next to MAIL', memory: '8GB' }),
    after: design() + mail + group('ERP', { owner: 'HostB # next to MAIL', memory: '8GB' }),
  },
  {
    code: 'capacity/uneven-load',
    what: 'starts a group on the node with free memory',
    title: 'Start MAIL on HostB',
    before: design() + mail + group('ERP', { owner: 'HostA', memory: '4GB' }) + web('HostB'),
    after:
      design() + mail.replace(hostA, 'owner = HostB') + group('ERP', { owner: 'HostA', memory: '4GB' }) + web('HostB'),
  },
  {
    code: 'capacity/uneven-load',
    what: 'starts the group that balances best, not the largest',
    title: 'Start ERP on HostB',
    before: sharedVolume() + ['MAIL', 'ERP'].map(unevenly('HostA')).join('') + web('HostB'),
    after: sharedVolume() + unevenly('HostA')('MAIL') + unevenly('HostB')('ERP') + web('HostB'),
  },
  {
    code: 'affinity/family-together',
    what: 'puts the groups into one class',
    title: 'Put DNS-1 and DNS-2 into anti-affinity class dns',
    before: design() + group('DNS-1', { owner: 'HostA' }) + group('DNS-2', { owner: 'HostA' }),
    after:
      design() +
      group('DNS-1', { owner: 'HostA', group: ['anti_affinity_class_names = ["dns"]', ...failback('HostA')] }) +
      group('DNS-2', { owner: 'HostA', group: ['anti_affinity_class_names = ["dns"]', ...failback('HostB')] }),
  },
  {
    code: 'affinity/broken-at-start',
    what: 'starts a group on another node',
    title: 'Start DNS-2 on HostB',
    before: design() + group('DNS-1', { owner: 'HostA' }) + group('DNS-2', { owner: 'HostA' }) + apart,
    after: design() + group('DNS-1', { owner: 'HostA' }) + group('DNS-2', { owner: 'HostB' }) + apart,
  },
  {
    code: 'guest/members-together',
    what: 'adds a class named after the NLB cluster to the existing list',
    title: 'Put',
    before:
      design() +
      group('WEB-1', { owner: 'HostA', group: ['anti_affinity_class_names = ["x"] # tier'] }) +
      group('WEB-2', { owner: 'HostB' }) +
      farm,
    after:
      design() +
      group('WEB-1', {
        owner: 'HostA',
        group: ['anti_affinity_class_names = ["x", "Web"] # tier', ...failback('HostA')],
      }) +
      group('WEB-2', { owner: 'HostB', group: ['anti_affinity_class_names = ["Web"]', ...failback('HostB')] }) +
      farm,
  },
  {
    code: 'guest/members-together',
    what: 'uses the class that two of three already have',
    title: 'Put',
    before:
      design() +
      group('WEB-1', { owner: 'HostA', group: ['anti_affinity_class_names = ["tier"]'] }) +
      group('WEB-2', { owner: 'HostB', group: ['anti_affinity_class_names = ["Tier"]'] }) +
      group('WEB-3', { owner: 'HostB' }) +
      farm.replace('WEB-2]', 'WEB-2, WEB-3]'),
    after:
      design() +
      group('WEB-1', { owner: 'HostA', group: ['anti_affinity_class_names = ["tier"]', ...failback('HostA')] }) +
      group('WEB-2', { owner: 'HostB', group: ['anti_affinity_class_names = ["Tier"]', ...failback('HostB')] }) +
      group('WEB-3', { owner: 'HostB', group: ['anti_affinity_class_names = ["Tier"]', ...failback('HostB')] }) +
      farm.replace('WEB-2]', 'WEB-2, WEB-3]'),
  },
  {
    code: 'guest/members-together',
    what: 'keeps classes from defaults',
    title: 'Put',
    before: `defaults { group { anti_affinity_class_names = ["x"] } }\n${design()}${group('WEB-1', { owner: 'HostA', group: ['anti_affinity_class_names = ["y"]'] })}${group('WEB-2', { owner: 'HostB' })}${farm}`,
    after: `defaults { group { anti_affinity_class_names = ["x"] } }\n${design()}${group('WEB-1', { owner: 'HostA', group: ['anti_affinity_class_names = ["y", "Web"]', ...failback('HostA')] })}${group('WEB-2', { owner: 'HostB', group: ['anti_affinity_class_names = ["x", "Web"]', ...failback('HostB')] })}${farm}`,
  },
  {
    code: 'guest/members-together',
    what: 'is not preferred if anti-affinity is enforced',
    title: 'Put WEB-1 and WEB-2 into',
    before:
      design(['tolerates = 0', 'cluster_enforced_anti_affinity = true']) +
      group('WEB-1', { owner: 'HostA' }) +
      group('WEB-2', { owner: 'HostB' }) +
      farm,
    after:
      design(['tolerates = 0', 'cluster_enforced_anti_affinity = true']) +
      ['A', 'B']
        .map((one, index) =>
          group(`WEB-${String(index + 1)}`, { owner: `Host${one}`, group: ['anti_affinity_class_names = ["Web"]'] }),
        )
        .join('') +
      farm,
  },
]);
