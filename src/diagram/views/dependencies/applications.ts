/** The card of an application. */

import { membersBehind } from '../../../model/applications';
import type { Application } from '../../../model/elements';
import { tierOf } from '../../../model/tiers';
import { formatCount, shortListOf } from '../../../util/text';
import { ids } from '../../ids';
import { joinDetails } from '../../labels';
import type { Card } from '../../layout/card';
import { elementCard } from '../elements';
import type { ViewInput } from '../input';
import { stateDetail } from '../roles';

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
  const machines = [...membersBehind(cluster, application)].filter(({ kind }) => kind === 'virtual_machine').length;
  return {
    ...card,
    detail: joinDetails(machines > 0 ? formatCount(machines, 'VM') : undefined, tierOf(cluster, application)?.name),
  };
}
