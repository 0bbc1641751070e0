/** The style sheet of an HTML report. */

const lightColors =
  '--text: #3b3b3b; --muted: #616161; --page: #fff; --desk: #f8f8f8; --line: #e0e0e0; --rule: #ececec; --good: #388a34; --warning: #bf8803; --bad: #cd3131; --accent: #005fb8;';
const darkColors =
  '--text: #ccc; --muted: #9d9d9d; --page: #1f1f1f; --desk: #181818; --line: #3a3a3a; --rule: #2e2e2e; --good: #89d185; --warning: #cca700; --bad: #f14c4c; --accent: #4daafc;';

/** Light or dark as the reader's system or editor, always light on paper. */
export const reportStyle = `
:root { color-scheme: light dark; ${lightColors} }
@media (prefers-color-scheme: dark) {
  :root { ${darkColors} }
}
* { box-sizing: border-box; }
body.vscode-light, body.vscode-high-contrast-light { ${lightColors} }
body.vscode-dark, body.vscode-high-contrast:not(.vscode-high-contrast-light) { ${darkColors} }
body { margin: 0; padding: 0; background: var(--desk); color: var(--text); font: 13px/20px "Segoe UI", "Open Sans", system-ui, sans-serif; font-variant-numeric: tabular-nums; }
.layout { display: grid; grid-template-columns: 200px minmax(0, 880px); gap: 32px; justify-content: center; padding: 32px 24px; }
nav { position: sticky; top: 32px; align-self: start; font-size: 12px; }
nav a { display: block; padding: 4px 8px; border-radius: 4px; color: inherit; text-decoration: none; }
nav a:hover, nav a:focus-visible { color: var(--accent); text-decoration: underline; }
main { overflow-wrap: break-word; min-width: 0; padding: 48px; border: 1px solid var(--line); border-radius: 4px; background: var(--page); }
header { display: flex; justify-content: space-between; gap: 24px; padding-bottom: 12px; border-bottom: 1px solid var(--line); color: var(--muted); font-size: 12px; }
header b { color: var(--text); font-size: 16px; }
h1 { margin: 24px 0 8px; padding-left: 14px; border-left: 4px solid var(--good); font-size: 24px; line-height: 30px; font-weight: 600; overflow-wrap: break-word; }
h1.amber { border-color: var(--warning); }
h1.red { border-color: var(--bad); }
h2, h3, h4, h5 { font-weight: 600; break-after: avoid; }
h2 { margin: 36px 0 8px; padding-bottom: 4px; border-bottom: 2px solid var(--muted); font-size: 19px; line-height: 26px; }
h3 { margin: 22px 0 6px; font-size: 15px; }
h4 { margin: 18px 0 6px; padding-top: 10px; border-top: 1px solid var(--line); font-size: 13px; }
h5 { margin: 16px 0 4px; font-size: 13px; color: var(--muted); }
p { margin: 0 0 12px; }
ol { margin: 0 0 12px; padding-left: 24px; overflow-wrap: anywhere; }
ol > li { margin-bottom: 12px; break-inside: avoid; }
ol p { margin: 0 0 4px; font-size: 12px; line-height: 18px; }
ol .risk { padding-left: 8px; border-left: 3px solid var(--warning); font-weight: 600; }
pre { margin: 0 0 4px; padding: 6px 10px; border: 1px solid var(--line); border-radius: 4px; background: var(--desk); font: 12px/18px Consolas, ui-monospace, monospace; white-space: pre-wrap; }
.lead, footer { color: var(--muted); font-size: 12px; line-height: 18px; }
.cover h3 { margin: 14px 0 2px; font-size: 14px; }
.cover .lead { margin: 0; color: inherit; }
.cover .scroll { margin: 4px 0 0; }
.cover :is(th, td) { padding-block: 3px; }
.cover section section { display: grid; grid-template-columns: 110px minmax(0, 1fr); padding: 3px 0; border-bottom: 1px solid var(--rule); }
.cover h4 { margin: 0; padding: 0; border: 0; font-size: 12px; line-height: 18px; }
.cover section ul { margin: 0; padding: 0; list-style: none; }
.cover li + li { margin-top: 3px; }
.after { margin: 6px 0 0; color: var(--muted); font-size: 11px; line-height: 16px; }
.origin { margin-top: 16px; }
.facts { display: flex; flex-wrap: wrap; gap: 0 32px; margin-top: 8px; font-size: 12px; overflow-wrap: anywhere; }
.facts p { margin: 0; }
.facts span { margin-right: 6px; color: var(--muted); }
.facts ~ h1 { margin-top: 14px; font-size: 21px; line-height: 26px; }
.image { overflow-x: auto; margin: 12px 0; padding: 8px; border-radius: 8px; background: #fff; }
.image > svg { display: block; min-width: 640px; max-width: 100%; height: auto; margin: auto; }
summary { margin-bottom: 12px; font-size: 12px; font-weight: 600; cursor: pointer; }
.scroll { overflow-x: auto; margin-bottom: 20px; }
table { width: 100%; border-collapse: collapse; font-size: 12px; line-height: 18px; }
th { color: var(--muted); font-size: 11px; font-weight: 600; text-align: left; vertical-align: bottom; }
th, td { padding: 6px 12px 6px 0; border-bottom: 1px solid var(--rule); }
td { vertical-align: top; overflow-wrap: break-word; }
td:first-child { min-width: 110px; font-weight: 600; }
td small { display: block; color: var(--muted); font-size: 11px; line-height: 15px; font-weight: 400; white-space: normal; overflow-wrap: break-word; }
.times td + td, .times td + td small { white-space: nowrap; }
td.green { color: var(--good); font-weight: 600; }
td.amber { color: var(--warning); font-weight: 600; }
td.red { color: var(--bad); font-weight: 600; }
td small.long { overflow-wrap: anywhere; }
td.short { white-space: nowrap; }
td.long { min-width: 120px; overflow-wrap: anywhere; }
tr:has(+ .note) td { padding-bottom: 0; border: 0; }
tr.note td { padding-top: 0; color: var(--muted); font-weight: 400; overflow-wrap: anywhere; }
.dense { font-size: 11px; line-height: 16px; }
.dense th, .dense td { padding: 3px 6px 3px 0; }
.form { table-layout: fixed; }
.form th:nth-child(n + 3) { width: 14%; }
.form td { height: 44px; font-weight: 400; }
.form tr > :nth-child(n + 3) { padding-left: 6px; border-left: 1px solid var(--line); }
.number { text-align: right; }
.number + :not(.number) { padding-left: 12px; }
.sum { font-weight: 600; }
tr:not(.sum):has(+ .sum) td { border-color: var(--muted); }
ul { margin: 0 0 12px; padding-left: 18px; font-size: 12px; line-height: 18px; }
.scroll + ul { margin-top: -8px; color: var(--muted); }
@media screen and (max-width: 1000px) {
  .layout { grid-template-columns: minmax(0, 880px); padding: 0; }
  nav { display: none; }
  main { padding: 24px; border: 0; }
}
@media screen and (max-width: 760px) {
  header { flex-direction: column; gap: 0; }
}
@page { size: A4; margin: 14mm; @bottom-right { content: counter(page) " / " counter(pages); color: #616161; font: 10px system-ui, sans-serif; } }
@media print {
  :root { color-scheme: light; --text: #3b3b3b; --muted: #616161; --page: #fff; --desk: #f8f8f8; --line: #e0e0e0; --rule: #ececec; --good: #388a34; --warning: #bf8803; --bad: #cd3131; --accent: #005fb8; }
  body { background: none; }
  .layout { display: block; padding: 0; }
  nav { display: none; }
  main { padding: 0; border: 0; }
  .origin { margin-top: auto; padding-top: 6px; }
  main > section { margin-bottom: 20px; }
  h2 { margin-top: 0; }
  table, ul { font-size: 11px; line-height: 15px; }
  th, td { padding-block: 3px; }
  th, td small { font-size: 10px; line-height: 14px; }
  .dense th, .dense td { padding-block: 1px; }
  .form td { height: 34px; }
  .scroll { margin-bottom: 12px; }
  h3 { margin-top: 14px; }
  .cover { display: flex; flex-direction: column; min-height: 268mm; }
  .cover > p { margin-bottom: 0; }
  .cover > p:not(.origin) { font-size: 12px; line-height: 17px; }
  .cover > .image { display: contents; }
  .cover > .image > svg { flex: 1 0 0; width: 100%; min-height: min(70mm, 0.8 * var(--height)); max-height: calc(0.8 * var(--height)); margin: 10px 0 0; contain: size; }
  .cover h3 { margin-top: 10px; }
  .cover :is(h4, .lead) { font-size: 11px; line-height: 15px; }
  .cover section .after { margin-top: 3px; font-size: 10px; line-height: 14px; }
  .cover :is(th, td) { padding-block: 1px; }
  .cover :is(table, ul) { break-inside: auto; }
  :is(h2, h3, h4, h5) + .lead:not(:last-child), tr:nth-child(-n + 2):not(:last-child) { break-after: avoid; }
  tr:nth-last-child(-n + 2), .note, .sum, footer, .scroll + ul, ol + .lead { break-before: avoid; }
  .image { margin: 4px 0; padding: 0; }
  .scroll, .image { overflow: visible; }
  .image > svg { min-width: 0; }
  thead { display: table-header-group; }
  table:not(:has(tr:nth-child(11))), tr, p, ul, li { break-inside: avoid; }
  * { print-color-adjust: exact; }
}
`;

