/**
 * Exports a run as one self-contained HTML page, with its story, a time slider and the journal to reproduce it.
 *
 * Invariants
 * - Its content security policy allows nothing from anywhere: no request leaves the page.
 * - It embeds none of the user's files.
 * - Text of the run is escaped, in the markup as well as in the data of the script.
 */

import { CODE_PARAMETER, givenNameOf, isReference } from "../../engine/world/attachments.ts";
import { ENGINE_VERSION } from "../../engine/world/engine.ts";
import type { Run } from "../run/run.ts";
import { type ReplayData, replayData } from "./replay-data.ts";
import { REPLAY_SCRIPT } from "./replay-script.ts";
import { REPLAY_STYLE } from "./replay-style.ts";

const POLICY =
  "default-src 'none'; style-src 'unsafe-inline'; script-src 'unsafe-inline'; img-src data:; base-uri 'none'; form-action 'none'";

export function writeHtmlReplay(run: Run, hidesValues = false): string {
  const data = replayData(run, hidesValues);
  const title = escapeText(`${data.scenario.title}, seed ${data.journal.seed}`);
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="${POLICY}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<title>${title} · MABEAM Live replay</title>
<style>${REPLAY_STYLE}</style>
</head>
<body>
<header>
<h1>${title}</h1>
<p>${escapeText(data.scenario.summary)}</p>
${data.outcome === null ? "" : `<p class="outcome">${escapeText(data.outcome)}</p>`}
${hidesValues ? "<p>This run read git-ignored files, so its events are shown without their values.</p>" : ""}
</header>
<main>
${data.story.length === 0 ? "" : "<h2>What happened</h2>"}
<div class="moments"><ol id="story"></ol></div>
<div class="bar" role="group" aria-label="Time">
<output id="time" for="slider">t 0 s</output>
<button type="button" id="earlier">Previous event</button>
<input id="slider" type="range" min="0" max="1" value="0" aria-label="Virtual time">
<button type="button" id="later">Next event</button>
</div>
<p class="now" id="now" aria-live="polite"></p>
<h2>Nodes over time</h2>
<svg id="strips" role="img" aria-label="Node states over time; the table below lists them at the selected time"></svg>
${phaseKey()}
<table><thead><tr><th scope="col">Node</th><th scope="col">At this time</th></tr></thead><tbody id="states"></tbody></table>
<section id="curves">
<div class="head"><h2>Metrics</h2><output id="value"></output><label>Show <select id="curve"></select></label></div>
<svg id="chart" role="img" aria-label="The selected metric over virtual time; its value at the selected time is shown above"></svg>
</section>
<h2>All key events</h2>
<div class="moments" role="region" aria-label="Key events" tabindex="0"><ol id="moments"></ol></div>
<h2>Invariants</h2>
${invariantList(data)}
<h2>Run it again</h2>
<p>This page shows what was recorded; it does not simulate. The journal below defines the whole run: open it
in MABEAM Live with “Open a journal file”, or replay it with the CLI, and the same run ends with the same hash.${escapeText(filesNote(data))}</p>
<p><a class="button" id="journal" download="${escapeText(journalName(data))}" href="#journal">Save the journal</a></p>
<p><code>${escapeText(replayCommand(data))}</code></p>
<details><summary>Seed, parameters and hash</summary>${figures(data, run.world.events)}</details>
</main>
<script type="application/json" id="run">${jsonForScript({ ...data, unlisted: [] })}</script>
<script>${REPLAY_SCRIPT}</script>
</body>
</html>
`;
}

function figures({ journal, unlisted }: ReplayData, events: number): string {
  const facts = [
    ["scenario", journal.scenario],
    ["seed", String(journal.seed)],
    ["virtual time", `${journal.untilUs / 1_000_000} s`],
    ["events", String(events)],
    ["interventions", String(journal.inputs.length)],
    ["engine", ENGINE_VERSION],
    ["hash", journal.hash],
  ];
  const settings = Object.entries(journal.parameters)
    .filter(([name]) => !unlisted.includes(name))
    .map(([name, value]) => [name, String(value)]);
  const items = [...facts, ...settings].map(
    ([name, value]) =>
      `<li><span>${escapeText(name ?? "")}</span> <code>${escapeText(value ?? "")}</code></li>`,
  );
  return `<ul class="figures">${items.join("")}</ul>`;
}

function phaseKey(): string {
  const entries = [
    ["up", "follower"],
    ["leader", "L leader"],
    ["candidate", "C candidate"],
    ["paused", "P paused"],
    ["down", "x down"],
  ];
  const items = entries.map(
    ([phase, text]) =>
      `<li><svg viewBox="0 0 12 12" aria-hidden="true"><rect width="12" height="12" class="phase-${phase}"/></svg>${text}</li>`,
  );
  return `<ul class="key">${items.join("")}</ul>`;
}

function invariantList({ invariants }: ReplayData): string {
  const broken = invariants.flatMap(({ title, broken: how }) =>
    how === null
      ? []
      : [`<li class="broken">${escapeText(sentence(title))} Violated: ${escapeText(how)}</li>`],
  );
  const held = invariants.filter((invariant) => invariant.broken === null);
  const items = held.map(({ title }) => `<li>${escapeText(sentence(title))}</li>`);
  const heldText = `<details><summary>${held.length} held at every event</summary><ul>${items.join("")}</ul></details>`;
  if (invariants.length === 0) return "<p>None were checked.</p>";
  return `${broken.length === 0 ? "" : `<ul>${broken.join("")}</ul>`}${held.length === 0 ? "" : heldText}`;
}

function sentence(text: string): string {
  return text.endsWith(".") ? text : `${text}.`;
}

/** The user's files, each as its parameter and its name. */
function listFiles({ journal }: ReplayData): (readonly [string, string])[] {
  return Object.entries(journal.parameters).flatMap(([name, value]) =>
    isReference(value) ? [[name, givenNameOf(value)] as const] : [],
  );
}

function filesNote(data: ReplayData): string {
  const names = listFiles(data).map(([, fileName]) => fileName);
  return names.length === 0 ? "" : ` You also need ${names.join(" and ")}, which this page does not contain.`;
}

function replayCommand(data: ReplayData): string {
  const files = listFiles(data);
  const code = files.some(([name]) => name === CODE_PARAMETER) ? ["FILE_OR_FOLDER"] : [];
  const options = files
    .filter(([name]) => name !== CODE_PARAMETER)
    .map(([name, fileName]) => (name === "data" ? `--data ${fileName}` : `--set ${name}=${fileName}`));
  return ["mabeam run", ...code, "--input", journalName(data), ...options].join(" ");
}

function journalName({ journal }: ReplayData): string {
  return `mabeam-${journal.scenario}-seed-${journal.seed}.json`;
}

function escapeText(text: string): string {
  return text
    .replaceAll("&", "&amp;")
    .replaceAll("<", "&lt;")
    .replaceAll(">", "&gt;")
    .replaceAll('"', "&quot;");
}

/** JSON inside a script element: no text in it can end the element. */
function jsonForScript(value: unknown): string {
  return JSON.stringify(value).replaceAll("<", "\\u003c");
}
