/** The run as a whole: transport, narration, invariant lights, the invitation, and what the last intervention did. */

import { listRecent } from "../../analysis/faults/fault.ts";
import { describeOutcome, type OutcomeText } from "../../analysis/faults/outcome.ts";
import { eventIdText } from "../../analysis/narration/why.ts";
import { type InputNote, isScripted } from "../../analysis/run/input-note.ts";
import { statusOf } from "../../analysis/run/input-outcomes.ts";
import type { Run } from "../../analysis/run/run.ts";
import type { Violation } from "../../engine/world/checkers/checker.ts";
import { describeExpectedFailure } from "../../engine/world/checks.ts";
import { tryReading } from "../../engine/world/console-errors.ts";
import { describeAction } from "../../engine/world/input.ts";
import type { InvariantLight, Invitation, NarrationLine, Outcome, RunAssigns } from "../assigns/views.ts";
import type { Driving, LiveView } from "../live-view.ts";
import { levelOf } from "./names.ts";
import { createNews } from "./news.ts";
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
