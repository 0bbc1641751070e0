import { blocksSimulation } from '../checks/codes';
import type { Analysis } from './workspace';

/** Why a design cannot be simulated as a whole; undefined if it can. */
export function problemOf({ design, findings }: Analysis): string | undefined {
  const unclear = findings.find(({ code }) => blocksSimulation(code));
  if (unclear) return `The design has errors. Fix them first: ${unclear.message}`;
  return design.cluster.settings
    ? undefined
    : 'This file is only a part of a design. Open the file with the cluster block.';
}