/** Without color, red is the only dark cell, and amber the only one with a frame. */
export const gridStyle = `
.grid { margin: 6px 0; break-inside: avoid; }
.grid .scroll { margin: 0; }
.grid table { width: auto; }
.grid :is(th, td) { padding: 1px; border: 0; font-size: 11px; line-height: 14px; vertical-align: middle; }
.grid .first { padding-left: 4px; }
.grid thead :is(th, td) { padding-bottom: 3px; color: inherit; vertical-align: bottom; }
.grid thead span { display: block; margin: auto; font-size: 10px; font-weight: 400; white-space: nowrap; writing-mode: vertical-rl; transform: rotate(180deg); }
.grid tbody th { max-width: 260px; padding-right: 6px; color: inherit; font-weight: 400; overflow-wrap: anywhere; }
.grid tbody .member { padding-left: 12px; }
.grid small { color: var(--muted); font-size: 9px; }
.grid [data-tone] { display: block; min-width: 28px; border: 1px solid transparent; border-radius: 2px; font-size: 9px; line-height: 13px; text-align: center; white-space: nowrap; }
.grid [data-tone="none"] { color: var(--muted); }
.grid [data-tone="green"] { background: color-mix(in srgb, var(--good) 16%, var(--page)); }
.grid [data-tone="amber"] { border-color: color-mix(in srgb, var(--warning) 50%, var(--text)); background: color-mix(in srgb, #f2b01e 28%, var(--page)); }
.grid [data-tone="red"] { border-color: #a31515; background: #a31515; color: #fff; font-weight: 600; }
.grid p { display: flex; flex-wrap: wrap; gap: 4px 8px; margin: 6px 0 0; }
.grid p [data-tone] { padding: 0 6px; font-size: 10px; }
`;

