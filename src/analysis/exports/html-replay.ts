/**
 * Exports a run as one self-contained HTML page, with its story, a time slider and the journal to reproduce it.
 *
 * Invariants
 * - Its content security policy allows nothing from anywhere: no request leaves the page.
 * - It embeds none of the user's files.
 * - Text of the run is escaped, in the markup as well as in the data of the script.
 */

import { nodeName } from "#beam/base/index.ts";
import type { Pid } from "#beam/kernel/index.ts";
import { CODE_PARAMETER, givenNameOf, isReference } from "#beam/world/attachments.ts";
import { describeExpectedFailure } from "#beam/world/checks.ts";
import { tryReading } from "#beam/world/console-errors.ts";
import { ENGINE_VERSION } from "#beam/world/engine.ts";
import { describeAction } from "#beam/world/input.ts";
import { type Journal, journalOf } from "#beam/world/journal.ts";
import { hidesModel, isModelVariable, ownTeamOf, TRAINING_ONLY } from "#mabeam/platform/index.ts";
import { describeOutcome } from "../faults/outcome.ts";
import { narrate } from "../narration/narrate.ts";
import { eventIdText } from "../narration/why.ts";
import { isScripted } from "../run/input-note.ts";
import { statusOf } from "../run/input-outcomes.ts";
import type { Run } from "../run/run.ts";
import { listSamples } from "./metric-rows.ts";
import { nodePhases, type PhaseStart } from "./node-phases.ts";
import { REPLAY_SCRIPT } from "./replay-script.ts";
import { REPLAY_STYLE } from "./replay-style.ts";
import { processNames } from "./trace-window.ts";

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

// The data of the single-file HTML replay: narration, node states, metric series and the journal.

const STORY_MAX = 8;

export interface Moment {
  readonly atUs: number;
  readonly kind: "input" | "event" | "violation";
  readonly importance: number;
  readonly text: string;
  /** Identifies the trace event or the journal entry. */
  readonly id: string;
}

export interface ReplayCurve {
  readonly title: string;
  readonly unit: string;
  readonly values: readonly (number | null)[];
}

export interface ReplayData {
  readonly scenario: { readonly id: string; readonly title: string; readonly summary: string };
  readonly nodes: readonly { readonly name: string; readonly phases: readonly PhaseStart[] }[];
  /** What came of the last input; null if there was none. */
  readonly outcome: string | null;
  /** The few moments that tell what happened. */
  readonly story: readonly Moment[];
  readonly moments: readonly Moment[];
  readonly sampleTimesUs: readonly number[];
  readonly curves: readonly ReplayCurve[];
  /** Omits invariants that had nothing to check. */
  readonly invariants: readonly { readonly title: string; readonly broken: string | null }[];
  /** The names of the parameters that are not listed, because they belong to a model that the run leaves out. */
  readonly unlisted: readonly string[];
  /** It embeds no file. */
  readonly journal: Journal;
}

const WITHHELD = "the details are left out";

/** With `hidesValues`, no text says more than the name of an event or invariant, or what the user entered. */
export function replayData(run: Run, hidesValues = false): ReplayData {
  const { world } = run;
  const { id, title, summary } = world.scenario;
  const names = processNames(world, []);
  const nameOf = (pid: Pid): string => names(pid.node, pid.serial);
  const moments = momentsOf(run, nameOf, hidesValues);
  const note = hidesValues ? undefined : run.notes.at(-1);
  const outcome = note && tryReading(world, () => describeOutcome(run, note));
  const phases = nodePhases(run);
  const { attachments: _embedded, ...journal } = journalOf(world);
  return {
    scenario: { id, title, summary },
    nodes: world.nodes.map(({ name, index }) => ({ name, phases: phases[index] ?? [] })),
    outcome: outcome?.text ?? null,
    story: storyOf(moments),
    moments,
    sampleTimesUs: run.samples.map(({ atUs }) => atUs),
    curves: curvesOf(run),
    invariants: run.checks
      .states()
      .filter(({ isApplicable }) => isApplicable)
      .map(({ title: name, violation, expectedFailure }) => {
        const broken = expectedFailure ? describeExpectedFailure(expectedFailure) : (violation?.text ?? null);
        return { title: name, broken: hidesValues && broken !== null ? WITHHELD : broken };
      }),
    unlisted:
      hidesModel(world.nodes) && !ownTeamOf(world.nodes[0])
        ? TRAINING_ONLY.filter((name) => name !== "tuning")
        : [],
    // A project is named as it was given, because only a journal that embeds it can supply the part that was read.
    journal: { ...journal, parameters: world.parameters },
  };
}

