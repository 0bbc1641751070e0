import { runResult } from '../../src/analysis/result/result';
import type { Cluster } from '../../src/model/cluster';
import { describeOutageReason } from '../../src/presentation/result/reasons';
import { inputOfScenario } from '../../src/run/input';
import type { Run } from '../../src/run/trace';
import { simulate } from '../../src/simulation/simulate';
import { clusterOf } from './design';

/** An availability group whose main site has all votes but that of the witness. */
export const salesDesign = `cluster SQL { version = "2022"  quorum { witness = "cloudaccount" } }
site London
site Leeds
node DB1 { memory = 64GB  site = London }
node DB2 { memory = 64GB  site = London }
node DR { memory = 64GB  site = Leeds  node_weight = 0 }
group Sales { owner = DB1  availability_group AG { replica DB1  replica DB2  replica DR { mode = asynchronous } } }`;

/** Simulates a design with one scenario. Its statements are separated by semicolons. */
export function runOf(design: string, statements: string, name = 'S'): readonly [Cluster, Run] {
  const cluster = clusterOf(`${design}\nscenario "${name}" {\n${statements.replaceAll(';', '\n')}\n}`);
  const [scenario] = cluster.scenarios.all;
  if (!scenario) throw new Error('The design of the test has no scenario.');
  return [cluster, simulate(cluster, inputOfScenario(scenario))];
}

/** Returns the reason of each outage of a run in words, by the name of what was down. */
export function reasonsIn(cluster: Cluster, run: Run): Readonly<Record<string, string>> {
  const { affected, reasonOf } = runResult(cluster, run);
  return Object.fromEntries(affected.map((one) => [one.subject.name, describeOutageReason(run, one, reasonOf(one))]));
}
