import { expect, it } from 'vitest';
import { simulateSingleFaults } from '../../../src/presentation/overview';
import { DesignVerdicts } from '../../../src/server/features/side-bar/verdicts';
import { runToEnd } from '../../../src/util/slices';
import { designOf } from '../../support/design';

const sound = `cluster C { version = "2022"  quorum { witness = "cloud" } }
node A { memory = 64GB }
node B { memory = 64GB }
group V { virtual_machine V { memory = 8GB } }
`;
const doubted = `${sound}virtual_machine Y { memory = 1GB }\napplication Mail { needs = Y }`;

function startVerdicts(text: string, earlier?: DesignVerdicts): DesignVerdicts {
  const design = designOf(text);
  const sources = {
    failures: () => Promise.resolve(runToEnd(simulateSingleFaults(design)).sideBar),
    onChange: () => undefined,
    onError: () => undefined,
  };
  return new DesignVerdicts(design.cluster, sources, earlier);
}

it('keeps the row of a doubt in its place until the verdicts after an edit are known', async () => {
  const keysOf = ({ failures }: DesignVerdicts): readonly string[] => failures.map(({ key }) => key);
  const before = startVerdicts(doubted);
  await expect.poll(() => keysOf(before)).toEqual(['doubt', 'tolerance', 'singlePoints']);
  const after = startVerdicts(sound, before);
  expect(after.failures).toMatchObject(keysOf(before).map((key) => ({ key, tone: 'off' })));
  await expect.poll(() => keysOf(after)).toEqual(['tolerance', 'singlePoints']);
  for (const verdicts of [before, after]) verdicts.cancel();
});
