/** The data of the single-file HTML replay: narration, node states, metric series and the journal. */

import { nodeName } from "../../engine/base/index.ts";
import type { Pid } from "../../engine/kernel/index.ts";
import { describeExpectedFailure } from "../../engine/world/checks.ts";
import { tryReading } from "../../engine/world/console-errors.ts";
import { describeAction } from "../../engine/world/input.ts";
import { type Journal, journalOf } from "../../engine/world/journal.ts";
import { hidesModel, isModelVariable, ownTeamOf, TRAINING_ONLY } from "../../platform/cluster/index.ts";
import { describeOutcome } from "../faults/outcome.ts";
import { narrate } from "../narration/narrate.ts";
import { eventIdText } from "../narration/why.ts";
import { isScripted } from "../run/input-note.ts";
import { statusOf } from "../run/input-outcomes.ts";
import type { Run } from "../run/run.ts";
import { listSamples } from "./metric-rows.ts";
import { nodePhases, type PhaseStart } from "./node-phases.ts";
import { processNames } from "./trace-window.ts";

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
