/**
 * Performs one run of the list in the current engine, without using host time or host randomness.
 *
 * Invariants: the answer is a pure function of the run and of the data files. A revisited moment must have the same hash as
 * before; a mismatch is listed in `problems` and is a bug in any engine.
 */

import { proposalAt } from "#analysis/campaign/proposal.ts";
import { runSeed } from "#analysis/campaign/seed-run.ts";
import { withSharedCode } from "#analysis/campaign/shared-code.ts";
import { Run } from "#analysis/run/run.ts";
import type { Target } from "#analysis/timeline/target.ts";
import { Timeline } from "#analysis/timeline/timeline.ts";
import { createPrng } from "#beam/base/index.ts";
import { type Action, describeAction } from "#beam/world/input.ts";
import type { Resources, Scenario } from "#beam/world/scenario.ts";
import type { World } from "#beam/world/world.ts";
import { ALL_ACTIONS } from "#catalog/actions.ts";
import { type EngineRun, scenarioNamed } from "./run-list.ts";

export interface RunAnswer {
  /** The hash of each moment visited, in order. The last is the run's final hash. */
  readonly hashes: readonly string[];
  readonly events: number;
  /** Descriptions of the injected faults, and of actions that the world refused. */
  readonly notes: readonly string[];
  readonly problems: readonly string[];
}

interface Order {
  readonly run: EngineRun;
  readonly scenario: Scenario;
  readonly resources: Resources;
}

const EVENTS_PER_SLICE = 256;
/** Checkpoints are dense enough that each seek back starts from a different one. */
const CHECKPOINT_EVERY_EVENTS = 300;
const STEPS_BACK = 3;

const decoded = new Map<string, Scenario>();

/** Decoding the data costs more than a short run, so it is done once for a scenario. */
export function perform(run: EngineRun, resources: Resources): RunAnswer {
  const scenario = decoded.get(run.scenario) ?? withSharedCode(scenarioNamed(run.scenario));
  decoded.set(run.scenario, scenario);
  const order = { run, scenario, resources };
  switch (run.way) {
    case "plain":
      return plain(order);
    case "nemesis":
      return nemesis(order);
    case "hands":
      return hands(order);
    case "travel":
      return travel(order);
  }
}

function optionsOf({ run: { seed, parameters }, scenario, resources }: Order) {
  return { scenario, seed, parameters, resources, defects: [] };
}

function answerOf(run: Run, found: Partial<RunAnswer> = {}): RunAnswer {
  const violation = run.checks.firstViolation;
  return {
    hashes: [...(found.hashes ?? []), run.world.hash()],
    events: run.world.events,
    notes: found.notes ?? [],
    problems: [...(found.problems ?? []), ...(violation === undefined ? [] : [violation.text])],
  };
}

function plain(order: Order): RunAnswer {
  const run = new Run(optionsOf(order));
  run.advance(order.run.untilUs, Number.POSITIVE_INFINITY);
  return answerOf(run);
}

function nemesis(order: Order): RunAnswer {
  const { untilUs } = order.run;
  const times = { faultsUs: untilUs / 2, healthyUs: untilUs / 2, meanGapUs: untilUs / 20 };
  const { hash, events, faults, violation } = runSeed({ ...optionsOf(order), ...times });
  // The healthy phase is too short to require recovery, so a violation is only compared between engines.
  const notes = faults.map(({ atUs, action }) => `${atUs} µs: ${describeAction(action, ALL_ACTIONS)}`);
  if (violation !== undefined) notes.push(violation.text);
  return { hashes: [hash], events, notes, problems: [] };
}

function hands(order: Order): RunAnswer {
  const run = new Run(optionsOf(order));
  const timeline = timelineOf(run);
  const notes: string[] = [];
  for (const { share, actionFor } of HANDS) {
    go(timeline, { kind: "time", us: Math.round(share * order.run.untilUs) });
    const action = actionFor(run.world, order.run.seed);
    const given = action === undefined ? undefined : timeline.act(action);
    if (given !== undefined && !given.ok) notes.push(given.error);
  }
  go(timeline, { kind: "time", us: order.run.untilUs });
  return answerOf(run, { notes });
}

