import { ofEach } from '../../model/each';
import { shouldRun } from '../../model/owners';
import { startingMachines, startingNode } from '../../model/start';
import { classKeysOf } from '../edits/anti-affinity';
import { elementsIn, groupsIn } from '../names/elements';
import { familyOf } from '../owners/family';
import { memberRefs } from '../scope/guests';
import type { FactTable } from './said';

/** Facts about virtual machines that should run on different nodes. */
export interface AffinityFacts {
  /** By anti-affinity class in lower case: keys of its groups that should run. */
  readonly runningInClass: string;
  /** By group key: keys of the affinity rules that contain the group. */
  readonly affinityRules: string;
  /** By family, which is a set of virtual machines with similar names: keys of the machines. */
  readonly families: string;
  /** By node key: the family of each virtual machine that runs on the node at the start. */
  readonly familiesOn: string;
  /** By virtual machine key: names of the guest clusters it belongs to. */
  readonly guestClusterOf: string;
  /** By virtual machine key: names of the NLB clusters it belongs to. */
  readonly farmOf: string;
}

export const affinityFacts: FactTable<AffinityFacts> = {
  runningInClass: {
    about: ['anti_affinity_class_names='],
    collect: (bound) =>
      ofEach(
        groupsIn(bound).filter((group) => group.values.anti_affinity_class_names && shouldRun(group)),
        (group) => classKeysOf(group).map((name) => [name, group.key] as const),
      ),
  },
  affinityRules: {
    about: ['affinity_rule'],
    collect: (bound) =>
      elementsIn(bound, 'affinity_rule').flatMap(({ key, values }) =>
        (values.groups ?? []).map((group) => [group.key, key] as const),
      ),
  },
  families: {
    about: ['virtual_machine'],
    collect: (bound) =>
      ofEach(
        ofEach(groupsIn(bound), (group) => startingMachines(group)),
        ({ key }) => {
          const family = familyOf(key);
          return family === undefined ? [] : [[family, key] as const];
        },
      ),
  },
  familiesOn: {
    about: ['virtual_machine'],
    collect: (bound, { cluster }) =>
      ofEach(groupsIn(bound), (group) => {
        const families = startingMachines(group).map(({ key }) => familyOf(key));
        const own = families.filter((family) => family !== undefined);
        const node = own.length > 0 ? startingNode(cluster, group) : undefined;
        return node ? own.map((family) => [node.key, family] as const) : [];
      }),
  },
  guestClusterOf: {
    about: ['guest_cluster'],
    collect: (bound) =>
      elementsIn(bound, 'guest_cluster').flatMap((team) =>
        memberRefs(team).map(({ key }) => [key, team.name] as const),
      ),
  },
  farmOf: {
    about: ['nlb_cluster'],
    collect: (bound) =>
      elementsIn(bound, 'nlb_cluster').flatMap((team) => memberRefs(team).map(({ key }) => [key, team.name] as const)),
  },
};
