/** The way from a failed disk, network or resource to the resources of a role that need it. */

import { isDiskResource, isService, type Group, type Resource } from '../../model/elements';
import { allOf, elementsLacking, needsOf, type NeededElement } from '../../model/needs/needs';
import { subjectOf, type Subject } from '../../run/trace';
import { present } from '../../util/arrays';
import type { Losses } from './losses';

/** A larger role gets no cards for its resources. */
const maxResources = 100;

const kindsOutside = ['disk', 'storage', 'network', 'server', 'virtual_machine', 'group'] as const;

export class LostResources {
  /** Each lost resource, with the needs that it lacks. */
  readonly #lacking = new Map<Resource, readonly NeededElement[]>();

  constructor(
    private readonly losses: Losses,
    private readonly role: Group,
  ) {
    const resources = role.resources.length > maxResources ? [] : role.resources;
    const works = (element: NeededElement): boolean => this.#lostSubject(element) === undefined;
    for (let before = -1; before < this.#lacking.size;) {
      before = this.#lacking.size;
      for (const resource of resources) {
        const subject = subjectOf('resource', resource.name);
        // An address of another subnet is offline anyway.
        if (losses.run.initial.get('resource', resource.name, 'state') !== 'online') continue;
        const lacking = elementsLacking(allOf(needsOf(losses.cluster, resource, ['possible_owners'])), works);
        if (lacking.length > 0 || losses.actionOn(subject)) this.#lacking.set(resource, lacking);
      }
    }
  }

  /** Returns undefined for an element that is not lost. A failed disk stands for its resource. */
  #lostSubject(element: NeededElement): Subject | undefined {
    const { losses } = this;
    const resource = this.role.resources.find((own) => own === element);
    if (resource) {
      if (!this.#lacking.has(resource)) return undefined;
      const disk = isDiskResource(resource) ? losses.cluster.disks.get(resource.disk.key) : undefined;
      return disk && losses.isLost(disk) ? disk : subjectOf('resource', resource.name);
    }
    const kind = kindsOutside.find((candidate) => candidate === element.kind);
    const subject = kind && subjectOf(kind, element.name);
    return subject && losses.isLost(subject) ? subject : undefined;
  }

  /** The list is empty for a resource that only goes down with its role. */
  causesOf(resource: Resource): readonly Subject[] {
    return (this.#lacking.get(resource) ?? []).flatMap((element) => present(this.#lostSubject(element)));
  }

  /** Returns where each way ends: at the first service, such as SQL Server, or else at its last resource. */
  get ends(): readonly Subject[] {
    const lost = [...this.#lacking.keys()];
    const needed = new Set([...this.#lacking.values()].flat());
    const needsService = (resource: Resource): boolean =>
      lost.some((other) => isService(other) && this.#lacking.get(resource)?.includes(other));
    return lost
      .filter((resource) => (isService(resource) || !needed.has(resource)) && !needsService(resource))
      .flatMap((resource) => present(this.#lostSubject(resource)));
  }
}
