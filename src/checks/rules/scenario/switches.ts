import type { Cluster } from '../../../model/cluster';
import { shouldRun } from '../../../model/owners';

/**
 * An action that changes a state, and the action that reverses it. Actions are identified by their id in the table of
 * actions.
 */
export interface Switch {
  readonly turns: string;
  readonly back: string;
  /** Descriptions of the changed and the normal state, for example `HostA has failed` and `HostA is in service`. */
  readonly turned: string;
  readonly normal: string;
  /** Whether the state is already changed at the start of a run. */
  readonly fromStart?: (cluster: Cluster, key: string) => boolean;
  /** Other actions that can also cause or reverse the state. After one of them, the state is not certain. */
  readonly alsoBy?: readonly string[];
  /** Whether the cluster can reverse the state by itself. Then only the state at the start is certain. */
  readonly mayEnd?: true;
}

const faultDomains: readonly string[] = ['fail site', 'repair site', 'fail rack', 'repair rack'];

const broken = { turned: 'has already failed', normal: 'has not failed' } as const;

/** The states that scenarios can change. */
export const switches: readonly Switch[] = [
  {
    turns: 'fail node',
    back: 'repair node',
    turned: 'is already without power',
    normal: 'is up',
    fromStart: ({ nodes }, key) => nodes.get(key)?.values.state === 'down',
    alsoBy: ['shutdown node', ...faultDomains],
  },
  {
    turns: 'pause node',
    back: 'resume node',
    turned: 'is already paused',
    normal: 'is not paused',
    fromStart: ({ nodes }, key) => nodes.get(key)?.values.state === 'paused',
    alsoBy: ['drain node', 'fail node', 'stop node', 'shutdown node', 'restart node', ...faultDomains],
  },
  {
    turns: 'stop node',
    back: 'start node',
    turned: 'is already stopped',
    normal: 'is already running its cluster service',
    fromStart: ({ nodes }, key) => nodes.get(key)?.values.state === 'down',
    mayEnd: true,
  },
  {
    turns: 'shutdown node',
    back: 'start node',
    turned: 'is already down',
    normal: 'is up',
    fromStart: ({ nodes }, key) => nodes.get(key)?.values.state === 'down',
    mayEnd: true,
  },
  {
    turns: 'stop virtual_machine',
    back: 'start virtual_machine',
    turned: 'is not running',
    normal: 'is running',
    fromStart: ({ virtualMachines, groups }, key) => {
      const machine = virtualMachines.get(key);
      const group = groups.get(machine?.group);
      return machine?.values.state !== 'running' || (group !== undefined && !shouldRun(group));
    },
    mayEnd: true,
  },
  { turns: 'isolate node', back: 'rejoin node', turned: 'is already isolated', normal: 'is not isolated' },
  { turns: 'fail disk', back: 'repair disk', ...broken },
  { turns: 'fail storage', back: 'repair storage', ...broken, alsoBy: faultDomains },
  { turns: 'fail network', back: 'repair network', ...broken },
  { turns: 'fail switch', back: 'repair switch', ...broken, alsoBy: ['restart switch', ...faultDomains] },
  { turns: 'fail server', back: 'repair server', ...broken, alsoBy: ['restart server', ...faultDomains] },
  { turns: 'fail adapter', back: 'repair adapter', ...broken },
  { turns: 'fail witness', back: 'repair witness', ...broken },
  { turns: 'fail site', back: 'repair site', ...broken },
  { turns: 'fail rack', back: 'repair rack', ...broken, alsoBy: ['fail site', 'repair site'] },
  {
    turns: 'disconnect storage',
    back: 'connect storage',
    turned: 'has already lost this path',
    normal: 'has not lost this path',
  },
  {
    turns: 'disconnect network',
    back: 'connect network',
    turned: 'has already lost this connection',
    normal: 'has not lost this connection',
  },
  { turns: 'fail workload', back: 'repair workload', ...broken, mayEnd: true },
  { turns: 'fail resource', back: 'repair resource', ...broken, mayEnd: true },
  {
    turns: 'offline group',
    back: 'online group',
    turned: 'is already offline',
    normal: 'is online',
    fromStart: ({ groups }, key) => {
      const group = groups.get(key);
      return group !== undefined && !shouldRun(group);
    },
    mayEnd: true,
  },
];