/** A violation, the inputs, and what followed each first: important events before others, and newer inputs before older ones. What led up to them fills any room that is left. */
function storyOf(moments: readonly Moment[]): Moment[] {
  const start = moments.findIndex(({ kind }) => kind === "input");
  let laterInputs = moments.filter(({ kind }) => kind === "input").length;
  let distance = 0;
  return moments
    .flatMap((moment, index) => {
      if (moment.kind === "violation") return { moment, index, rank: -1 };
      if (index < start) return moment.importance === 3 ? { moment, index, rank: Number.MAX_VALUE } : [];
      if (moment.kind === "input") [distance, laterInputs] = [0, laterInputs - 1];
      else distance++;
      return { moment, index, rank: laterInputs + distance * (moment.importance === 3 ? 1 : 4) };
    })
    .sort((a, b) => a.rank - b.rank || b.index - a.index)
    .slice(0, STORY_MAX)
    .sort((a, b) => a.index - b.index)
    .map(({ moment }) => moment);
}

function momentsOf(run: Run, nameOf: (pid: Pid) => string, hidesValues: boolean): Moment[] {
  const { world } = run;
  const shown = (text: string): string => (hidesValues ? WITHHELD : text);
  const moments: Moment[] = run.notes.flatMap((note) => {
    const {
      number,
      record: { atUs, action },
    } = note;
    const outcome = statusOf(run, note);
    const refusal = outcome.status === "refused" ? ` Refused: ${shown(outcome.reason)}.` : "";
    const text = `${isScripted(world, note) ? "The script" : "Input"}: ${describeAction(action, world.actions)}.${refusal}`;
    return [{ atUs, kind: "input", importance: 3, text, id: `input ${number}` }];
  });
  for (const { number, atUs, action, reason } of run.skipped) {
    const text = `Skipped: ${describeAction(action, world.actions)}, because ${reason}.`;
    moments.push({ atUs, kind: "input", importance: 3, text, id: `input ${number}` });
  }
  for (const event of run.archive?.events ?? run.domain.since(0)) {
    const told = narrate(event, nameOf, "operator", world);
    if (told === undefined || told.importance < 2) continue;
    if (hidesModel(world.nodes) && namesModelVariable(run, event.data)) continue;
    const { importance } = told;
    const text = hidesValues ? `${nodeName(event.node)}: ${event.name}` : told.text;
    moments.push({
      atUs: event.atUs,
      kind: "event",
      importance,
      text,
      id: eventIdText(event.node, event.seq),
    });
  }
  const { firstViolation } = run.checks;
  if (firstViolation !== undefined) {
    const { text, atUs } = firstViolation;
    moments.push({
      atUs,
      kind: "violation",
      importance: 3,
      text: `Invariant violated: ${shown(text)}`,
      id: "",
    });
  }
  return moments.sort((a, b) => a.atUs - b.atUs);
}

/** Whether an event's data names a variable of the agents' model, as a key or as a value. */
function namesModelVariable(run: Run, data: unknown, depth = 3): boolean {
  if (typeof data === "string") return isModelVariable(run.world.nodes, data);
  if (typeof data !== "object" || data === null || depth === 0) return false;
  return Object.entries(data)
    .flat()
    .some((part) => namesModelVariable(run, part, depth - 1));
}

function curvesOf(run: Run): ReplayCurve[] {
  const [{ world }, samples] = [run, listSamples(run)];
  const values = (read: (sample: (typeof samples)[number]) => number | undefined): (number | null)[] =>
    samples.map((sample) => read(sample) ?? null);
  const score = world.scenario.baselines?.(world.nodes)?.metric === "r2" ? "R²" : "accuracy";
  const all: ReplayCurve[] = [
    { title: `Validation ${score}`, unit: "%", values: values(({ accuracy }) => percentOf(accuracy?.mean)) },
    { title: "Commit index", unit: "entries", values: values(({ committed }) => committed) },
    { title: "Queued messages", unit: "messages", values: values(({ mailboxTotal }) => mailboxTotal) },
    { title: "Processes", unit: "processes", values: values(({ processes }) => processes) },
    { title: "Messages between nodes", unit: "messages", values: values(({ messagesSent }) => messagesSent) },
    { title: "Messages lost", unit: "messages", values: values(({ messagesLost }) => messagesLost) },
    { title: "Events", unit: "events", values: values(({ events }) => events) },
  ];
  const isOneNode = world.nodes.length === 1;
  return all.filter(({ title, values: curve }) => {
    if (isOneNode && /between|lost/.test(title)) return false;
    return curve.some((value) => value !== null && value !== 0);
  });
}

function percentOf(share: number | undefined): number | undefined {
  return share === undefined ? undefined : Math.round(share * 10_000) / 100;
}
