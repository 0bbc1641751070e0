/** The form for a new element: filled in with what is usual in the design, and read back when the user adds it. */

import {
  addElements,
  isAddableKind,
  newNameProblem,
  newNames,
  usualElement,
  type NewElementPlace,
  type UsualElement,
} from '../../checks/edits/add-elements';
import type { DesignEdit } from '../../checks/edits/change-element';
import type { FormAttribute, FormBlock } from '../../checks/edits/properties/blocks';
import { candidatesFor } from '../../checks/edits/properties/names';
import { readTyped, withoutQuotes } from '../../checks/edits/properties/typed-values';
import { readWitness, witnessKindIn } from '../../checks/edits/properties/witness';
import { parseValue, type NewField } from '../../checks/edits/templates';
import { blockSchema, mayContain } from '../../language/schema/schema';
import type { Design } from '../../model/design';
import type { Form, FormField, FormRefusal, FormTarget, NewElementDraft } from '../../protocol/properties';
import { capitalised, formatCount } from '../../util/text';
import { emptyField, fieldWithValue, witnessField } from './fields';
import { nameField } from './form';
import { subjectsOf } from './subjects';

/** A draft in its design. Keys of its fields have a prefix, because an attribute could be called `name` or `count`. */
class Draft {
  constructor(
    private readonly design: Design,
    private readonly texts: NewElementDraft['texts'],
    private readonly place: NewElementPlace,
    private readonly parent: FormBlock | undefined,
    private readonly usual: UsualElement,
  ) {}

