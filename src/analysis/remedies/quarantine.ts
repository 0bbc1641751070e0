/** Remedies for a node that is missed while it is quarantined. */
import { setAttribute } from '../../checks/edits/text';
import { clusterBlocks } from '../../language/schema/cluster';
import { durationUnits, writeDuration } from '../../language/schema/units';
import { formatDuration } from '../../model/duration';
import type { RemedyKind } from '../fixes/context';
import type { Remedy } from '../fixes/remedy';

const shortQuarantine_ms = 10 * durationUnits.m;

export const milderQuarantine: RemedyKind = ({ cluster: { settings }, runs }) => {
  const quarantine = runs
    .flatMap(({ run }) => run.events.filter(({ subject, to }) => to === 'quarantined' && subject.cluster === undefined))
    .at(0);
  if (!settings || !quarantine) return [];
  const byHand = `Without this change, an administrator can end the quarantine of ${quarantine.subject.name} with Start-ClusterNode -ClearQuarantine.`;
  const { quarantine_threshold: threshold, quarantine_duration: duration_ms } = settings.values;
  const higher = Math.min(2 * threshold, clusterBlocks.cluster.attributes.quarantine_threshold.max);
  const later: Remedy = {
    title: `Quarantine a node after ${higher} failures instead of ${threshold}`,
    cost: 'setting',
    price: `A node that keeps failing can then interrupt its roles more often. ${byHand}`,
    edits: [setAttribute(settings, 'quarantine_threshold', String(higher))],
  };
  const shorter: Remedy = {
    title: `Shorten the quarantine from ${formatDuration(duration_ms)} to ${formatDuration(shortQuarantine_ms)}`,
    cost: 'setting',
    price: `A node that is still faulty then takes roles again sooner. ${byHand}`,
    edits: [setAttribute(settings, 'quarantine_duration', writeDuration(shortQuarantine_ms))],
  };
  return duration_ms > shortQuarantine_ms ? [later, shorter] : [later];
};
