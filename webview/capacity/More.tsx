/** The folded answer to how many more virtual machines fit. */
import type { VNode } from 'preact';
import type { CapacityMore } from '../../src/protocol/capacity';
import { formatCount, formatNumber } from '../../src/util/text';
import { Button, LinkButton } from '../shared/controls';
import { Fold } from '../shared/Fold';
import { Icon } from '../shared/icons';
import { NumberField, SelectField } from '../shared/plan-fields';
import { maxMemory, type PartProps } from './part';

const title = 'How many more VMs fit';

export function More({ part, values, change, act }: PartProps & { readonly part: CapacityMore }): VNode {
  const { like, more } = part;
  const memory = values.vmMemory ?? part.vmMemory;
  const processors = values.vmProcessors ?? part.vmProcessors;
  const alike = like.find((one) => one.memory === memory && one.processors === (processors ?? one.processors));
  return (
    <Fold title={title}>
      <section class="question" aria-label={title}>
        <div class="fields">
          {like.length > 0 && (
            <SelectField
              label="Like"
              value={alike?.name ?? ''}
              options={[
                ...(alike ? [] : [{ value: '', label: 'another size' }]),
                ...like.map((one) => ({ value: one.name, label: `${one.name}, ${one.memory} GB` })),
              ]}
              onChange={(name) => {
                const chosen = like.find((one) => one.name === name);
                if (chosen) change({ vmMemory: chosen.memory, vmProcessors: chosen.processors });
              }}
            />
          )}
          <NumberField
            label="Memory of each"
            unit="GB"
            value={memory}
            range={[0.1, maxMemory]}
            onChange={(vmMemory) => change({ vmMemory, vmProcessors: undefined })}
          />
        </div>
        <p role="status">{part.answer}</p>
        <p class="why">
          <Icon name="information" />
          <span>
            <b>{part.why.question}</b> {part.why.text}
          </span>
        </p>
        <div class="actions">
          {more > 0 && <Button onClick={() => act('addMachines')}>{`Add ${formatCount(more, 'VM')} to Design`}</Button>}
          {part.canStepThrough && (
            <LinkButton
              onClick={() => act('stepThroughMore')}
            >{`Step Through with ${formatNumber(part.tooMany)}`}</LinkButton>
          )}
        </div>
      </section>
    </Fold>
  );
}
