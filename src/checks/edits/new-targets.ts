/** Templates for applications and tiers. */

import { writeName } from '../../language/tokens';
import type { Member } from '../../model/applications';
import { dataOwnersOf } from '../../model/copies';
import { findGroup } from '../../model/guest-clusters';
import { findMember, memberKinds } from '../../model/member-names';
import { distinct, present } from '../../util/arrays';
import { offeredResources, servingResourceOf } from '../queries/serving-resources';
import { writeTerm } from './dependency';
import { withValues } from './new-blocks';
import { attributesOf, field, textsIn, type TemplateContext, type TemplateOf, writeNames } from './templates';

/** Returns the selected elements that an application can need. Another resource stands for its role. */
export function selectedMembers({ cluster, selected }: TemplateContext): readonly Member[] {
  const members = selected.flatMap((id): readonly Member[] => {
    const key = id.slice(id.indexOf(':') + 1).toLowerCase();
    if (id.startsWith('resource:'))
      return present(cluster.virtualMachines.get(key) ?? findGroup(cluster, cluster.resources.get(key)?.group));
    return present(
      findMember(
        cluster,
        key,
        memberKinds.filter((kind) => id.startsWith(`${kind}:`)),
      ),
    );
  });
  return distinct(members);
}

/** A role gives way to those of its services that are selected, or else to its serving resource. */
function selectedNeeds(context: TemplateContext): readonly Member[] {
  const { cluster, selected } = context;
  const resources = offeredResources(cluster).filter(({ name }) => selected.includes(`resource:${name}`));
  return selectedMembers(context).flatMap((member): readonly Member[] => {
    if (member.kind !== 'group') return [member];
    const own = resources.filter(({ group }) => group === member.key);
    return own.length > 0 ? own : [servingResourceOf(cluster, member) ?? member];
  });
}

export const applicationTemplate: TemplateOf = (context) => {
  const { cluster, offered } = context;
  const terms = selectedNeeds(context).map(({ name }) => writeTerm(name));
  if (dataOwnersOf(cluster).length === 0) return { refused: 'Add a role first: an application consists of roles.' };
  return {
    name: offered.name('Application1'),
    fields: [
      field('application', 'needs', terms.join(' and ') || undefined),
      ...(cluster.tiers.all.length > 0 ? [field('application', 'tier')] : []),
    ],
    write: (label, values) => ({
      blocks: [{ keyword: 'application', label, attributes: attributesOf('application', values) }],
    }),
  };
};

const holders = {
  type: 'references',
  need: 'none',
  to: 'application',
  orTo: ['group', 'virtual_machine'],
  doc: 'Applications, roles and virtual machines that get this tier.',
} as const;

export const tierTemplate: TemplateOf = (context) => {
  const { cluster, offered } = context;
  const selected = selectedMembers(context).filter(({ values }) => 'tier' in values);
  const holderOf = (key: string): Member | undefined =>
    selected.find((member) => member.key === key) ?? findMember(cluster, key, [holders.to, ...holders.orTo]);
  const value = selected.length > 0 ? writeNames(selected) : undefined;
  return {
    name: offered.name('Tier1'),
    fields: [
      field('tier', 'rto', '4h'),
      field('tier', 'rpo'),
      field('tier', 'disaster_rto', '1d'),
      field('tier', 'disaster_rpo', '1d'),
      { name: 'holders', label: 'Applies to', schema: holders, value, automatic: 'none yet' },
    ],
    write: (label, values) => ({
      blocks: [{ keyword: 'tier', label, attributes: attributesOf('tier', values) }],
      edits: textsIn(values['holders'])
        .flatMap((name) => present(holderOf(name.toLowerCase())))
        .flatMap((holder) => withValues(holder, { tier: writeName(label) })),
    }),
  };
};