export const checklistStyle = `
.checklist { margin-bottom: 12px; table-layout: fixed; }
.checklist .box { width: 22px; }
.checklist .time { width: 46px; }
.checklist .commands { width: 46%; }
.checklist td { min-width: 0; padding-block: 4px; font-weight: 400; overflow-wrap: anywhere; }
.checklist td:nth-child(-n + 2) { padding-right: 0; }
.checklist input { margin: 2px 0 0; }
.checklist :is(.step, .work) td:nth-child(3) { font-weight: 600; }
.checklist .turn td { padding: 6px 8px; border-block: 2px solid var(--muted); background: var(--desk); font-weight: 600; }
.checklist code { display: block; padding-left: 12px; font: 11px/16px Consolas, ui-monospace, monospace; text-indent: -12px; }
.checklist code span { display: inline-block; text-indent: 0; }
@media print {
  h1 { margin-top: 12px; font-size: 17px; line-height: 22px; }
  h2 { margin-bottom: 4px; font-size: 14px; line-height: 20px; }
  main > p { margin-bottom: 6px; font-size: 11px; line-height: 15px; }
  main > section { margin-bottom: 10px; }
  .lead { margin-bottom: 4px; font-size: 11px; line-height: 15px; }
  .checklist { margin-bottom: 0; }
  .checklist td { padding-block: 2px; }
  .checklist code { font-size: 9px; line-height: 13px; }
  .checklist .turn { break-after: avoid; }
}
`;

