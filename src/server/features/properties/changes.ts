/** Plans a change in a form: finds the blocks and the attribute of a field, and creates the edits. */

import { deleteElements } from '../../../checks/edits/delete-element';
import { renameMachineFolder } from '../../../checks/edits/machine-folder';
import { withLabel } from '../../../checks/edits/new-blocks';
import { changeAttribute, removeAssumption, type FormEdit } from '../../../checks/edits/properties/attributes';
import type { FormBlock } from '../../../checks/edits/properties/blocks';
import { changeStatement } from '../../../checks/edits/properties/statements';
import { unknownName, withoutQuotes } from '../../../checks/edits/properties/typed-values';
import { changeWitness, witnessKindIn } from '../../../checks/edits/properties/witness';
import type { BlockAt } from '../../../checks/edits/text';
import { blockLabelOf, hasSyntaxErrors } from '../../../checks/queries/syntax';
import type { Edit, Finding } from '../../../language/declaration';
import { parseId } from '../../../diagram/ids';
import type { Design } from '../../../model/design';
import { qualifiedShareName } from '../../../model/share-names';
import { fieldKeyOf } from '../../../presentation/properties/fields';
import { applicableFixes, findingsAbout } from '../../../presentation/properties/findings';
import { attributesOf, labelCandidates } from '../../../presentation/properties/form';
import { addDraft, draftProblem, withText } from '../../../presentation/properties/new-element';
import { commonBlocksOf, subjectsOf, type Subject } from '../../../presentation/properties/subjects';
import { outdatedText } from '../../../protocol/files';
import type { FormChange, FormRefusal, FormTarget, NewElementDraft } from '../../../protocol/properties';
import { placedEdits, type PlacedEdit } from '../../lsp/edits';
import { renameBlock, type Renaming } from '../../lsp/rename';
import type { Analysis } from '../../workspace/workspace';

type FormEdits = { readonly edits: readonly PlacedEdit[]; readonly target: FormTarget } | FormRefusal;

const outdated = { refused: outdatedText } as const;

function setField(design: Design, subjects: readonly Subject[], field: string, text: string): FormEdit {
  const [kind, index] = field.split('.');
  const scenario = subjects[0]?.[0];
  if (scenario?.schema.statements && (kind === 'at' || kind === 'expect')) {
    return changeStatement(design, scenario, kind, Number(index), text);
  }
  for (const blocks of commonBlocksOf(subjects)) {
    for (const attribute of attributesOf(design.cluster, blocks)) {
      const key = fieldKeyOf(blocks[0].keyword, attribute);
      if (attribute.schema.type === 'witness' && field.startsWith(key)) {
        return changeWitness(design, blocks, witnessKindIn(field), text);
      }
      if (key === field) return changeAttribute(design, blocks, attribute, text);
    }
  }
  return outdated;
}

/** Renames a block with the references to it. A label that names a disk, storage or node selects another one. */
export function renameInForm(design: Design, { own, common, schema, parent }: FormBlock, name: string): Renaming {
  const at = own ?? common;
  const candidates = labelCandidates(design.cluster, schema, parent?.keyword);
  if (!at) return outdated;
  if (candidates) {
    const found = candidates.find(({ key }) => key === name.toLowerCase());
    return placed(design, found ? { edits: [withLabel(at, found.name)] } : unknownName(name, candidates));
  }
  const renaming = renameBlock(design, at, name);
  const checked = placedEdits(removeAssumption(own, 'name'), design.documents) ?? [];
  return 'refused' in renaming ? renaming : { edits: [...renaming.edits, ...checked] };
}

/** Returns the target that finds the same form under its new name. */
function renamedTarget(target: FormTarget, [main]: Subject, name: string): FormTarget {
  const last = target.steps.at(-1);
  const old = main.label.toLowerCase();
  if (last) {
    const step = last.label.toLowerCase() === old ? { ...last, label: name, index: 0 } : last;
    return { ...target, steps: [...target.steps.slice(0, -1), step] };
  }
  const elements = target.elements.map((id) => {
    const { kind, key } = parseId(id);
    if (main.keyword === 'file_share') return `${kind}:${qualifiedShareName(main.parent?.label ?? '', name)}`;
    if (key === old) return `${kind}:${name}`;
    return key.endsWith(`/${old}`) ? id.slice(0, -old.length) + name : id;
  });
  return { ...target, elements };
}

