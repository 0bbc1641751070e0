/** By the kind in the id of an element: the action that makes it fail. */
const actions: Readonly<Record<string, string>> = {
  node: 'fail node',
  disk: 'fail disk',
  storage: 'fail storage',
  network: 'fail network',
  site: 'fail site',
  rack: 'fail rack',
  resource: 'fail resource',
  workload: 'fail workload',
  virtual_machine: 'crash virtual_machine',
};

/** Returns the action that makes an element such as `node:HV-01` fail; undefined if there is none. */
export function faultOf(element: string): string | undefined {
  const colon = element.indexOf(':');
  const [kind, name] = [element.slice(0, colon), element.slice(colon + 1)];
  if (kind === 'witness') return 'fail witness';
  // In the design language, quotation marks in a string are doubled.
  return Object.hasOwn(actions, kind) ? `${actions[kind] ?? ''} "${name.replaceAll('"', '""')}"` : undefined;
}
