/** Adds virtual machines to applications, and takes them out. The rest of `needs` keeps its `and` and `or`. */

import type { Edit } from '../../language/declaration';
import { membersBehind, type Member } from '../../model/applications';
import type { Cluster } from '../../model/cluster';
import type { Design } from '../../model/design';
import type { Application, VirtualMachine } from '../../model/elements';
import { findMember } from '../../model/member-names';
import { groupBy, unique } from '../../util/arrays';
import { dependencyTermsOf } from '../queries/dependencies';
import { hasSyntaxErrors } from '../queries/syntax';
import { deleteElements, withoutOverlaps } from './delete-element';
import { removeNeeds, withParentheses, writeTerm } from './dependency';
import { addBlocks, inLineBreaksOf, withValues, type NewTopBlock } from './new-blocks';
import { attributeIn, insertion } from './text';

/** The names of all applications that are to need each virtual machine, by its key. */
export type ApplicationsByMachine = ReadonlyMap<string, readonly string[]>;

/** `machine` is a key. */
export type MemberEdits = { readonly edits: readonly Edit[] } | { readonly refused: string; readonly machine: string };

/** Splits a list of applications at commas and semicolons, except those in the name of one that exists. */
export function applicationNamesIn({ applications }: Cluster, text: string): readonly string[] {
  const names: string[] = [];
  for (const parts = text.split(/(?<=[,;])/); parts.length > 0;) {
    const nameUpTo = (last: number): string =>
      parts
        .slice(0, last + 1)
        .join('')
        .replace(/[,;]$/, '')
        .trim();
    const last = Math.max(
      0,
      parts.findLastIndex((_, index) => applications.get(nameUpTo(index).toLowerCase())),
    );
    names.push(nameUpTo(last));
    parts.splice(0, last + 1);
  }
  return unique(
    names.filter((name) => name !== ''),
    (name) => name.toLowerCase(),
  );
}

function isWanted(wanted: ApplicationsByMachine, machine: VirtualMachine, { key }: Member): boolean {
  return wanted.get(machine.key)?.some((name) => name.toLowerCase() === key) ?? true;
}

/** Returns each name in the needs of an application with the virtual machines that it stands for once the change is made. */
function termsOf(cluster: Cluster, application: Application, wanted: ApplicationsByMachine) {
  return dependencyTermsOf(application.values.needs).flatMap(({ key, place }) => {
    const member = findMember(cluster, key);
    if (!member) return [];
    const machines = [...membersBehind(cluster, member)]
      .filter((one) => one.kind === 'virtual_machine')
      .filter((machine) => member.kind !== 'application' || isWanted(wanted, machine, member));
    return { member, place, machines };
  });
}

function syntaxRefusal({ name }: Application, machine: string): MemberEdits {
  return { refused: `The text of ${name} has a syntax error. Fix it first.`, machine };
}

function appendNeeds(application: Application, terms: string): readonly Edit[] {
  const { block, declaration } = application;
  const needs = attributeIn(block, 'needs')?.value;
  if (!needs) return withValues(application, { needs: terms });
  const { start, end } = withParentheses(declaration, needs.span);
  return needs.kind === 'or' && !needs.parenthesized
    ? [insertion(declaration, start, '('), insertion(declaration, end, `) and ${terms}`)]
    : [insertion(declaration, end, ` and ${terms}`)];
}

/** Adds each virtual machine with `and` to the applications that do not need it yet, and declares those that are new. */
export function addToApplications(design: Design, wanted: ApplicationsByMachine): MemberEdits {
  const { cluster } = design;
  const pairs = [...wanted].flatMap(([machine, names]) => names.map((name) => ({ machine, name })));
  const edits: Edit[] = [];
  const blocks: NewTopBlock[] = [];
  for (const [key, own] of groupBy(pairs, ({ name }) => name.toLowerCase())) {
    const application = cluster.applications.get(key);
    const terms = application ? termsOf(cluster, application, wanted) : [];
    const needed = new Set(terms.flatMap(({ machines }) => machines));
    const needs = own
      .flatMap(({ machine }) => cluster.virtualMachines.get(machine) ?? [])
      .flatMap((machine) => (needed.has(machine) ? [] : writeTerm(machine.name)))
      .join(' and ');
    if (needs === '') continue;
    if (!application) blocks.push({ keyword: 'application', label: own[0].name, attributes: { needs } });
    else if (hasSyntaxErrors(application.declaration)) return syntaxRefusal(application, own[0].machine);
    else edits.push(...appendNeeds(application, needs));
  }
  const added = addBlocks(design, blocks);
  if (added.length === 0 && blocks.length > 0)
    return { refused: 'This file has no cluster block. Start with New Design.', machine: pairs[0]?.machine ?? '' };
  return { edits: inLineBreaksOf(design, [...edits, ...added]) };
}

/** An application without needs is only deleted if no tier, comment or mention is lost with it. */
function deleteEmptied(design: Design, application: Application): Edit | undefined {
  const { block, declaration } = application;
  const hasComments = declaration.comments.some(
    ({ span }) => span.start > block.span.start && span.end < block.span.end,
  );
  const deleted = block.items.length === 1 && !hasComments ? deleteElements(design, [application]) : undefined;
  return deleted && 'edits' in deleted && deleted.edits.length === 1 ? deleted.edits[0] : undefined;
}

/** Takes each virtual machine out of all other applications. A role is taken out if all its virtual machines are. */
export function removeFromApplications(design: Design, wanted: ApplicationsByMachine): MemberEdits {
  const { cluster } = design;
  const edits: Edit[] = [];
  for (const application of cluster.applications.all) {
    const { name, block, declaration } = application;
    const leaves = (machine: VirtualMachine): boolean => !isWanted(wanted, machine, application);
    const terms = termsOf(cluster, application, wanted).flatMap((term) => {
      const machine = term.machines.find(leaves);
      return machine ? { ...term, machine } : [];
    });
    const [first] = terms;
    if (!first) continue;
    const needs = attributeIn(block, 'needs')?.value;
    const indirect = terms.find(({ member, machines }) => member.kind === 'application' || !machines.every(leaves));
    if (indirect)
      return {
        refused: `${name} needs ${indirect.machine.name} through ${indirect.member.name}. To change that, select ${name} in the side bar.`,
        machine: indirect.machine.key,
      };
    if (hasSyntaxErrors(declaration)) return syntaxRefusal(application, first.machine.key);
    const places = terms.map(({ place }) => place);
    const edit = needs && (removeNeeds(declaration, needs, places) ?? deleteEmptied(design, application));
    if (!edit)
      return {
        refused: `${name} would need nothing any more. Rename or delete it in the side bar.`,
        machine: first.machine.key,
      };
    edits.push(edit);
  }
  return { edits: withoutOverlaps(edits) };
}
