/** Random designs in which a guess can decide an answer. */
import fc from 'fast-check';
import { fullNodes, guessingDesign, poolInRacks, twoLocations, type GuessingOptions } from '../support/questions';

const seconds = (min: number, max: number) => fc.noBias(fc.integer({ min, max })).map((value) => `${value}s`);

/** Each leaves little to spare for one guess. */
const anyShortage = fc.oneof<fc.Arbitrary<GuessingOptions>[]>(
  fc.record({ nodeGb: fc.integer({ min: 42, max: 45 }) }),
  fc.record({ webGb: fc.integer({ min: 35, max: 80 }), maximumGb: fc.integer({ min: 90, max: 200 }) }),
  fc.record({ webRto: seconds(330, 500) }),
  fc.record({ appRto: seconds(420, 620) }),
  fc.record({ sqlRto: seconds(50, 140) }),
  fc.record({ nameRto: seconds(30, 1500) }),
  fc.constantFrom(
    { witness: '//Files/Witness', disasterRto: '30m' },
    { listsDomain: false },
    { reconnect: '' },
    { web: 'generation = 2  guest_os = "Windows 11"' },
  ),
);

const anyTightDesign = fc
  .array(anyShortage, { minLength: 1, maxLength: 2 })
  .map((shortages) => guessingDesign(shortages.reduce((all, next) => ({ ...all, ...next }))));

const anyPoolInRacks = fc
  .tuple(
    fc.constantFrom('AB', 'AABB', 'AAABBB', 'ABC', 'AAABBBCCC'),
    fc.constantFrom('', 'resiliency = two_way_mirror'),
  )
  .map(([racks, volume]) => poolInRacks(racks, '', volume));

const anyUnplacedEquipment = fc.constantFrom('site', 'rack').chain((kind) => {
  const place = fc.constantFrom('', `${kind} = East`, `${kind} = West`);
  return fc
    .tuple(fc.constantFrom('', 'mirrored = true  arbiter = Judge'), place, place)
    .map(([storage, first, second]) =>
      twoLocations(
        kind,
        `${kind} Third\nserver Judge { ${kind} = Third }\nstorage SAN { ${storage} }\nserver DC1 { ${first} }\nserver DC2 { ${second} }`,
      ),
    );
});

/** The arbiter only matters if a site has to be survived, and the takeover if the RTO is short. */
const anyMirror = fc
  .tuple(fc.constantFrom('', 'arbiter = Gate'), fc.constantFrom('node', 'node, site'), fc.constantFrom('1m', '1h'))
  .map(([arbiter, kinds, rto]) =>
    twoLocations(
      'site',
      `site Gate
server DC1 { site = East }
server DC2 { site = West }
storage SAN { mirrored = [East, West]  ${arbiter} }
tier Files { rto = ${rto}  disaster_rto = 1d }
disk Data { storage = SAN  volume "F:" }
group FILES { owner = W  tier = Files  physical_disk Data  generic_service Sync { depends_on = Data } }`,
    ).replace('node, site', kinds),
  );

const anyMachineWithoutHost = fc
  .constantFrom(8, 24, 48, 64)
  .map((gb) => `${fullNodes([[48], [24], [64]])}virtual_machine Loose { memory = ${gb}GB }\n`);

export const anySizes = fc.array(fc.tuple(fc.constantFrom(32, 40, 48), fc.constantFrom(8, 16, 24)), {
  minLength: 3,
  maxLength: 4,
});

const anyFullNodes = fc
  .tuple(anySizes, fc.constantFrom(['2022', ''], ['2022', 'priority = high'], ['2008R2', '']))
  .map(([sizes, [version, role]]) => fullNodes(sizes, version, role));

export const anyDesignWithGuesses = fc.oneof(
  { weight: 5, arbitrary: anyTightDesign },
  anyPoolInRacks,
  anyUnplacedEquipment,
  anyMirror,
  anyFullNodes,
  anyMachineWithoutHost,
);
