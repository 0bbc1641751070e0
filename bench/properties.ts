/** The Properties view in a large design, through the real server in a process of its own. */

import { join } from 'node:path';
import { formChangeRequest, formRequest, type FormTarget } from '../src/protocol/properties';
import { generateDesign } from './generate';
import { figureOf, type Figure, type Places } from './measure';
import { startServer, uri } from './serving';

const runs = 20;

/** What the figures are to be at most, in ms. */
const bars = { form: 50, edit: 200 } as const;

export async function measureProperties(
  nodes: number,
  machines: number,
  { bundles }: Pick<Places, 'bundles'>,
): Promise<readonly Figure[]> {
  const server = await startServer(join(bundles, 'server.js'));
  await server.open(generateDesign(nodes, machines));
  const forms: number[] = [];
  const edits: number[] = [];
  for (let run = 0; run < runs; run += 1) {
    const target: FormTarget = {
      uri,
      elements: [`resource:VM${Math.ceil((machines * (run + 0.5)) / runs)}`],
      steps: [],
    };
    const selected = performance.now();
    const answer = await server.connection.sendRequest(formRequest, target);
    forms.push(performance.now() - selected);
    if ('refused' in answer) throw new Error(answer.refused);
    const typed = performance.now();
    const change = { type: 'set', field: 'virtual_machine.memory', text: '3' } as const;
    const planned = await server.connection.sendRequest(formChangeRequest, { ...target, change });
    edits.push(performance.now() - typed);
    const edit = 'files' in planned ? planned.files[0]?.edits[0] : undefined;
    if (!edit) throw new Error('The form did not change the memory.');
    const { start, end } = edit.range;
    await server.type(start.line, start.character, end.character, edit.newText);
  }
  server.stop();
  return [
    figureOf('selection of a virtual machine, to its form', 'ms', forms, bars.form),
    figureOf('new memory in the form, to its edit', 'ms', edits, bars.edit),
  ];
}
