/** The review of an import: what the files contain, what is missing, and whether the hosts are enough. */
import { largestNode } from '../../analysis/capacity/equal-nodes';
import { hostsNeeded } from '../../analysis/capacity/hosts-needed';
import { createLimitFinder } from '../../analysis/capacity/limit';
import { withoutMemory } from '../../analysis/tolerance/compare';
import { importBlocks, writeImport } from '../../interchange/import';
import type { NewHosts, Remark } from '../../interchange/import';
import { createDocument } from '../../language/document';
import { isVersion, versions } from '../../language/schema/version';
import { writeString } from '../../language/tokens';
import type { Cluster } from '../../model/cluster';
import { readDesign } from '../../model/design';
import { bytesPerMb } from '../../model/memory';
import { runToEnd } from '../../model/slices';
import { failedReview, pendingReview, survivedReview } from '../../presentation/capacity/review';
import type {
  HostChoice,
  ImportReview,
  ImportReviewParams,
  ImportReviewResult,
  Verdict,
} from '../../protocol/interchange';
import { decodeText, importChosen, inputFiles, refusalOf } from './files';

const gigabyte = 1024 ** 3;

/** The line of a comment about a subject, or of the block with its name. */
function lineAbout({ subject }: Remark, lines: readonly string[]): number | null {
  const comment = lines.findIndex((line) => line.trimStart().startsWith(`# ${subject}: `));
  const name = writeString(subject.split(/, | and /)[0] ?? '');
  const line =
    comment >= 0 ? comment : lines.findIndex((one) => /^\s*[a-z_]+ "/.test(one) && one.includes(` ${name} {`));
  return line < 0 ? null : line;
}

/** Remarks without advice on options of the command line: the page has fields for them. */
function remarksOf(report: readonly Remark[], text: string): ImportReview['remarks'] {
  const lines = text.split('\n');
  return report.flatMap((remark) => {
    const sentences = remark.text.split(/(?<=\.) (?=[A-Z])/).filter((sentence) => !sentence.includes(' --'));
    if (sentences.length === 0) return [];
    const line = remark.kind === 'missing' ? lineAbout(remark, lines) : null;
    return [{ kind: remark.kind, text: sentences.join(' '), line }];
  });
}

function newHosts({ count, memory, reserve, processors, first }: HostChoice): NewHosts {
  return {
    count,
    memory: memory > 0 ? memory * gigabyte : undefined,
    reserve: reserve === null ? undefined : reserve * gigabyte,
    processors: processors ?? undefined,
    first: first ?? undefined,
  };
}

/** Returns the verdict of `verify` on the loss of one host, and what `capacity` says if it is not survived. */
function reviewVerdict(cluster: Cluster): Verdict {
  const pending = pendingReview(cluster, withoutMemory(cluster));
  if (pending) return pending;
  const limit = runToEnd(createLimitFinder(1)(cluster));
  if (!limit) return survivedReview(cluster);
  const hostMb = (largestNode(cluster.nodes.all)?.values.memory ?? 0) / bytesPerMb;
  return failedReview(cluster, limit, runToEnd(hostsNeeded(cluster, hostMb, 1)));
}

/** Converts the files and says what was found, what is missing, and whether one host may fail. */
export function reviewImport({ files, choices }: ImportReviewParams): ImportReviewResult {
  try {
    const { name, version } = choices;
    const inputs = inputFiles(files);
    const hosts = choices.hosts ? newHosts(choices.hosts) : undefined;
    const planned = { name: name ?? undefined, version: version !== null && isVersion(version) ? version : undefined };
    const { imported, clusters, chosen } = importChosen(
      (one) => importBlocks(inputs, { decode: decodeText, cluster: one, hosts, planned }),
      choices.cluster,
    );
    const text = writeImport(imported);
    const { cluster } = readDesign([createDocument('', text)]);
    const counts: ImportReview['found'] = [
      { count: cluster.nodes.all.length, what: 'host' },
      { count: cluster.virtualMachines.all.length, what: 'virtual machine' },
      { count: cluster.disks.all.length, what: 'clustered disk' },
      { count: cluster.networks.all.length, what: 'network' },
    ].map(({ count, what }) => ({ count, what: count === 1 ? what : `${what}s` }));
    return {
      cluster: chosen ?? cluster.name,
      clusters,
      hostsInFiles: imported.hosts,
      name: cluster.name,
      version: cluster.version,
      versions,
      verdict: reviewVerdict(cluster),
      found: counts,
      remarks: remarksOf(imported.report, text),
      text,
    };
  } catch (error) {
    return refusalOf(error);
  }
}