/** Runs to the end, seeks halfway back, steps back, forks, undoes, redoes, and returns to the end of the first branch. */
function travel(order: Order): RunAnswer {
  const run = new Run(optionsOf(order));
  const timeline = timelineOf(run);
  const main = timeline.branch;
  const end: Target = { kind: "time", us: order.run.untilUs };
  const middle: Target = { kind: "time", us: Math.round(order.run.untilUs / 2) };
  const hashes: string[] = [];
  const problems: string[] = [];
  const look = (target: Target): string => {
    go(timeline, target);
    hashes.push(run.world.hash());
    return hashes.at(-1) as string;
  };
  const stepBack = (): void => {
    for (let i = 0; i < STEPS_BACK; i++) timeline.stepBack();
    hashes.push(run.world.hash());
  };
  const middleHash = look(middle);
  const endHash = look(end);
  if (look(middle) !== middleHash) problems.push("the midpoint has a different hash when revisited");
  stepBack();
  const victim = victimOf(run.world, order.run.seed);
  const given = victim && timeline.act({ kind: "kill_process", target: victim, reason: "crash" });
  const asideHash = look(end);
  const undo = timeline.undo();
  if (undo !== undefined) {
    look(undo.target);
    undo.onArrival?.();
  }
  const redo = timeline.redo();
  if (redo !== undefined && look(redo.target) !== asideHash)
    problems.push("the side branch has a different hash when revisited");
  timeline.open(main, order.run.untilUs);
  if (look(end) !== endHash) problems.push("the end has a different hash when revisited");
  stepBack();
  if (look(end) !== endHash) problems.push("the end has a different hash after stepping back");
  return answerOf(run, { hashes, problems, notes: given && !given.ok ? [given.error] : [] });
}

function timelineOf(run: Run): Timeline {
  return new Timeline({ run, interval: CHECKPOINT_EVERY_EVENTS });
}

function go(timeline: Timeline, target: Target): void {
  timeline.seek(target);
  while (!timeline.goTowards(target, EVENTS_PER_SLICE) && !timeline.run.stopped);
}

// A script of user actions, one of each kind at fixed fractions of the run. A world refuses those that name missing nodes or
// links, which is part of the comparison.

interface Deed {
  /** When the action happens, as a fraction of the run's duration. */
  readonly share: number;
  /** Returns undefined when there is no target. */
  readonly actionFor: (world: World, seed: number) => Action | undefined;
}

type Aimed = "kill_process" | "exit_process" | "suspend_process";

/** Actions that do not depend on the world's state. */
const BLIND: readonly (readonly [share: number, action: Action])[] = [
  [0.1, { kind: "loss", target: "n1-n2", percent: 20 }],
  [0.3, { kind: "partition", target: "network", group: ["n1", "n2"] }],
  [0.4, { kind: "crash_node", target: "n3" }],
  [0.5, { kind: "heal_all", target: "network" }],
  [0.55, { kind: "restart_node", target: "n3" }],
  [0.6, { kind: "pause_node", target: "n4" }],
  [0.65, { kind: "cut_link", target: "n1-n5" }],
  [0.7, { kind: "resume_node", target: "n4" }],
  [0.9, { kind: "heal_link", target: "n1-n5" }],
];

const HANDS: readonly Deed[] = [
  ...BLIND.map(([share, action]) => ({ share, actionFor: () => action })),
  proposal(0.2, 20),
  proposal(0.75, 10),
  ...aimed(0.15, "kill_process"),
  ...aimed(0.35, "suspend_process"),
  ...aimed(0.6, "exit_process"),
  ...aimed(0.85, "kill_process"),
].sort((a, b) => a.share - b.share);

/** A living process, drawn from the seed and the moment; undefined when there is none. */
function victimOf(world: World, seed: number): string | undefined {
  const alive = world.nodes.flatMap((node) => (node.up ? node.processes() : []));
  if (alive.length === 0) return undefined;
  return alive[createPrng(seed, "engines", world.nowUs).nextBelow(alive.length)]?.pid.toString();
}

function proposal(share: number, level: number): Deed {
  return { share, actionFor: ({ scenario }) => ({ kind: "propose", ...proposalAt(scenario, level) }) };
}

function aimed(share: number, kind: Aimed): readonly Deed[] {
  const actionFor: Deed["actionFor"] = (world, seed) => {
    const target = victimOf(world, seed);
    if (target === undefined) return undefined;
    if (kind === "suspend_process") return { kind, target };
    if (kind === "exit_process") return { kind, target, reason: "oops" };
    return { kind, target, reason: "kill" };
  };
  return [{ share, actionFor }];
}
