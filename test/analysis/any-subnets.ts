/** A subnet for each site, for the designs of any-design.ts that have the sites East and West and the network LAN. */
import fc from 'fast-check';

/** The choices for one design. A third of the designs keep LAN stretched across the sites. */
export const anySubnets = fc.option(
  fc.record({
    statesSites: fc.constantFrom(true, true, true, false),
    hasSecondAddress: fc.constantFrom(true, true, true, true, false),
    address: fc.constantFrom('network', 'number'),
    name: fc.constantFrom('', 'reconnect_time = 0s', 'reconnect_time = 5m', 'reconnect_time = 20m'),
    machine: fc.constantFrom('', 'reconnect_time = 5m', 'reconnect_time = 80m'),
    connectsMachines: fc.boolean(),
  }),
  { freq: 3 },
);

type SubnetChoices = typeof anySubnets extends fc.Arbitrary<infer T> ? T : never;

/** Leaves LAN to the site East, and gives West, with the nodes H2, H4 and H6, the network WestLAN. */
export function withSubnets(text: string, choices: SubnetChoices): string {
  if (!choices) return text;
  const site = (name: string): string => (choices.statesSites ? `site = ${name}` : '');
  let host = 10;
  const address = (name: string, network: string, prefix: string): string =>
    `ip_address ${name} { ${choices.address === 'network' ? `network = ${network}` : `address = "${prefix}.${host++}"`} }`;
  const accessPoint = (_: string, first: string, name: string): string =>
    [
      address(first, 'LAN', '10.0.0'),
      choices.hasSecondAddress ? address(`${first}West`, 'WestLAN', '10.2.0') : '',
      choices.hasSecondAddress ? `${name} or ${first}West` : name,
      choices.name,
    ].join('  ');
  const westAdapters = (text.match(/adapter [^}]*\bLAN[^}]*\}/g) ?? []).join('  ').replaceAll('LAN', 'WestLAN');
  return text
    .replace(
      /^network LAN \{(.*)\}/m,
      `network LAN {$1 subnet = "10.0.0.0/24"  ${site('East')} }\nnetwork WestLAN {$1 subnet = "10.2.0.0/24"  ${site('West')} }`,
    )
    .replace(/^(node H[246] .*)\}/gm, `$1${westAdapters} }`)
    .replace(/ip_address (\w+) \{ network = LAN \}\s+(network_name .*?depends_on = \1)/g, accessPoint)
    .replace(/virtual_machine V[1-3] \{ memory = \w+/g, `$&  ${choices.machine}`)
    .replace(
      /virtual_machine \w+ \{ memory = \w+\b(?!.*virtual_switches)/g,
      choices.connectsMachines ? '$&  virtual_switches = [External]' : '$&',
    );
}
