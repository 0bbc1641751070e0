import { testPlaces, type Row } from './places';

const design = `cluster C { quorum { witness = "account" } }
site East
site West
network LAN
node A { memory = 64GB  site = East }
node B { memory = 64GB  site = East }
node D { memory = 64GB  site = West }
group DB { owner = A  virtual_machine DB { memory = 4GB } }
group WEB { owner = B  virtual_machine WEB { memory = 4GB  possible_owners = [A, B] } }
application Shop { needs = WEB and DB }
`;

/** Each line has a title, the statements, and words of the message. */
function rows(code: string, table: string): readonly Row[] {
  return table
    .trim()
    .split('\n')
    .map((line) => {
      const [title = '', statements = '', says] = line.split('|').map((cell) => cell.trim());
      const text = `${design}scenario "${title}" { ${statements} }\n`;
      return { code, what: `${title}: ${statements}`, text, says: says === undefined ? [] : [says] };
    });
}

testPlaces([
  ...rows(
    'scenario/unreachable',
    `
S | at 0s fail node A; at 5m «start node A» | A is without power
S | at 0s fail site East; at 5m «move group DB to B»
S | at 0s fail node A; at 5m repair node A; at 9m move group DB to A
S | at 0s fail witness; at 5m restart node A
S | at 0s drain node A; at 5m «resume node B» | B is not paused
S | at 0s «heal partition» | There is no partition
S | at 0s partition [A] from [B, D]; at 5m heal partition`,
  ),
  ...rows(
    'scenario/contradiction',
    `
S | at 0s partition [A, B] from [D, «B»] | B is named twice
S | at 0s fail node A; expect DB online on «A» within 10m | without power after 'fail node A'
S | at 0s fail site East; expect DB owned by «B»
S | at 0s fail node A; expect DB online on A at 2s
S | at 0s fail node A; at 5m repair node A; expect DB online on A
S | at 0s fail node A; expect DB online on A within 1h; at 1m repair node A
S | at 0s fail node B; expect WEB online on «D» | not a possible owner
S | at 0s fail site East; «expect Shop serving within 1h» | while A and B are without power
S | at 0s fail site East; expect DB online
S | at 0s fail node A; «expect no outage of Shop» | DB starts on A
S | at 0s fail node A; «expect DB serving always»
S | at 0s drain node A; at 9m fail node A; expect no outage of DB
S | at 0s fail witness; expect no outage of DB
S | at 0s fail node A; «expect A up» | is not repaired
S | expect DB online on A; «expect DB online on B» | cannot both be met
S | expect cluster stopped; «expect cluster running»
S | expect DB online on A at 0s; expect DB online on B`,
  ),
  ...rows(
    'scenario/unexpected-action',
    `
B loses power | at 0s fail node «A» | The title names B, but the scenario acts on A
West is lost | at 0s fail site «East»
B takes over | at 0s fail node A; expect DB online on B
A fails, and B is left | at 0s fail node A
A loses power | at 0s «shutdown node A» | is a planned action
DB fails over | at 0s shutdown node A
S | at 10m fail node A; at «20s» fail node B | happens before the line above it
S | at 1m fail node A; at 1m «repair node A» | has the same time
S | at 0s drain node A; at 9m «restart node B» | A has been drained
S | at 0s drain node B; at 1m drain node A; at 9m restart node B
S | at 0s «drain node A»; at 9m drain node B; at 20m resume node B | never resumed
S | at 0s drain node A; at 9m drain node B
S | at 0s «partition [A] from [B]» | leaves out D`,
  ),
  ...rows(
    'scenario/weak-expectation',
    `
S | «expect DB serving within 10m» | Nothing happens
S | expect cluster running
S | «expect DB serving within 5m»; at 10m fail node A | before 'fail node A'
S | «expect DB serving within 9m»; at 10m fail node A; expect DB serving within 9m | Write it below
S | at 5m fail node A; «expect DB serving at 1m» | before 'fail node A'
S | at 0s fail node A; at 1h repair node A; «expect DB serving within 9m» | after A is repaired
S | at 0s fail node A; expect DB serving within 9m; at 1h repair node A
S | at 0s fail node A; «expect WEB serving»; expect A down | a role that starts on A
S | at 0s fail node A; expect no outage of WEB
Shop survives | at 0s fail node A; «expect cluster running» | The title names Shop
Shop survives | at 0s fail node A; expect DB serving
S | at 0s fail node A; expect DB serving within «10h» | far longer
S | at 0s fail node A; at 8h repair node A; expect outage of DB below 9h
S | at 0s fail node A; expect outage of Shop below «10s» | far shorter
S | at 0s fail node A; expect DB online within «1m» | resiliency period of DB, which is 4m
S | at 0s move group DB to B; expect outage of DB below 600ms`,
  ),
]);
