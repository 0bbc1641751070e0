/** The update that Hyper-V needs on Windows Server 2008. */

import type { Version } from '../../../language/schema/version';

/** The update that replaces the beta version of Hyper-V in Windows Server 2008 by the final one. */
export const releaseUpdate: { readonly version: Version; readonly name: string } = {
  version: '2008',
  name: 'KB950050',
};
