/**
 * One trial: runs given inputs up to a time and measures the result. It is the one run loop of Measure, of sweeps and of
 * `measureScenario`. It runs in slices to report progress; slicing never changes the result. The slices
 * are the same on every machine, so a stop rule ends a run at the same moment everywhere.
 */

import { assert, ok, type Result, SECOND_US } from "#beam/base/index.ts";
import type { EventName } from "#beam/kernel/index.ts";
import { describeAction } from "#beam/world/input.ts";
import type { Resources, Scenario } from "#beam/world/scenario.ts";
import { readServer } from "#foundation/consensus/index.ts";
import { hidesModel } from "#mabeam/platform/index.ts";
import { outcomesOf } from "../run/input-outcomes.ts";
import { readMistakes } from "../run/mistakes.ts";
import { readResults } from "../run/results.ts";
import { retainRun } from "../run/retained-runs.ts";
import { Run, type RunOptions } from "../run/run.ts";
import { takeSample } from "../run/samples.ts";
import { HeldValues } from "./held-values.ts";
import type { Figures } from "./metric-list.ts";
import { runOptionsOf } from "./open-order.ts";
import { foundOf, type MissedInput, type TrialOrder, type TrialOutcome } from "./order.ts";
import { breaksStopRule, readScore } from "./trial-score.ts";

export interface Trial {
  readonly run: Run;
  /** How much of the virtual time has been run, 0 to 1. */
  readonly share: number;
  readonly events: number;
  /** Runs the next slice; false when there is nothing left to run. */
  advance(): boolean;
  /** The measurements. Call it only after the trial has finished. */
  outcome(): TrialOutcome;
}

/** Limits of one slice. Events are limited as well as virtual time, because a storm has very many at one instant. */
const SLICE_US = 100_000;
const SLICE_EVENTS = 20_000;
/** An outcome stays small, however many inputs have no effect. */
const MISSED_INPUTS_MAX = 10;
const DESCRIBED_INPUTS_MAX = 3;

/** `knownActions` are those that the inputs may use besides the scenario's own. */
export function openTrial(
  scenario: Scenario,
  order: TrialOrder,
  resources: Resources,
  { knownActions }: Pick<RunOptions, "knownActions"> = {},
): Result<Trial> {
  const options = runOptionsOf(scenario, order, resources);
  if (!options.ok) return options;
  const { untilUs, inputs, seed, held = [], scoring } = order;
  const run = retainRun(
    new Run({ ...options.value, ...(knownActions && { knownActions }), inputs, isLean: true }),
  );
  const reader = new MetricReader(run);
  const { world } = run;
  const heldValues = new HeldValues(world, held);
  let hasLost = false;
  return ok({
    run,
    get share() {
      return untilUs === 0 || run.stopped || hasLost ? 1 : world.nowUs / untilUs;
    },
    get events() {
      return world.events;
    },
    advance() {
      const second = Math.floor(world.nowUs / SECOND_US);
      const handled = run.advance(Math.min(untilUs, world.nowUs + SLICE_US), SLICE_EVENTS);
      if (handled === SLICE_EVENTS && world.nowUs === untilUs) run.finishInstant();
      if (scoring !== undefined && world.nowUs >= (second + 1) * SECOND_US && world.nowUs < untilUs)
        hasLost = breaksStopRule(world, scoring);
      if (hasLost && handled === SLICE_EVENTS) run.finishInstant();
      reader.look();
      heldValues.look();
      return world.nowUs < untilUs && !run.stopped && !hasLost;
    },
    outcome: () => ({
      kind: "trial",
      seed,
      reachedUs: world.nowUs,
      events: world.events,
      hash: world.hash(),
      figures: reader.figures(),
      ...(scenario.baselines?.(world.nodes)?.metric === "r2" && { isRegression: true }),
      results: readResults(world),
      ...notesOf(run),
      ...readMistakes(world, run.stopped || hasLost),
      violation: foundOf(run.checks.firstViolation),
      missedInputs: missedInputsOf(run),
      lost: heldValues.lost(),
      ...(scoring && { score: { ...readScore(world), hasLost, plan: describeInputs(run, order) } }),
    }),
  });
}

function describeInputs({ world }: Run, { inputs }: TrialOrder): readonly string[] {
  return inputs
    .slice(0, DESCRIBED_INPUTS_MAX)
    .map(({ atUs, action }) => `at ${atUs / SECOND_US} s: ${describeAction(action, world.actions)}`);
}

function notesOf({ world }: Run): Pick<TrialOutcome, "notes"> {
  const { scenario, nodes } = world;
  const notes = [...(scenario.mistakes?.(nodes) ?? []), ...(scenario.notes?.(world) ?? [])];
  return notes.length === 0 ? {} : { notes };
}

function missedInputsOf(run: Run): readonly MissedInput[] {
  return outcomesOf(run)
    .flatMap((one) => ("reason" in one ? one : []))
    .slice(0, MISSED_INPUTS_MAX)
    .map(({ atUs, action, status, reason }) => ({
      atUs,
      action: describeAction(action, run.world.actions),
      status,
      reason,
    }));
}

// Reads the metrics of a run. Counts come from domain events, which survive a node crash; the rest is read from the current
// world.
//
// Invariant: a reader is created with its run and sees every event, because the event log drops old ones.

const US_PER_MS = 1_000;
/** Accuracy is a share to four decimals: 0.9123 is 91.23 %. */
const SHARE_STEPS = 10_000;

class MetricReader {
  readonly #run: Run;
  readonly #counts = new Map<string, number>();
  #firstLeaderUs: number | null = null;
  #hasLog = false;

  constructor(run: Run) {
    this.#run = run;
    assert(run.domain.count === 0, "figures are read from the beginning of a run");
    run.onDomainEvent = ({ name, atUs }) => {
      this.#counts.set(name, (this.#counts.get(name) ?? 0) + 1);
      if (name === "raft.leader_elected") this.#firstLeaderUs ??= atUs;
    };
  }

  /** Notes whether there is a replicated log: at the end all of its servers may be down. */
  look(): void {
    this.#hasLog ||= this.#run.world.nodes.some((node) => readServer(node) !== undefined);
  }

  figures(): Figures {
    this.look();
    const { world, scoreboard } = this.#run;
    const sample = takeSample(world, scoreboard.accuracy());
    const hasModel = !hidesModel(world.nodes);
    const accuracy = hasModel ? sample.accuracy : undefined;
    const count = (name: EventName): number => this.#counts.get(name) ?? 0;
    const ofLog = (value: number): number | null => (this.#hasLog ? value : null);
    const hasTasks = count("agent.started") > 0 && hasModel;
    return {
      accuracy: accuracy === undefined ? null : Math.round(accuracy.mean * SHARE_STEPS) / 100,
      committed: ofLog(sample.committed),
      activated: ofLog(count("variables.activated")),
      first_leader: this.#firstLeaderUs === null ? null : this.#firstLeaderUs / US_PER_MS,
      elections: ofLog(count("raft.election_started")),
      leaders: ofLog(count("raft.leader_elected")),
      restarts: count("otp.child_restarted"),
      tasks: hasTasks ? count("agent.task_finished") : null,
      sent: world.nodes.length > 1 ? sample.messagesSent : null,
      lost: world.nodes.length > 1 ? sample.messagesLost : null,
      waiting: sample.mailboxTotal,
      processes: sample.processes,
      events: sample.events,
    };
  }
}
