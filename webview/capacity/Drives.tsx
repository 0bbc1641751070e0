/** The fields for the drives of a pool. They are attributes of its storage, so changing one edits the design. */
import type { VNode } from 'preact';
import type { DrivesForm } from '../../src/protocol/capacity';
import { SelectField } from '../shared/plan-fields';
import { OptionalNumber } from '../shared/SizingFields';
import type { PartProps } from './part';

export function Drives({ form, act }: PartProps & { readonly form: DrivesForm }): VNode {
  const { count, labeledTb, type, types } = form;
  const options = types.map((name) => ({ value: name, label: name }));
  return (
    <div class="sizing drives">
      <OptionalNumber
        label="Drives in each node"
        unit=""
        usual="enough"
        range={[1, 1000]}
        isWhole
        value={count}
        waits
        onChange={(typed) => act('setDrives', typed)}
      />
      <OptionalNumber
        label="Size on the label"
        unit="TB"
        usual=""
        range={[0.01, 1000]}
        value={labeledTb}
        waits
        onChange={(typed) => act('setDriveSize', typed)}
      />
      <SelectField
        label="Drive type"
        value={type ?? ''}
        options={type ? options : [{ value: '', label: 'different' }, ...options]}
        onChange={(name) => act('setDriveType', types.indexOf(name))}
      />
    </div>
  );
}
