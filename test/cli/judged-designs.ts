/** One small design, changed so that it gets each kind of verdict. */

const green = `cluster C { version = "2022"  quorum { witness = "account" } }
network LAN
network Heartbeat { role = cluster }
node A { memory = 64GB  mtbf = 730d }
node B { memory = 64GB  mtbf = 730d }
tier Gold { rto = 1h }
group DB { owner = A  tier = Gold  generic_service DB { online_time = 5s } }
scenario S { at 0s fail node A; expect DB online }
`;

export const judgedDesigns = {
  green,
  /** Its doubt does not block. */
  ignoring: `${green}defaults { boot_time = 8m }`,
  /** Its doubt blocks, although every simulation succeeds. */
  doubted: `${green}group X { virtual_machine X { memory = 1GB  state = off  vhd "C:/ClusterStorage/None/x.vhdx" } }`,
  red: green.replace('online_time = 5s', '$&  possible_owners = [A]'),
  unreadable: green.replace('memory', 'memry'),
  withoutTier: green.replace('tier = Gold', ''),
};

export type DesignName = keyof typeof judgedDesigns;

export interface VerdictJson {
  readonly mark: string;
  readonly passes: boolean;
  readonly headline: string;
  readonly doubts: readonly { readonly code: string; readonly text: string }[];
}

/** Returns the key `verdict` of the JSON that a command has printed. */
export function verdictIn(stdout: string): VerdictJson {
  return (JSON.parse(stdout) as { verdict: VerdictJson }).verdict;
}
