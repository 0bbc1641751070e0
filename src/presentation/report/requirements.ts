/** The requirements in the report of a design: its applications and tiers. */
import { dependencyText } from '../../interchange/export/values';
import type { Cluster } from '../../model/cluster';
import { formatDuration } from '../../model/duration';
import type { Tier } from '../../model/elements';
import { isAssumed } from '../../model/stated';
import { scopes, targetAttribute, tierOf } from '../../model/tiers';
import { markAssumed } from './assumed';
import { elementTable, reportSection, type ReportSection } from './document';

function tierCells(tier: Tier): readonly string[] {
  const attributes = scopes.flatMap((scope) => [
    targetAttribute(tier, scope, 'rto'),
    targetAttribute(tier, scope, 'rpo'),
  ]);
  return attributes.map((name) => markAssumed(formatDuration(tier.values[name] ?? 0), isAssumed(tier, name)));
}

export function requirementSections(cluster: Cluster): readonly ReportSection[] {
  const applications = elementTable(['Application', 'Needs', 'Tier'], [], cluster.applications.all, (application) => [
    application.values.needs && dependencyText(application.values.needs),
    tierOf(cluster, application)?.name,
  ]);
  const head = ['Tier', 'RTO', 'RPO', 'RTO in a disaster', 'RPO in a disaster'];
  const tiers = reportSection('Tiers', {
    lead: 'The RTO is the longest downtime, and the RPO the longest period whose data may be lost. A disaster is the loss of a disk, storage, server with files, rack, site, or the link between sites.',
    tables: [elementTable(head, [], cluster.tiers.all, tierCells)],
  });
  return [reportSection('Applications', { tables: [applications] }), ...(cluster.tiers.all.length > 0 ? [tiers] : [])];
}
