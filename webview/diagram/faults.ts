/** The actions with which the panel lets an element fail. */

import type { FailingKind } from '../../src/protocol/tolerance';

/** Kinds whose action takes just the name of the element. */
type NamedKind = Exclude<FailingKind, 'witness' | 'adapter' | 'link'>;

/** By the kind in the id of an element: the action that makes it fail. */
const actions: Readonly<Record<NamedKind, string> & Record<string, string>> = {
  node: 'fail node',
  disk: 'fail disk',
  storage: 'fail storage',
  network: 'fail network',
  switch: 'fail switch',
  server: 'fail server',
  site: 'fail site',
  rack: 'fail rack',
  resource: 'fail resource',
  workload: 'fail workload',
  virtual_machine: 'crash virtual_machine',
};

/** In the design language, quotation marks in a string are doubled. */
function quoted(name: string): string {
  return `"${name.replaceAll('"', '""')}"`;
}

/** Returns the action that makes an element such as `node:HV-01` fail; undefined if there is none. */
export function faultOf(element: string): string | undefined {
  const colon = element.indexOf(':');
  const [kind, name] = [element.slice(0, colon), element.slice(colon + 1)];
  if (kind === 'witness') return 'fail witness';
  const slash = name.indexOf('/');
  if (kind === 'link')
    return `disconnect site ${quoted(name.slice(0, slash))} from site ${quoted(name.slice(slash + 1))}`;
  if (kind === 'adapter')
    return `fail adapter ${quoted(name.slice(slash + 1))} on node ${quoted(name.slice(0, slash))}`;
  return Object.hasOwn(actions, kind) ? `${actions[kind] ?? ''} ${quoted(name)}` : undefined;
}
