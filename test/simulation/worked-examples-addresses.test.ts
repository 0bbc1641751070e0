import { describe, expect, it } from 'vitest';
import { designDoubts } from '../../src/analysis/verdict/doubts';
import { checkDesign } from '../../src/checks/check';
import type { Design } from '../../src/model/design';
import { isConnected } from '../../src/model/networks';
import { endState } from '../../src/run/state';
import { designOf, editedDesign } from '../support/design';
import { checkExample } from './membership-support';
import { runOf } from './support';

const start = 'cluster C { version = "2022"  quorum { witness = "account" } }';

describe('an address that a finding rejects', () => {
  const stateOfAddress = ({ cluster }: Design) => endState(runOf(cluster, [])).get('resource', 'IP', 'state');
  const doubtsOf = ({ cluster }: Design) => designDoubts(cluster).map(({ code }) => code);

  it.each([
    ['"10.0.1.51"', 'network/address-outside-subnet'],
    ['"10.0.1.50"', 'network/address-outside-subnet'],
    ['"10.0.1.51"  network = LAN', 'network/address-outside-subnet'],
    ['"10.0.0.255"', 'network/address-unusable'],
    ['"10.9.0.51"', 'network/role-mismatch'],
  ])('fails until it is fixed: %s', (address, code) => {
    const design = designOf(`${start}
      network LAN { subnet = "10.0.0.0/24" }
      network Beat { subnet = "10.9.0.0/24"  role = cluster }
      node A { memory = 8GB }
      node B { memory = 8GB }
      group Other { ip_address Used { address = "10.0.0.50" } }
      group G { ip_address IP { address = ${address} }  network_name N { depends_on = IP } }`);
    expect(stateOfAddress(design)).toBe('failed');
    expect(doubtsOf(design)).not.toContain('may_not_start');
    const fixed = editedDesign(
      design,
      checkDesign(design).find((finding) => finding.code === code)?.fixes[0]?.edits ?? [],
    );
    expect(stateOfAddress(fixed)).toBe('online');
    expect(doubtsOf(fixed)).toEqual([]);
  });
});

describe('a network of one site', () => {
  const sites = (nodeB: string): string => `${start}
    site East
    site West
    switch S
    rack R { site = West }
    network E { subnet = "10.1.0.0/24"  site = East }
    network W { subnet = "10.2.0.0/24"  site = West }
    node A { memory = 8GB  site = East }
    node B { memory = 8GB  ${nodeB} }\n`;

  it.each([
    ['site = West', 'W', []],
    ['rack = R', 'W', []],
    ['site = West  networks = [E, W]', 'W', ['network/other-site']],
    ['site = West  adapter NIC { switch = S  networks = [E, W] }', 'W', ['network/other-site']],
    ['networks = [W]', '', ['network/other-site']],
    ['', '', ['network/no-cluster-network']],
    ['site = Wset  networks = [W]', 'W', ['language/unresolved-reference']],
  ])('connects a node with “%s” to “%s”', (nodeB, networks, errors) => {
    const design = designOf(sites(nodeB));
    const node = design.cluster.nodes.get('b');
    const connected = design.cluster.networks.all.filter((network) => node && isConnected(node, network));
    expect(connected.map(({ name }) => name).join()).toBe(networks);
    expect(
      checkDesign(design)
        .filter(({ severity }) => severity === 'error')
        .map(({ code }) => code),
    ).toEqual(errors);
  });

  it.each([
    ['10.2.0.20', 'expect G online on B'],
    ['10.1.0.21', 'expect N offline'],
    ['10.3.0.20', 'expect N offline'],
  ])('with the second address %s: %s', (address, expectation) => {
    const design = `${sites('site = West')}group G { owner = A
      ip_address IP1 { address = "10.1.0.20" }
      ip_address IP2 { address = "${address}" }
      network_name N { depends_on = IP1 or IP2 } }`;
    checkExample({
      id: '',
      says: '',
      design,
      lines: ['expect G online on A at 30s', 'at 1m fail site East', expectation],
    });
  });
});
