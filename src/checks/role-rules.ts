/** The rules about roles, networks and pools. */

import type { Rule } from './rule';

export const roleRules: readonly Rule[] = [];
