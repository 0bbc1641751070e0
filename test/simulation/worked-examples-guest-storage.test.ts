import { describe, it } from 'vitest';
import { guestDesign } from './guests-support';
import { checkExample, type Example } from './membership-support';

/** A guest cluster of A, B and D whose service needs a disk on a storage of this kind. */
const withData = (kind: string, storage = '', guest = ''): string => {
  const guests = guestDesign({ version: '2016', hosts: [1, 2, 3], service: 'depends_on = Data', guest });
  const disk = `storage "GS" { kind = ${kind}  ${storage} }\ndisk "Data" { storage = GS  volume "X:" { } }`;
  return `${disk}\n${guests.replace('generic_service "Svc"', 'physical_disk Data\n    $&')}`;
};

const examples: readonly Example[] = [
  {
    says: 'a member reaches Fibre Channel storage only while its host does, and the group moves to one that does',
    design: withData('fibre_channel'),
    lines: [
      'at 0s disconnect node HV-01 from storage GS',
      'expect Svc online on B within 9s',
      'at 1m move group B to HV-01',
      'expect App owned by D within 2m',
    ],
  },
  {
    says: 'iSCSI storage is reached over the networks of the guest, whatever paths its host has',
    design: withData('iscsi', 'nodes = [HV-02, HV-03]'),
    lines: ['at 0s disconnect node HV-02 from storage GS', 'expect Svc online on A always'],
  },
  {
    says: 'where the host of its owner has no path by design, a group starts on a member whose host has one',
    design: withData('fibre_channel', 'nodes = [HV-02, HV-03]'),
    lines: [
      'expect Svc online on B within 4s',
      'at 1m move group A to HV-02',
      'at 2m move group App to A',
      'expect Svc online on A',
    ],
  },
  {
    says: 'a pool of Storage Spaces Direct consists of the hosts, however many members run when the guest cluster forms again',
    design: withData('storage_spaces_direct'),
    lines: [
      'at 0s stop virtual_machine B',
      'at 2m stop virtual_machine D',
      'at 5m crash virtual_machine A',
      'expect App online on A',
    ],
  },
  {
    says: 'a disk that fails while its member is paused is missed once that goes on',
    design: withData('iscsi', '', 'same_subnet_delay = 2s  same_subnet_threshold = 120'),
    lines: [
      'at 0s move group A to HV-02 quick',
      'at 5s fail disk Data',
      'expect Data online on A at 31s',
      'expect Data failed within 35s',
      'at 5m repair disk Data',
    ],
  },
  {
    says: 'so is a service that does not pass its health check any more',
    design: withData('iscsi', '', 'same_subnet_delay = 2s  same_subnet_threshold = 120'),
    lines: [
      'at 0s move group A to HV-02 quick',
      'at 5s fail resource Svc permanently',
      'expect Svc online at 31s',
      'expect Svc failed within 35s',
    ],
  },
  {
    says: 'a group goes back to its preferred member once the host of that has its path again',
    design: withData('fibre_channel').replace('group "App" {', '$&  preferred_owners = [A]  auto_failback = true '),
    lines: [
      'at 0s disconnect node HV-01 from storage GS',
      'expect App owned by B within 9s',
      'at 10m connect node HV-01 to storage GS',
      'expect App online on A within 10s',
    ],
  },
];

describe('worked examples of storage that guests share', () => {
  it.each(examples)('$says', checkExample);
});
