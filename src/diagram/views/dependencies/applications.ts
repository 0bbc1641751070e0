/** The card of an application. */

import { membersBehind, needOfApplication } from '../../../model/applications';
import type { Cluster } from '../../../model/cluster';
import type { Application } from '../../../model/elements';
import { elementsIn } from '../../../model/needs/needs';
import { tierOf } from '../../../model/tiers';
import { formatCount, shortListOf } from '../../../util/text';
import { ids } from '../../ids';
import { joinDetails } from '../../labels';
import type { Card } from '../../layout/card';
import { elementCard } from '../elements';
import type { ViewInput } from '../input';
import { stateDetail } from '../roles';

/** The virtual machines of the applications that it needs do not count. */
function countOwnMachines(cluster: Cluster, application: Application): number {
  const members = elementsIn([needOfApplication(cluster, application)]).filter(({ kind }) => kind !== 'application');
  const behind = members.flatMap((member) => [...membersBehind(cluster, member)]);
  return new Set(behind.filter(({ kind }) => kind === 'virtual_machine')).size;
}

export function applicationCard(application: Application, input: ViewInput): Card {
  const { cluster } = input;
  const { state } = input.statuses.services.ofApplication(application);
  const card = elementCard(ids.application(application.name), 'application', application.name, state);
  const trouble = stateDetail(state);
  if (trouble) {
    const lacking = shortListOf(
      input.statuses.services.lackingMembers(application).map(({ name }) => name),
      2,
    );
    return { ...card, ...trouble, detail: lacking === '' ? trouble.detail : `${trouble.detail} without ${lacking}` };
  }
  const machines = countOwnMachines(cluster, application);
  return {
    ...card,
    detail: joinDetails(machines > 0 ? formatCount(machines, 'VM') : undefined, tierOf(cluster, application)?.name),
  };
}
