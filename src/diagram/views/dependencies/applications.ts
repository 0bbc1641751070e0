/** Applications in the Dependencies view: their states and their cards. */

import {
  cachedByMember,
  membersBehind,
  needOfApplication,
  partsOfMember,
  type Member,
} from '../../../model/applications';
import type { Cluster } from '../../../model/cluster';
import type { Application } from '../../../model/elements';
import { elementsLacking, isNeedMet } from '../../../model/needs/needs';
import { tierOf } from '../../../model/tiers';
import { isOffByDesign, servingIn } from '../../../run/applications';
import { distinct } from '../../../util/arrays';
import { memoize } from '../../../util/memoize';
import { formatCount, shortListOf } from '../../../util/text';
import { ids } from '../../ids';
import { joinDetails } from '../../labels';
import type { Card } from '../../layout/card';
import { elementCard } from '../elements';
import type { DiagramSource, ViewInput } from '../input';
import { stateDetail } from '../roles';

/** Returns whether a member serves, given that for everything but applications. */
function servingMembers(cluster: Cluster, isWorking: (part: Member) => boolean): (member: Member) => boolean {
  const serves: (member: Member) => boolean = cachedByMember(
    cluster,
    (member) =>
      partsOfMember(member).every(isWorking) &&
      (member.kind !== 'application' || isNeedMet(needOfApplication(cluster, member), serves)),
  );
  return serves;
}

function servingAsDeclared({ cluster, deviations }: DiagramSource): (member: Member) => boolean {
  const started = deviations && servingIn(cluster, deviations.state);
  return servingMembers(cluster, (part) =>
    started && deviations.names.has(part.name) ? started(part) : !isOffByDesign(cluster, part),
  );
}

const servingInSource = memoize((source: DiagramSource) =>
  source.state ? servingIn(source.cluster, source.state) : servingAsDeclared(source),
);

/** In a run, an application is down exactly during its outages. */
export function applicationState(application: Application, input: ViewInput): string {
  const { run } = input.source;
  if (!run) return servingInSource(input.source)(application) ? 'online' : 'down';
  return !run.isDown(application) ? 'online' : run.hasEnded ? 'stays_down' : 'down';
}

/** Returns the members for lack of which an application is down. */
export function lackingMembers(application: Application, input: ViewInput): readonly Member[] {
  const need = needOfApplication(input.cluster, application);
  return applicationState(application, input) === 'online'
    ? []
    : distinct(elementsLacking(need, servingInSource(input.source)));
}

export function applicationCard(application: Application, input: ViewInput): Card {
  const { cluster } = input;
  const state = applicationState(application, input);
  const card = elementCard(ids.application(application.name), 'application', application.name, state);
  const trouble = stateDetail(state);
  if (trouble) {
    const lacking = shortListOf(
      lackingMembers(application, input).map(({ name }) => name),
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