  get #name(): string {
    return withoutQuotes(this.texts['name'] ?? this.usual.name ?? '');
  }

  get #count(): number {
    return Number(this.texts['count'] ?? 1);
  }

  #attributeOf({ name, schema, label }: NewField): FormAttribute {
    const own = blockSchema(this.place.kind)?.attributes[name]?.label;
    const known = 'label' in schema && typeof schema.label === 'string' ? schema.label : own;
    return { name, schema: { unknownIfAbsent: false, ...schema, label: label ?? known ?? capitalised(name) } };
  }

  #entryOf(field: NewField): readonly [key: string, text?: string] {
    return Object.entries(this.texts).find(([key]) => baseKeyOf(key) === keyOf(field)) ?? [keyOf(field)];
  }

  /** Returns the value of a field as a design writes it; undefined if the field is empty. */
  #read(field: NewField): { readonly written: string | undefined } | FormRefusal {
    const [key, text] = this.#entryOf(field);
    if (text === undefined) return { written: field.value };
    if (text === '')
      return field.schema.required && !field.automatic
        ? { refused: 'This value is required.' }
        : { written: undefined };
    const kind = field.schema.type === 'witness' ? witnessKindIn(key) : undefined;
    if (kind) return readWitness(this.design.cluster, kind, text);
    if (field.choices)
      return field.choices.some(({ value }) => value === text)
        ? { written: text }
        : { refused: 'Select one of the list.' };
    const { cluster } = this.design;
    const candidates = candidatesFor(cluster, this.#attributeOf(field), this.parent);
    // The size of a new virtual machine's disk is not its memory.
    return readTyped(text, field.schema, {
      cluster,
      keyword: field.name === 'memory' ? this.place.kind : '',
      candidates,
    });
  }

  /** Returns why the text of a field cannot be used; undefined if it can. */
  problemAt(key: string): FormRefusal | undefined {
    const { fields, maxCount } = this.usual;
    if (key === 'count') {
      const isValid = Number.isInteger(this.#count) && this.#count >= 1 && this.#count <= maxCount;
      return isValid ? undefined : { refused: `Type a whole number from 1 to ${maxCount}.`, field: key };
    }
    const field = fields.find((one) => keyOf(one) === baseKeyOf(key));
    const result = field ? this.#read(field) : this.#nameProblem();
    return result && 'refused' in result ? { refused: result.refused, field: key } : undefined;
  }

  #nameProblem(): FormRefusal | undefined {
    const refused = newNameProblem(this.design, this.place, this.usual, this.#name);
    return refused === undefined ? undefined : { refused };
  }

  #field(field: NewField): FormField {
    const read = this.#read(field);
    const written = 'written' in read ? read.written : undefined;
    const made: FormField = {
      ...fieldWithValue(this.design.cluster, this.#attributeOf(field), parseValue(written), this.parent),
      key: keyOf(field),
      ...(field.automatic !== undefined && { placeholder: field.automatic, note: '', isRequired: false }),
      ...(field.choices && {
        control: 'choice',
        choices: field.choices,
        value: written ?? '',
        isRequired: field.value !== undefined,
      }),
    };
    if (field.schema.type !== 'witness') return made;
    return witnessField(
      this.design.cluster,
      made,
      witnessKindIn(this.#entryOf(field)[0]) ?? (written === undefined ? undefined : 'share'),
    );
  }

  form(): Form {
    const { design, usual, place, parent } = this;
    const count = this.#count;
    const schema = blockSchema(place.kind) ?? blockSchema('group');
    const choices = usual.nameChoices?.map((name) => ({ value: name, label: name }));
    const name = schema &&
      usual.name !== undefined && {
        ...nameField(design.cluster, schema, parent?.keyword, this.#name),
        help: '',
        ...(choices && { control: 'choice' as const, choices }),
      };
    const names = count > 1 ? newNames(design, this.#name, count) : [];
    const howMany = {
      ...emptyField,
      key: 'count',
      label: 'How many',
      value: `${count}`,
      help: count > 1 ? '' : 'Several get numbered names.',
      note: count > 1 ? `${names[0]} to ${names.at(-1)}` : '',
    };
    return {
      icon: 'resource',
      title: `New ${usual.noun}`,
      subtitle: parent && parent.label !== '' ? `in ${parent.label}` : '',
      parent: undefined,
      notice: undefined,
      findings: [],
      fields: [
        ...(name ? [name] : []),
        ...(usual.maxCount > 1 ? [howMany] : []),
        ...usual.fields.map((field) => this.#field(field)),
      ],
      sections: [],
      submit: count > 1 ? `Add ${formatCount(count, usual.noun, usual.plural)}` : 'Add',
    };
  }

  add(): DesignEdit | FormRefusal {
    const { fields } = this.usual;
    const problem = ['name', 'count', ...fields.map(keyOf)]
      .map((key) => this.problemAt(key))
      .find((one) => one !== undefined);
    if (problem) return problem;
    const values = fields.map((field) => {
      const read = this.#read(field);
      return [field.name, 'written' in read ? read.written : undefined] as const;
    });
    return addElements(this.design, this.place, {
      name: this.#name,
      count: this.#count,
      values: Object.fromEntries(values),
    });
  }
}

function keyOf({ name }: NewField): string {
  return `new.${name}`;
}

/** The key of a variant of the witness continues that of its field. */
function baseKeyOf(key: string): string {
  return key.split('.').slice(0, 2).join('.');
}

/** Returns a draft with another text in a field. */
export function withText(draft: NewElementDraft, field: string, text: string): NewElementDraft {
  const others = Object.entries(draft.texts).filter(([key]) => baseKeyOf(key) !== baseKeyOf(field));
  return { ...draft, texts: { ...Object.fromEntries(others), [field]: text.trim() } };
}

function draftOf(design: Design, target: FormTarget, { kind, isNested, texts }: NewElementDraft): Draft | FormRefusal {
  if (!isAddableKind(kind)) return { refused: 'Such an element cannot be added.' };
  const subjects = subjectsOf(design, target);
  if ('refused' in subjects) return subjects;
  // A virtual machine that is added from the menu of another one does not go into its role.
  const parent = subjects[0]?.slice(0, isNested ? undefined : 1).find(({ keyword }) => mayContain(keyword, kind));
  const place = { kind, parent: parent?.own, near: target.elements[0], selected: target.elements };
  const usual = usualElement(design, place);
  return 'refused' in usual ? usual : new Draft(design, texts, place, parent, usual);
}

/** Returns the form for a new element, or what has to be added first. */
export function presentDraft(design: Design, target: FormTarget, draft: NewElementDraft): Form | FormRefusal {
  const found = draftOf(design, target, draft);
  return found instanceof Draft ? found.form() : found;
}

/** Returns why the text of a field cannot be used; undefined if it can. */
export function draftProblem(
  design: Design,
  target: FormTarget,
  draft: NewElementDraft,
  field: string,
): FormRefusal | undefined {
  const found = draftOf(design, target, draft);
  return found instanceof Draft ? found.problemAt(field) : found;
}

/** Returns the edits that add the new elements. */
export function addDraft(design: Design, target: FormTarget, draft: NewElementDraft): DesignEdit | FormRefusal {
  const found = draftOf(design, target, draft);
  return found instanceof Draft ? found.add() : found;
}
