import { describe, expect, it } from 'vitest';
import { checkDesign } from '../../src/checks/check';
import { applyEdits } from '../../src/checks/fix';
import { mergedAntiAffinityFinding } from '../../src/checks/merged-findings';
import { clusterWith } from '../diagram/designs';
import { designOf } from '../support/design';

const code = 'application/alternatives-together';
const together = 'affinity_rule Near { kind = same_node  groups = [VM5, VM6] }';

describe('the merged finding about anti-affinity', () => {
  it.each([
    [3, ['VM1 or VM2'], 0, 1],
    [3, ['VM1 or VM2', 'VM3 or VM4'], 2, 0],
    [3, ['(VM1 or VM2) and (VM3 or VM4)'], 2, 0],
    [3, ['VM1 or VM2', 'VM1 or VM2'], 2, 0],
    [2, ['VM1 or VM2', 'VM2 or VM3'], 2, 0],
    [3, ['VM1 or VM2', 'VM3 or VM4', 'VM5 or VM6'], 2, 1],
  ])('with %i nodes and the needs %j has %i parts, and its fix leaves %i findings', (nodes, needs, parts, left) => {
    const applications = needs.map((need, index) => `application App${index} { needs = ${need} }`);
    const design = designOf([clusterWith({ nodes, machines: 6, volumes: 1 }), together, ...applications].join('\n'));
    const merged = mergedAntiAffinityFinding(design.cluster, checkDesign(design));
    const fixed = design.documents.map((document) => applyEdits(document, merged?.fixes[0]?.edits ?? [])).join('');
    const after = checkDesign(designOf(fixed)).filter(
      (finding) => finding.code === code || finding.severity === 'error',
    );
    expect([merged?.parts.length ?? 0, after.length]).toEqual([parts, left]);
  });
});
