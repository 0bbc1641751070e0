/** Keeps zod from testing for `eval`. That reads `navigator`, which VS Code logs as an error. Import it before any schema. */

import { config } from 'zod/mini';

config({ jitless: true });
