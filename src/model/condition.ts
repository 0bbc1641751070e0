/** What is true of a real cluster, and cannot be written in a design. */

export interface FailedElement {
  readonly kind: 'witness' | 'disk' | 'network' | 'storage' | 'adapter';
  readonly name: string;
  /** The node of an adapter, or the only one that has lost a network or storage. */
  readonly node?: string | undefined;
}

export interface Condition {
  /** These fail before each trial. */
  readonly failed: readonly FailedElement[];
  /** How many copies a volume of a pool lacks on nodes that are not known, by the key of its disk. */
  readonly lackingCopies: ReadonlyMap<string, number>;
  /** The keys of the only nodes that may own a disk and have a path to it, by its key. */
  readonly volumeOwners: ReadonlyMap<string, readonly string[]>;
  /** The names of the services that only the design protects. They have to survive all the same. */
  readonly requiredServices: ReadonlySet<string>;
}