function placed({ documents }: Design, change: FormEdit): Renaming {
  if ('refused' in change) return change;
  // Another spelling of the same value must not leave the file unsaved.
  const differs = ({ place: { declaration, span }, newText }: Edit): boolean =>
    declaration.text.slice(span.start, span.end) !== newText;
  const edits = placedEdits(change.edits.filter(differs), documents);
  return edits ? { edits } : outdated;
}

/** A row for a role with one virtual machine stands for the whole role. */
function deletableOf(subject: Subject): BlockAt | undefined {
  return (subject.find(({ keyword }) => keyword === 'group') ?? subject[0]).own;
}

/** Adds the element of a form for a new one, and then shows it or, if it is nested, its parent. */
function submit(design: Design, { draft, ...target }: FormTarget & { readonly draft: NewElementDraft }): FormEdits {
  const added = addDraft(design, target, draft);
  if ('refused' in added) return added;
  const result = placed(design, added);
  const elements = draft.isNested ? [] : (added.added ?? []);
  const next = elements.length > 0 ? { uri: target.uri, elements, steps: [] } : target;
  return 'refused' in result ? result : { ...result, target: next };
}

function changeDraft(design: Design, target: FormTarget, draft: NewElementDraft, change: FormChange): FormEdits {
  if (change.type === 'submit') return submit(design, { ...target, draft });
  if (change.type !== 'set') return outdated;
  const next = withText(draft, change.field, change.text);
  return draftProblem(design, target, next, change.field) ?? { edits: [], target: { ...target, draft: next } };
}

/** Returns the findings of a design and, after a virtual machine was renamed, the offer to rename its folder. */
export function findingsFor({ design, findings }: Analysis, target: FormTarget): readonly Finding[] {
  const subjects = target.renamedFrom === undefined ? [] : subjectsOf(design, target);
  const machine =
    'refused' in subjects ? undefined : design.cluster.virtualMachines.get(subjects[0]?.[0].label.toLowerCase());
  const renaming =
    machine && renameMachineFolder(design.cluster, { ...machine, name: target.renamedFrom ?? '' }, machine.name);
  if (!renaming || machine.key === target.renamedFrom?.toLowerCase()) return findings;
  const fixes = [{ title: 'Rename the folder, too', preferred: false, edits: renaming.edits }];
  const message = `Its files are still in ${renaming.folder}.`;
  return [{ code: '', severity: 'info', message, place: blockLabelOf(machine), related: [], fixes }, ...findings];
}

/** Returns the edits for a change. The changed design is not checked here: its findings appear as after typing. */
export function planFormChange(analysis: Analysis, target: FormTarget, change: FormChange): FormEdits {
  const { design } = analysis;
  if (target.draft) return changeDraft(design, target, target.draft, change);
  if (change.type === 'submit') return { edits: [], target };
  const step = change.type === 'fix' ? undefined : change.step;
  const subjects = subjectsOf(design, step ? { ...target, steps: [...target.steps, step] } : target);
  if ('refused' in subjects) return subjects;
  const done = (edit: FormEdit): FormEdits => {
    const result = placed(design, edit);
    return 'refused' in result ? result : { ...result, target };
  };
  if (change.type === 'fix') {
    const own = findingsAbout(findingsFor(analysis, target), subjects.flat()).filter(
      // oxlint-disable-next-line sentences/unread -- the form names a finding by the message that it shows
      ({ message }) => message === change.message,
    );
    return done(own.flatMap(applicableFixes).find(({ title }) => title === change.title) ?? outdated);
  }
  if (subjects.flat().some(({ own, common }) => [own, common].some((at) => at && hasSyntaxErrors(at.declaration)))) {
    return { refused: 'The text of this element has a syntax error. Fix it first.' };
  }
  if (change.type === 'delete')
    return done(
      deleteElements(
        design,
        subjects.flatMap((subject) => deletableOf(subject) ?? []),
      ),
    );
  const [subject] = subjects;
  if (change.field !== 'name' || !subject) return done(setField(design, subjects, change.field, change.text));
  const name = withoutQuotes(change.text.trim());
  const [{ keyword, label }] = subject;
  const renaming = renameInForm(design, subject[0], name);
  if ('refused' in renaming) return renaming;
  const renamedFrom = keyword === 'virtual_machine' ? (target.renamedFrom ?? label) : undefined;
  return { ...renaming, target: { ...renamedTarget(target, subject, name), renamedFrom } };
}
