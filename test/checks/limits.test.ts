import { describe, expect, it } from 'vitest';
import { limit } from '../../src/checks/rules/version/limit';
import { generation } from '../../src/checks/rules/vm/generation';
import { designWithFacts } from '../../src/checks/run-rules';
import { versions, type Version } from '../../src/language/schema/version';
import { designOf } from '../support/design';

/** The limits of each release. Undefined if the release does not have the feature. */
interface Limits {
  readonly nodes: number;
  readonly poolServers?: number;
  readonly machinesOnHost: number;
  /** Maximum for a virtual machine, by generation. */
  readonly memory: { readonly 1: string; readonly 2?: string };
  readonly processors: { readonly 1: number; readonly 2?: number };
}

/** The values are from Microsoft's documentation ("Hyper-V maximum scale limits", "Storage Spaces Direct overview"). */
const limits: Readonly<Record<Version, Limits>> = {
  '2008': { nodes: 16, machinesOnHost: 192, memory: { 1: '64GB' }, processors: { 1: 4 } },
  '2008R2': { nodes: 16, machinesOnHost: 384, memory: { 1: '64GB' }, processors: { 1: 4 } },
  '2012': { nodes: 64, machinesOnHost: 1024, memory: { 1: '1TB' }, processors: { 1: 64 } },
  '2012R2': { nodes: 64, machinesOnHost: 1024, memory: { 1: '1TB', 2: '1TB' }, processors: { 1: 64, 2: 64 } },
  '2016': {
    nodes: 64,
    poolServers: 16,
    machinesOnHost: 1024,
    memory: { 1: '1TB', 2: '12TB' },
    processors: { 1: 64, 2: 240 },
  },
  '2019': {
    nodes: 64,
    poolServers: 16,
    machinesOnHost: 1024,
    memory: { 1: '1TB', 2: '12TB' },
    processors: { 1: 64, 2: 240 },
  },
  '2022': {
    nodes: 64,
    poolServers: 16,
    machinesOnHost: 1024,
    memory: { 1: '1TB', 2: '240TB' },
    processors: { 1: 64, 2: 1024 },
  },
  '2025': {
    nodes: 64,
    poolServers: 16,
    machinesOnHost: 1024,
    memory: { 1: '1TB', 2: '240TB' },
    processors: { 1: 64, 2: 2048 },
  },
};

const nodes = (count: number): string =>
  Array.from({ length: count }, (_, index) => `node N${String(index + 1)} { memory = 1TB }\n`).join('');

const machinesOnOneHost = (count: number): string =>
  `${nodes(2)}group G {\n  owner = N1\n${Array.from({ length: count }, (_, index) => `  virtual_machine V${String(index)} { memory = 1MB }\n`).join('')}}\n`;

const machine = (generation: number, attribute: string): string =>
  `${nodes(2)}virtual_machine V { host = N1  generation = ${String(generation)}  ${attribute} }\n`;

const pool = (servers: string): string => `storage Pool { kind = storage_spaces_direct${servers} }\n`;

/** Returns the next larger size: `241TB` for `240TB`. */
const more = (size: string): string => `${String(Number.parseInt(size, 10) + 1)}${size.replace(/^\d+/, '')}`;

/** Returns designs that reach a limit of a release, and designs that exceed it. */
function designsOf(version: Version): readonly (readonly [string, string, string])[] {
  const { nodes: maxNodes, poolServers, machinesOnHost, memory, processors } = limits[version];
  const generations = ([1, 2] as const).flatMap((generation) => {
    const bytes = memory[generation];
    const count = processors[generation];
    if (bytes === undefined || count === undefined) return [];
    const ofMemory = (size: string): string => machine(generation, `memory = ${size}`);
    const ofProcessors = (own: number): string => machine(generation, `memory = 1GB  processors = ${String(own)}`);
    const rows: (readonly [string, string, string])[] = [
      [`${bytes} of memory, generation ${String(generation)}`, ofMemory(bytes), ofMemory(more(bytes))],
    ];
    // The language itself allows at most 2,048.
    if (count < 2048) {
      rows.push([
        `${String(count)} processors, generation ${String(generation)}`,
        ofProcessors(count),
        ofProcessors(count + 1),
      ]);
    }
    return rows;
  });
  const pools: readonly (readonly [string, string, string])[] =
    poolServers === undefined
      ? []
      : [
          [
            `${String(poolServers)} servers of Storage Spaces Direct`,
            nodes(poolServers) + pool(''),
            nodes(poolServers + 1) + pool(''),
          ],
        ];
  return [
    [`${String(maxNodes)} nodes`, nodes(maxNodes), nodes(maxNodes + 1)],
    [
      `${String(machinesOnHost)} virtual machines on a host`,
      machinesOnOneHost(machinesOnHost),
      machinesOnOneHost(machinesOnHost + 1),
    ],
    ...generations,
    ...pools,
  ];
}

/** Returns the messages about limits of the release or of the generation. */
function messagesOf(version: Version, text: string): readonly string[] {
  const design = designWithFacts(designOf(`cluster C { version = "${version}"  tolerates = 0 }\n${text}`));
  const found = design.bound.flatMap((bound) => [...limit.check(bound, design), ...generation.check(bound, design)]);
  return found.map(({ message }) => message);
}

describe.each(versions)('Windows Server %s supports', (version) => {
  it.each(designsOf(version))('%s and not more', (_, atLimit, aboveLimit) => {
    expect(messagesOf(version, atLimit)).toEqual([]);
    expect(messagesOf(version, aboveLimit)).toHaveLength(1);
  });
});

describe('servers of Storage Spaces Direct', () => {
  it.each([
    ['five in each of two racks', '2025', 10, 0],
    ['six in each of two racks', '2025', 12, 1],
    ['six in each of two racks of a release without pools over racks', '2022', 12, 0],
  ] as const)('%s, %s', (_, version, count, findings) => {
    const inRacks = nodes(count).replace(
      /(node "?N(\d+)"? \{)/g,
      (text, _all, number: string) => `${text} rack = R${String(Number(number) % 2)} `,
    );
    expect(messagesOf(version, `rack R0 { }\nrack R1 { }\n${inRacks}${pool('')}`)).toHaveLength(findings);
  });

  const first = 'nodes = [N1, N2, N3, N4, N5, N6, N7, N8, N9]';
  const second = 'nodes = [N9, N10, N11, N12, N13, N14, N15, N16]';
  it.each([
    ['servers without disks in the pool do not count', nodes(20) + pool(`  ${first}`), 0],
    ['other storage has no such limit', `${nodes(20)}storage SAN { }\n`, 0],
    [
      'a server in two pools counts once',
      `${nodes(20)}${pool(`  ${first}`)}${pool(`  ${second}`).replace('Pool', 'Pool2')}`,
      0,
    ],
    [
      'pools of one cluster count together',
      `${nodes(20)}${pool(`  ${first}`)}${pool(`  ${second.replace('N9', 'N17')}`).replace('Pool', 'Pool2')}`,
      1,
    ],
  ])('%s', (_, text, count) => {
    expect(messagesOf('2022', text)).toHaveLength(count);
  });
});
