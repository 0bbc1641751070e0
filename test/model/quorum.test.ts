import { describe, expect, it } from 'vitest';
import { quorumSetup } from '../../src/model/quorum';
import { clusterOf } from '../support/design';

describe('a witness in quotes', () => {
  it.each([
    [String.raw`\\NAS\Quorum`, 'node_and_file_share_majority', String.raw`\\NAS\Quorum`],
    ['//NAS/Quorum', 'node_and_file_share_majority', String.raw`\\NAS\Quorum`],
    ['contoso1', 'node_and_cloud_majority', 'contoso1'],
    ['Cloud Witness', 'node_and_cloud_majority', 'Cloud Witness'],
    ['None', 'node_majority', undefined],
    ['', 'node_majority', undefined],
    [String.raw`Q:\Quorum`, 'node_majority', undefined],
    [String.raw`NAS\Quorum`, 'node_majority', undefined],
  ])('"%s" gives %s', (text, model, witness) => {
    expect(quorumSetup(clusterOf(`cluster C { quorum { witness = "${text}" } }`))).toMatchObject({ model, witness });
  });
});
