/** Every example and every choice of New Design… is built in a new cluster, or its script says what is left to the administrator. */
import { mkdtempSync, readFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { removeTree } from '../../scripts/lib/file-tree.mjs';
import {
  connectionChoices,
  defaultAnswers,
  exampleNames,
  releaseChoices,
  releases,
  storageChoices,
  witnessChoices,
  type NewDesignAnswers,
} from '../../src/templates/choices';
import { newDesignText } from '../../src/templates/design-text';
import { buildScript } from '../../src/interchange/export/powershell/script';
import { isAtLeast } from '../../src/language/schema/version';
import { isShare } from '../../src/model/shares';
import { designOf } from '../support/design';
import { hardwareOf } from './lab';
import { isInstalled, readText, runScript, writeFiles } from './powershell';

/** Every release with every kind of cluster and storage. Three nodes change the witness and the resiliency; more only repeat steps. */
const choices = releases
  .flatMap((release) =>
    [2, 3].flatMap((count): readonly NewDesignAnswers[] => {
      const common = { ...defaultAnswers, release, nodes: { count, memoryGb: 64 } };
      const roles = count === 2 ? (['sql-server', 'file-server'] as const) : [];
      return [
        ...roles.map((kind): NewDesignAnswers => ({ ...common, kind, storage: 'disks', machines: 0 })),
        ...storageChoices(common).map((storage) => ({ ...common, storage, machines: count === 2 ? 2 : 0 })),
      ];
    }),
  )
  .concat(
    releaseChoices('storage-replica').flatMap((release): readonly NewDesignAnswers[] => [
      { ...defaultAnswers, release, kind: 'storage-replica', nodes: { count: 4, memoryGb: 64 } },
      { ...defaultAnswers, release, kind: 'availability-group', nodes: { count: 3, memoryGb: 64 }, machines: 0 },
    ]),
  )
  .map((answers, index): NewDesignAnswers => {
    // Connections and witnesses take turns.
    const [connections, witnesses] = [connectionChoices(answers), witnessChoices(answers)];
    return {
      ...answers,
      connection: connections[index % connections.length] ?? answers.connection,
      witness: witnesses[Math.floor(index / 2) % witnesses.length] ?? answers.witness,
    };
  });

const cases = [
  ...exampleNames.map((name) => ({
    name,
    text: readFileSync(path.resolve(import.meta.dirname, `../../examples/${name}.hacluster`), 'utf8'),
    isNew: false,
  })),
  ...choices.map((answers) => ({
    name: `New Design ${answers.release.version} ${answers.kind} ${answers.storage} ${answers.nodes.count}`,
    text: newDesignText(answers),
    isNew: true,
  })),
].map(({ name, text, isNew }) => {
  const design = designOf(text);
  return { name, isNew, cluster: design.cluster, script: buildScript(design) };
});

describe.each(cases)('the build script of $name', ({ script: { text } }) => {
  it('can be reviewed', () => {
    const lines = text.split('\r\n');
    expect(lines.indexOf('function Main {')).toBeLessThan(80);
    expect(lines.find((line) => line.startsWith('function '))).toBe('function Main {');
    expect(lines.filter((line) => line.length > 220)).toEqual([]);
    const steps = lines.slice(lines.indexOf('function Main {'), lines.indexOf('}', lines.indexOf('function Main {')));
    // Empty blocks, tables and lists, and numbers for sizes and words.
    expect(steps.filter((line) => /@\(\)|@\{\s*\}|= \d{7,}$|(?:Role|Priority) = \d/.test(line))).toEqual([]);
    expect(steps.join('\n')).not.toMatch(/ \{\s*\}/);
  });
});

const folder = mkdtempSync(path.join(tmpdir(), 'hacluster-builds-'));
afterAll(() => {
  removeTree(folder);
});

interface Result {
  readonly Error: string | null;
  readonly Second: readonly string[];
  readonly Groups: readonly string[];
  readonly Resources: readonly string[];
  readonly Generations: readonly number[];
}

describe.runIf(isInstalled)('in a new cluster', () => {
  beforeAll(() => {
    for (const { name, isNew, cluster, script } of cases) {
      const hardware = hardwareOf(cluster);
      writeFiles(path.join(folder, name), {
        'build.ps1': script.text,
        'lab.json': JSON.stringify(isNew ? { ...hardware, Machines: [], Vhds: [] } : hardware),
      });
    }
    const { status, stderr } = runScript('builds.ps1', folder);
    expect([status, stderr]).toEqual([0, '']);
  }, 600_000);

  it.each(cases)('$name is built, or its script says what is left', ({ name, isNew, cluster, script }) => {
    const result = JSON.parse(readText(folder, name, 'result.json')) as Result;
    const notes = script.missing.join('\n');
    if (cluster.version === '2008') {
      expect([result.Error, notes]).toEqual([notes, expect.stringContaining('has no cmdlets')]);
      return;
    }
    expect(result).toMatchObject({ Error: null, Unused: [], Undefined: [] });
    expect(result.Second.at(-1)).toMatch(/^0 steps run/);
    expect(result.Resources).toEqual(
      expect.arrayContaining(
        cluster.disks.all.flatMap((disk) => (disk.values.clustered && !isShare(cluster, disk) ? disk.name : [])),
      ),
    );
    for (const group of cluster.groups.all.filter((one) => !result.Groups.includes(one.name))) {
      const hasMachines = group.resources.some(({ kind }) => kind === 'virtual_machine');
      const note = hasMachines && cluster.version === '2008R2' ? 'Virtual machines and their groups' : group.name;
      expect(notes).toContain(note);
      // Nothing of it has the name or address that the administrator is going to need.
      const own = group.resources.filter(({ kind }) => kind !== 'physical_disk');
      expect(own.filter((one) => result.Resources.includes(one.name))).toEqual([]);
    }
    if (isNew && isAtLeast(cluster.version, '2012R2'))
      expect(result.Generations).toEqual(cluster.virtualMachines.all.map(() => 2));
  });
});
