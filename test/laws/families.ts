/** The generators of the designs for the laws. Each family has a file in families/, so that they run side by side. */
import fc from 'fast-check';
import { possibleFaults } from '../../src/analysis/failures/faults';
import { faultKinds } from '../../src/model/kinds';
import { anyDesignWithDatabases } from '../analysis/any-databases';
import { anyDesign, anyDesignWithInfrastructure, anyPlainDesign } from '../analysis/any-design';
import { anyDesignWithGuesses } from '../analysis/any-guesses';
import { anyDesignWithMistakes } from '../analysis/any-mistakes';
import { anyRealisticDesign, anyRestores } from '../analysis/any-restores';
import { anyDesignWithRoles } from '../analysis/any-roles';
import { anyDesignWithTargets, anyDesignWithTightTargets } from '../analysis/any-targets';
import { clusterOf } from '../support/design';

/** A larger design has so many failures that one comparison takes ten seconds. */
const maxFaultsOfSmallDesign = 14;

function isSmall(text: string): boolean {
  return possibleFaults(clusterOf(text), faultKinds).length <= maxFaultsOfSmallDesign;
}

function withScenario(text: string): string {
  const { nodes, virtualMachines } = clusterOf(text);
  const expectations = virtualMachines.all.slice(0, 1).map(({ name }) => `expect outage of ${name} below 10m`);
  return `${text}\nscenario "Power loss" {\n  at 0s fail node ${nodes.all[0]?.name ?? ''}\n  expect cluster running\n  ${expectations.join('')}\n}\n`;
}

export const families = {
  plain: anyPlainDesign,
  infrastructure: anyDesignWithInfrastructure,
  /** For the laws of one run, which are quick enough for hundreds of designs. */
  scenarios: fc.oneof(anyDesign, anyDesignWithInfrastructure),
  targets: anyDesignWithTargets,
  tight: anyDesignWithTightTargets,
  small: fc
    .oneof(anyDesign.filter(isSmall), anyDesignWithTargets.filter(isSmall), anyDesignWithTightTargets)
    .map(withScenario),
  mistakes: anyDesignWithMistakes,
  databases: anyDesignWithDatabases,
  guesses: anyDesignWithGuesses,
  restores: fc.oneof(
    anyRestores.map(({ text }) => text),
    anyRealisticDesign,
  ),
  roles: anyDesignWithRoles,
} as const satisfies Readonly<Record<string, fc.Arbitrary<string>>>;

export type Family = keyof typeof families;
