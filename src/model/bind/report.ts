/** Collects the errors and references that are found while a declaration is converted. */

import type { Declaration, Finding, Fix, Related } from '../../language/declaration';
import type { Referring, RefKind } from '../../language/schema/types';
import type { Span } from '../../language/span';
import type { Ref } from '../values';

/** Collects the errors in one declaration. */
export interface Reporter {
  readonly declaration: Declaration;
  readonly findings: readonly Finding[];
  report(code: string, message: string, span: Span, fixes?: readonly Fix[], related?: readonly Related[]): void;
  /** Creates a fix that replaces `span` by `newText`. */
  replacement(title: string, span: Span, newText: string, preferred?: boolean): Fix;
}

/** Creates a reporter for a declaration. All its findings are errors. */
export function createReporter(declaration: Declaration): Reporter {
  const findings: Finding[] = [];
  return {
    declaration,
    findings,
    report: (code, message, span, fixes = [], related = []) => {
      findings.push({ code, severity: 'error', message, place: { declaration, span }, related, fixes });
    },
    replacement: (title, span, newText, preferred = true) => ({
      title,
      preferred,
      edits: [{ place: { declaration, span }, newText }],
    }),
  };
}

/** Creates a reporter that ignores everything, for text that is also checked elsewhere. */
export function silentReporter(declaration: Declaration): Reporter {
  return { ...createReporter(declaration), report: () => undefined };
}

/** A reference in an attribute. */
export interface ReferenceUse {
  /** The namespaces in which the name is looked up. */
  readonly namespaces: readonly RefKind[];
  readonly ref: Ref;
  /** The attribute that contains the reference. */
  readonly attribute: string;
}

/** Most references belong to a single namespace. These lists are shared between them. */
export const singleNamespaces: { readonly [K in RefKind]: readonly [K] } = {
  node: ['node'],
  network: ['network'],
  storage: ['storage'],
  disk: ['disk'],
  site: ['site'],
  rack: ['rack'],
  switch: ['switch'],
  server: ['server'],
  group: ['group'],
  resource: ['resource'],
  virtual_machine: ['virtual_machine'],
  workload: ['workload'],
  guest_cluster: ['guest_cluster'],
  nlb_cluster: ['nlb_cluster'],
  application: ['application'],
  tier: ['tier'],
  replication: ['replication'],
  backup: ['backup'],
};

/** Returns the namespaces of the names in an attribute, in the order in which they are looked up. */
export function namespacesOfAttribute({ to, orTo }: Referring): readonly RefKind[] {
  return orTo ? [to, ...orTo] : singleNamespaces[to];
}
