/** The run as a whole: transport, narration, invariant lights, the invitation, and what the last intervention did. */

import { listRecent } from "#analysis/faults/fault.ts";
import { describeOutcome, type OutcomeText } from "#analysis/faults/outcome.ts";
import { describeInput } from "#analysis/narration/action-descriptions.ts";
import type { Level } from "#analysis/narration/level.ts";
import { narrate } from "#analysis/narration/narrate.ts";
import { eventIdText } from "#analysis/narration/why.ts";
import { type InputNote, isScripted } from "#analysis/run/input-note.ts";
import { statusOf } from "#analysis/run/input-outcomes.ts";
import type { Run } from "#analysis/run/run.ts";
import type { Violation } from "#beam/world/checkers/checker.ts";
import { describeExpectedFailure } from "#beam/world/checks.ts";
import { tryReading } from "#beam/world/console-errors.ts";
import { type DomainEvent, lastOfEachName } from "#beam/world/domain-log.ts";
import { describeAction } from "#beam/world/input.ts";
import type { InvariantLight, Invitation, NarrationLine, Outcome, RunAssigns } from "../assigns/views.ts";
import type { Driving, LiveView } from "../live-view.ts";
import { createAlertFilter } from "./domain-log-rows.ts";
import { levelOf, namesOf } from "./names.ts";
import { runFacts } from "./run-facts.ts";

const INPUTS_MAX = 60;
const FAULTS_MAX = 20;
const NO_STORY = { narration: [], invitation: null, outcome: null };

export function createRunView(): LiveView<"run"> {
  const news = createNews();
  return {
    name: "run",
    render(run, driving, params) {
      if (driving.openingAtUs !== undefined)
        return { ...runFacts(run, driving), ...NO_STORY, invariants: lightsOf(run), inputs: inputsOf(run) };
      const level = levelOf(params["level"]);
      const faults = listRecent(run.faults, FAULTS_MAX);
      return {
        ...render(run, driving, tryReading(run.world, () => news(run, level)) ?? []),
        ...(faults.length > 0 && { faults }),
      };
    },
  };
}

/** The clock and the invariants go on, even if a console entry has made a state unreadable. */
function render(run: Run, driving: Driving, narration: readonly NarrationLine[]): RunAssigns {
  return {
    ...runFacts(run, driving),
    narration,
    invariants: lightsOf(run),
    inputs: inputsOf(run),
    invitation: tryReading(run.world, () => invitationOf(run)) ?? null,
    outcome: tryReading(run.world, () => outcomeNow(run)) ?? null,
  };
}

function lightsOf(run: Run): Record<string, InvariantLight> {
  const lights: Record<string, InvariantLight> = {};
  for (const {
    id,
    title,
    isOwn,
    checked,
    isApplicable,
    violation,
    expectedFailure,
    whyIdle,
    warning,
  } of run.checks.states()) {
    const expected = expectedFailure && shown(expectedFailure, describeExpectedFailure(expectedFailure));
    const found = violation === undefined ? null : shown(violation, violation.text);
    lights[id] = {
      title,
      checked,
      violation: found,
      ...(isOwn && { isOwn }),
      ...(expected && { expectedFailure: expected }),
      ...(!isApplicable && { applicable: false }),
      ...(whyIdle !== undefined && { whyIdle }),
      ...(warning && { warning: `${warning.summary}. ${warning.details.join("; ")}` }),
    };
  }
  return lights;
}

function shown(
  { atUs, event, missingChildren }: Violation,
  text: string,
): NonNullable<InvariantLight["violation"]> {
  return {
    atUs,
    text,
    event: event === undefined ? null : eventIdText(event.node, event.seq),
    ...(missingChildren && { missingChildren }),
  };
}

/** Those that have taken effect: what is still to come is the timeline's to tell. */
function inputsOf(run: Run): RunAssigns["inputs"] {
  return run.notes.slice(-INPUTS_MAX).map(({ number, record: { atUs, action } }) => ({
    id: `input ${number}`,
    atUs,
    text: describeAction(action, run.world.actions),
  }));
}

/** Suggested once, before the first intervention, and only while its target is there. */
function invitationOf(run: Run): Invitation | null {
  const { world } = run;
  if (run.notes.some(({ number }) => number > (world.scenario.script?.length ?? 0))) return null;
  return world.scenario.invitation?.(world) ?? null;
}

function outcomeNow(run: Run): Outcome | null {
  const note = run.notes.at(-1);
  if (note === undefined) return null;
  const outcome = describeOutcome(run, note);
  // The scenario's description says more than the echo of a command that the user did not give.
  return outcome.isAcknowledgement && isScripted(run.world, note) ? null : toOutcome(run, note, outcome);
}

export function toOutcome(run: Run, note: InputNote, { text, pending, tone }: OutcomeText): Outcome {
  return {
    ...{ id: `input ${note.number}`, atUs: note.record.atUs, text, pending },
    tone: tone ?? (pending ? "pending" : "neutral"),
    ...(statusOf(run, note).status === "refused" && { isRefusal: true }),
  };
}

// The lines of the ticker and its History. Each kind of event has its own bound, so routine lines never push out an election
// or a decision, however long the run goes and whether it was played or sought.

interface Entry {
  /** Name of the event. */
  readonly name: string;
  readonly line: NarrationLine;
}

/** A reader that keeps up with one run; the list is the same object while nothing is new. */
export function createNews(): (run: Run, level: Level) => readonly NarrationLine[] {
  let read = 0;
  let isFirstReport = createAlertFilter();
  let notesRead = 0;
  let told: Level | undefined;
  let entries: readonly Entry[] = [];
  let lines: readonly NarrationLine[] = [];
  return (run, level) => {
    const unread = run.domain.since(read);
    const isContinued = level === told && read + unread.length === run.domain.count;
    if (!isContinued) isFirstReport = createAlertFilter();
    const fresh = [
      ...studentFaultsIn(run, isContinued ? notesRead : 0),
      ...entriesOf(run, (isContinued ? unread : run.domain.withArchive()).filter(isFirstReport), level),
    ].sort((a, b) => a.line.atUs - b.line.atUs || rankOf(a) - rankOf(b));
    notesRead = run.notes.length;
    read = run.domain.count;
    told = level;
    if (isContinued && fresh.length === 0) return lines;
    entries = lastOfEachName(isContinued ? [...entries, ...fresh] : fresh);
    lines = entries.map(({ line }) => line);
    return lines;
  };
}

/** A veto follows the tally that it overrules, so that the ticker rests on the explanation. */
function rankOf({ name }: Entry): number {
  return Number(name === "tuning.vote_overruled");
}

/** No event says who caused a fault. */
function studentFaultsIn({ notes, world }: Run, from: number): Entry[] {
  return notes.slice(from).flatMap(({ number, record: { atUs, action } }) => {
    if (action.student === undefined || world.actions.find(action.kind)?.role !== "fault") return [];
    const author = { who: "you", processName: String } as const;
    const text = `${describeInput(action, world.actions, author)}.`;
    return [
      { name: "student's fault", line: { id: `input ${number}`, atUs, text, importance: 3, event: null } },
    ];
  });
}

function entriesOf(run: Run, events: readonly DomainEvent[], level: Level): Entry[] {
  const { nameOf } = namesOf(run);
  return events.flatMap((event) => {
    const narration = narrate(event, nameOf, level, run.world);
    if (narration === undefined) return [];
    const id = eventIdText(event.node, event.seq);
    return [{ name: event.name, line: { id, atUs: event.atUs, ...narration, event: id } }];
  });
}