export const downtimeStyle = `
.downtime ul { display: grid; grid-template-columns: fit-content(34%) minmax(48px, 1fr) auto fit-content(34%); column-gap: 12px; padding: 0; overflow-wrap: anywhere; }
.downtime ul:has(.rto) { padding-top: 16px; }
.downtime li { display: grid; grid-column: 1 / -1; grid-template-columns: subgrid; align-items: center; min-height: 22px; }
.downtime small { color: var(--muted); font-size: 11px; font-weight: 400; }
.downtime .number { white-space: nowrap; }
.downtime .longest { font-weight: 600; }
.track { position: relative; align-self: stretch; }
.share { position: absolute; top: calc(50% - 6px); height: 12px; min-width: 2px; border-radius: 3px; background: color-mix(in srgb, var(--muted) 65%, var(--page)); }
.longest .share { background: var(--warning); }
.rto { position: absolute; height: 100%; border-left: 1px dashed; }
.rto small { position: absolute; bottom: 100%; transform: translateX(-50%); white-space: nowrap; }
`;

/** For the phases of a run. Only a screen hides those that are not current. */
export const phasesStyle = `
.stepper { display: none; gap: 8px; min-width: 0; }
.stepper :is(button, select) { min-width: 72px; padding: 4px 12px; border: 1px solid var(--muted); border-radius: 4px; background: var(--page); color: inherit; font: inherit; cursor: pointer; }
.stepper button + button { border-color: var(--accent); background: var(--accent); color: var(--page); }
.stepper button[aria-disabled="true"] { opacity: 0.4; cursor: default; }
.stepper [role="status"] { position: absolute; width: 1px; height: 1px; overflow: hidden; clip-path: inset(50%); }
.phase { margin: 8px 0 28px; break-inside: avoid; }
.phase > p, .phase h3 { min-height: 20px; margin: 0 0 2px; }
.phase .image { margin: 4px 0 8px; padding: 0; }
.phase .image svg { min-width: 0; }
.phase .narrow { display: none; }
.timeline { overflow-x: auto; font-size: 11px; line-height: 14px; break-inside: avoid; }
.timeline > div { display: grid; grid-template-columns: 130px minmax(0, 1fr) 100px; gap: 8px; align-items: center; min-height: 22px; }
.timeline > :first-child { color: var(--muted); }
.bars { position: relative; align-self: stretch; white-space: nowrap; }
.bars > * { position: absolute; top: calc(50% - 8px); height: 16px; }
.bar { --ink: var(--warning); overflow: hidden; border: 1px solid var(--ink); border-radius: 3px; background: color-mix(in srgb, var(--ink) 16%, var(--page)); text-indent: 5px; }
.bar.online { --ink: var(--good); }
.bar.failed { --ink: var(--bad); }
.bar:is(.paused, .queued) { --ink: var(--accent); }
.bar:is(.offline, .untested) { --ink: var(--muted); border-style: dashed; background: none; }
.bar:not(.online, .offline, .untested) { background-image: repeating-linear-gradient(-45deg, color-mix(in srgb, var(--ink) 20%, transparent) 0 2px, transparent 2px 6px); }
.now { border-radius: 4px; background: var(--accent); color: var(--page); font-weight: 600; line-height: 16px; text-align: center; }
.fold { width: 5px; border-inline: 1px solid var(--muted); background: var(--page); transform: skewX(-15deg); }
.playhead { top: 0; height: 100%; margin-left: -1px; border-left: 2px solid var(--accent); }
@media print {
  .phase svg { max-height: 220mm; }
}
@media screen {
  .layout { padding-block: 0; }
  main { padding-top: 16px; border-block: 0; border-radius: 0; }
  header { padding-bottom: 8px; }
  h1 { margin-top: 12px; }
  .stepping h2 { margin: 0; padding: 0; border: 0; }
  .stepping .phases-head { display: flex; flex-wrap: wrap; align-items: center; justify-content: space-between; gap: 4px 16px; position: sticky; top: 0; z-index: 1; padding: 6px 0; border-bottom: 2px solid var(--muted); background: var(--page); }
  .stepping .stepper { display: flex; }
  .stepping .phase:not(.current), .stepping .phase > .lead { display: none; }
}
@media screen and (max-width: 640px) {
  main { padding-inline: 12px; }
  h1 { font-size: 19px; line-height: 24px; }
  .stepper :is(button, select) { min-width: 56px; padding-inline: 8px; }
  .phase .wide { display: none; }
  .phase .narrow { display: block; }
  .timeline > div { grid-template-columns: minmax(0, 1fr) auto; gap: 0 8px; }
  .bars { grid-area: 2 / 1 / 3 / 3; height: 22px; }
}
`;
