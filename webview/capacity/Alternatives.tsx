/** The table of alternatives on the capacity page, and the fields for another size. */
import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import type { AlternativeRow, CapacityAlternatives, CapacityHosts, CapacityValues } from '../../src/protocol/capacity';
import { LinkButton } from '../shared/controls';
import { OptionalNumber } from '../shared/SizingFields';
import { Remark } from './Needed';
import { maxMemory, type PartProps } from './part';

interface AlternativesProps extends PartProps {
  readonly hosts: CapacityHosts;
  /** Undefined until the first has been found. */
  readonly part: CapacityAlternatives | undefined;
  /** More rows can follow. */
  readonly isGrowing: boolean;
}

const numberColumns = [
  ['memory', 'Memory', 'of each'],
  ['cores', 'Cores', 'of each'],
  ['drives', 'Drives', 'of each'],
  ['licensed', 'Cores to', 'license'],
] as const;

/** Returns which kind of row is selected, unless a size is. */
function selectedOrigin(
  { keepsDrives, keepsNodes }: CapacityValues,
  hosts: CapacityHosts,
): CapacityHosts['defaultRow'] {
  if (keepsDrives) return 'drives';
  if (keepsNodes === undefined) return hosts.defaultRow;
  return keepsNodes ? 'upgrade' : 'design';
}

/** The size of the design stands for itself in the table, unless the same size is there as new nodes too. */
function selectedRow({ part, values, hosts }: AlternativesProps): AlternativeRow | undefined {
  const { newMemory, newCores = hosts.size.cores } = values;
  const rows = part?.rows ?? [];
  const own = selectedOrigin(values, hosts);
  if (newMemory === undefined && own !== 'usual') return rows.find(({ origin }) => origin === own);
  const same = rows.filter(({ size }) => size.memory === (newMemory ?? hosts.size.memory) && size.cores === newCores);
  return same.find(({ origin }) => origin === 'usual' || origin === 'typed') ?? same[0];
}

function OtherSize({ values, change }: PartProps): VNode {
  const { otherMemory, otherCores } = values;
  const choose = (memory: number | undefined, cores: number | undefined): void =>
    change({
      otherMemory: memory,
      otherCores: cores,
      newMemory: memory,
      newCores: memory && cores,
      keepsDrives: undefined,
      keepsNodes: undefined,
    });
  return (
    <div class="sizing other-size">
      <OptionalNumber
        label="Memory of each node"
        unit="GB"
        usual=""
        range={[1, maxMemory]}
        value={otherMemory}
        onChange={(memory) => choose(memory, otherCores)}
      />
      <OptionalNumber
        label="Cores of each"
        unit=""
        usual="enough"
        range={[1, 1024]}
        isWhole
        value={otherCores}
        onChange={(cores) => choose(otherMemory, cores)}
      />
    </div>
  );
}

export function Alternatives(props: AlternativesProps): VNode {
  const { part, isGrowing, values, change } = props;
  const [isTyping, setTyping] = useState(values.otherMemory !== undefined);
  const selected = selectedRow(props);
  const select = ({ origin, size }: AlternativeRow): void => {
    const newSize = origin === 'usual' || origin === 'typed' ? size : undefined;
    change({
      newMemory: newSize?.memory,
      newCores: newSize?.cores ?? undefined,
      keepsDrives: origin === 'drives' || undefined,
      keepsNodes: newSize ? undefined : origin === 'upgrade',
    });
  };
  const reset = (): void =>
    change({ newMemory: undefined, newCores: undefined, keepsDrives: undefined, keepsNodes: undefined });
  const columns = numberColumns.filter(([key]) => part?.rows.some((row) => row[key]));
  return (
    <section class="alternatives" aria-label="Alternatives">
      <h3>
        Alternatives <span>{part?.remark ?? 'simulating the usual sizes…'}</span>
      </h3>
      {part && (
        <table class={isGrowing ? 'choices incomplete' : 'choices'}>
          <thead>
            <tr>
              <th scope="col">Nodes</th>
              {columns.map(([key, first, second]) => (
                <th key={key} scope="col" class="end">
                  {first} <br />
                  {second}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {part.rows.map((row) => (
              <tr
                key={`${row.origin} ${row.size.memory} ${row.cores}`}
                class={row === selected ? 'chosen' : undefined}
                onClick={() => (row === selected ? reset() : select(row))}
              >
                <th scope="row">
                  <button type="button" aria-pressed={row === selected}>
                    {row.nodes} {row.remark !== '' && <span class="quiet">({row.remark})</span>}
                  </button>
                </th>
                {columns.map(([key]) => (
                  <td key={key} class="end">
                    {row[key]}
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </table>
      )}
      {part?.note && <Remark text={part.note} />}
      {isTyping && <OtherSize {...props} />}
      {!isTyping && !isGrowing && (
        <div class="actions">
          <LinkButton onClick={() => setTyping(true)}>Other Size…</LinkButton>
        </div>
      )}
    </section>
  );
}
