import { expect, it } from 'vitest';
import { scenarioStatements } from '../../src/analysis/result/scenario';
import { failedExpectations } from '../../src/analysis/rules/scenario/failed-expectation';
import { runToEnd } from '../../src/util/slices';
import { runOf } from '../simulation/support';
import { clusterOf, designOf } from '../support/design';

const text = 'cluster C { version = "2022" }\nnode A { memory = 8GB }\ngroup G { generic_service S }\n';

it('only reports errors in a scenario from a failed run once its comments are removed', () => {
  const cluster = clusterOf(text);
  const written = scenarioStatements(cluster, runOf(cluster, ['0s fail node A'])).join('\n');
  const severitiesOf = (body: string) =>
    runToEnd(failedExpectations(designOf(`${text}scenario X {\n${body}\n}`))).map(({ severity }) => severity);
  expect(severitiesOf(written)).toEqual(['hint', 'hint']);
  expect(severitiesOf(written.replaceAll(/#.*/g, ''))).toEqual(['error', 'error']);
});
