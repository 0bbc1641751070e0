/** What the rows of the Storage view are made of, and what they share. */

import type { Storage } from '../../../model/elements';
import type { LegendItem } from '../../layout/legend';
import type { OwnedDisk } from '../elements';
import type { Role } from '../roles';
import type { StorageColumns } from './columns';
import type { StorageInput } from './ownership';
import type { RowForm } from './row-form';

/** One disk, several that are merged, or a place that is not a disk. */
export interface StorageRow {
  readonly id: string;
  readonly disks: readonly OwnedDisk[];
  /** The keys of its locations. */
  readonly keys: readonly string[];
  readonly users: readonly Role[];
  /** undefined if the paths of the nodes do not matter, as for a disk of a guest cluster. */
  readonly storage: Storage | undefined;
}

/** Everything that the rows of one diagram share. */
export interface Matrix {
  readonly input: StorageInput;
  /** undefined if there are too many nodes. */
  readonly columns: StorageColumns | undefined;
  readonly form: RowForm;
  /** For the legend: the signs that have been drawn so far, by their words. */
  readonly signs: Map<string, LegendItem>;
}
