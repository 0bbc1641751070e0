import { allGroupsIn } from '../names/elements';
import { resolvedFiles } from '../storage/files';
import type { ClusteredFile } from '../storage/files';
import { ofEach } from '../../model/each';
import type { FactTable } from './said';

/** The files of clustered virtual machines. */
export interface FileFacts {
  /** By resource key: its files and the volumes that contain them. Used by `filesOf`. */
  readonly files: ClusteredFile;
}

/** Computed first, because many facts and rules need the same files, and resolving paths is slow. */
export const fileFacts: FactTable<FileFacts> = {
  files: {
    about: ['vhd', 'virtual_machine_configuration'],
    collect: (bound, { cluster }) =>
      ofEach(allGroupsIn(bound), (group) =>
        ofEach(group.resources, (resource) =>
          resolvedFiles(cluster, group, resource).map((file) => [resource.key, file] as const),
        ),
      ),
  },
};
