import { describe, expect, it } from 'vitest';
import { isInSubnet, networkOfAddress } from '../../src/model/networks';
import { networksOfMachine } from '../../src/model/virtual-switches';
import { clusterOf } from '../support/design';

describe('subnets', () => {
  it.each([
    ['10.0.0.255', '10.0.0.0/24', true],
    ['10.0.1.0', '10.0.0.0/24', false],
    ['10.0.1.0', '10.0.0.0/23', true],
    ['10.0.0.130', '10.0.0.128/25', true],
    ['10.0.0.127', '10.0.0.128/25', false],
    ['192.168.1.1', '0.0.0.0/0', true],
    ['10.0.0.5', '10.0.0.5/32', true],
    ['fd00::1', 'fd00:0:0:0::/64', true],
    ['fd00:0:0:1::1', 'fd00::/64', false],
    ['fd00:0:0:1::1', 'fd00::/63', true],
    ['fd00:0:0:0:0:0:0:1', '::/0', true],
    ['10.0.0.1', 'fd00::/8', false],
    ['10.0.0.256', '10.0.0.0/24', undefined],
    ['10.0.0', '10.0.0.0/24', undefined],
    ['10.0.0.1', '10.0.0.0', undefined],
    ['10.0.0.1', '10.0.0.0/33', undefined],
    ['fd00:::1', 'fd00::/8', undefined],
    ['1:2:3:4:5:6:7:8:9', 'fd00::/8', undefined],
    ['1::2::3', 'fd00::/8', undefined],
    ['dhcp', '10.0.0.0/24', undefined],
  ])('%s in %s: %s', (address, subnet, expected) => {
    expect(isInSubnet(address, subnet)).toBe(expected);
  });
});

const design = `cluster C { }
  network LAN { subnet = "10.0.0.0/24"  virtual_switches = ["External"] }
  network DMZ { subnet = "10.0.9.0/24"  virtual_switches = ["Perimeter", "EXTERNAL"] }
  network Ring { role = cluster }
  node A { memory = 8GB }`;

describe('the network of an IP address', () => {
  it.each([
    ['address = "10.0.9.7"', 'DMZ'],
    ['address = "10.0.9.7"  network = LAN', 'LAN'],
    ['address = "10.7.0.1"', undefined],
    ['', undefined],
  ])('with %s is %s', (text, expected) => {
    const cluster = clusterOf(`${design}\ngroup G { ip_address I { ${text} } }`);
    const [resource] = cluster.resources.all;
    expect(resource && networkOfAddress(cluster, resource)?.name).toBe(expected);
  });
});

describe('the networks of a virtual machine', () => {
  it.each([
    ['virtual_switches = ["perimeter"]', ['DMZ']],
    ['virtual_switches = ["External"]', ['LAN', 'DMZ']],
    ['virtual_switches = ["Private"]', []],
    ['', []],
  ])('with %s are %j', (text, expected) => {
    const cluster = clusterOf(`${design}\ngroup V { virtual_machine V { memory = 1GB  ${text} } }`);
    const [machine] = cluster.virtualMachines.all;
    expect(machine && networksOfMachine(cluster, machine).map(({ name }) => name)).toEqual(expected);
  });
});
