/** Runs one seed of a campaign: a fault phase that checks safety, then a healthy phase that checks liveness. */

import type { Node, Process } from "#beam/kernel/index.ts";
import type { Warning } from "#beam/world/checkers/checker.ts";
import type { FirstViolation } from "#beam/world/checks.ts";
import { giveInput } from "#beam/world/give-input.ts";
import { type Action, endOfInputUs, type InputRecord } from "#beam/world/input.ts";
import type { Parameters, Resources, Scenario } from "#beam/world/scenario.ts";
import type { World } from "#beam/world/world.ts";
import { readMistakes, type WithMistakes } from "../run/mistakes.ts";
import { retainRun } from "../run/retained-runs.ts";
import { Run } from "../run/run.ts";
import { Convergence, LOOK_EVERY_US, unansweredIn } from "./convergence.ts";
import { failoverFault } from "./failover-fault.ts";
import { type IdleChecker, idleCheckersOf } from "./idle-checkers.ts";
import { carryOut } from "./injection.ts";
import { membershipFault } from "./membership-fault.ts";
import { Nemesis } from "./nemesis.ts";
import { passTime, standstillOf } from "./pass-time.ts";
import { RequestDrawer } from "./request-drawer.ts";

export interface SeedOptions {
  readonly scenario: Scenario;
  readonly parameters: Parameters;
  readonly resources: Resources;
  readonly seed: number;
  readonly defects: readonly string[];
  /** Fixed inputs that are applied alongside the random faults and shrunk with them. */
  readonly planned?: readonly InputRecord[];
  /** The only kinds and families of fault to draw. Default: those of the scenario's fault model, or else all. */
  readonly kinds?: readonly string[] | undefined;
  readonly faultsUs: number;
  readonly healthyUs: number;
  readonly meanGapUs: number;
}

export interface SeedOutcome extends WithMistakes {
  readonly seed: number;
  readonly events: number;
  /** What the nemesis did. */
  readonly faults: readonly InputRecord[];
  /** The faults plus the healing inputs, which together make the journal. */
  readonly inputs: readonly InputRecord[];
  readonly untilUs: number;
  readonly violation: FirstViolation | undefined;
  /** Ids of the checkers that failed as the parameters meant them to; absent if none did. */
  readonly expectedFailures?: readonly string[];
  /** The first checker's that has one. */
  readonly warning?: Warning;
  /** The user's checkers that compared nothing. */
  readonly idle: readonly IdleChecker[];
  readonly hash: string;
}

/** A fault injected while a node was paused may take effect only after it resumes, so the world is healed twice. */
const SECOND_HEAL_US = 500_000;
/** The healthy phase lasts up to this much longer while a check is undecided. Two calls can time out in that time. */
const EXTENSION_MAX_US = 12_000_000;

/** The faulty phase under a nemesis, then the healthy phase. */
export function runSeed(options: SeedOptions): SeedOutcome {
  const run = createRun(options, options.planned ?? []);
  const { world } = run;
  const { seed, faultsUs, meanGapUs, kinds = world.scenario.faultModel?.kinds } = options;
  const nemesis = new Nemesis(
    { seed, meanGapUs, untilUs: faultsUs, actions: world.scenario.actions, kinds },
    world.nodes.length,
  );
  if (kinds === undefined) {
    carryOut(run, membershipFault(world, faultsUs), faultsUs - 2);
    carryOut(run, failoverFault(world, faultsUs), faultsUs - 2);
  }
  const requests = new RequestDrawer(world, faultsUs, meanGapUs);
  for (;;) {
    const next = requests.nextUs < nemesis.nextUs ? requests : nemesis;
    if (next.nextUs >= faultsUs || run.stopped || !passTime(run, next.nextUs) || run.stopped) break;
    // The last fault has taken effect before healing begins.
    carryOut(run, next.injection(world), faultsUs - 2);
  }
  return finish(run, options);
}

/** Runs the seed with the given faults instead of a nemesis. Used to shrink a failing run. */
export function replaySeed(options: SeedOptions, faults: readonly InputRecord[]): SeedOutcome {
  return finish(createRun(options, faults), options);
}

/** Runs the rest of the fault phase, then the healthy phase. Healing inputs are not counted among the faults. */
function finish(run: Run, options: SeedOptions): SeedOutcome {
  const { world } = run;
  const { seed } = options;
  const healthyUs = options.healthyUs + (world.scenario.extraHealthyUs ?? 0);
  const calmUs = Math.max(options.faultsUs, endOfScriptUs(world.scenario.script ?? []));
  let isPassing = passTime(run, calmUs);
  const faults = world.givenInputs();
  // A root supervisor that gives up between the two heals may still be waiting for a child at the second.
  const shuttingDown = new Set<Node>();
  run.onDomainEvent = ({ name, atUs, node: index, data }) => {
    if (name !== "otp.supervisor_gave_up" || atUs < calmUs) return;
    const node = world.nodes[index] as Node;
    if (data.supervisor === node.names.get("root")) shuttingDown.add(node);
  };
  for (const afterUs of [0, SECOND_HEAL_US]) {
    isPassing &&= passTime(run, calmUs + afterUs);
    for (const node of shuttingDown) if (!node.up) shuttingDown.delete(node);
    if (isPassing && !run.stopped) for (const action of healingActions(world)) giveInput(world, action);
  }
  run.onDomainEvent = undefined;
  // The plan of a seeded bug may go on in the healed cluster.
  const quietUs = Math.max(calmUs + longestReplayUs(faults), ...faults.map(({ atUs }) => atUs));
  isPassing &&= passTime(run, quietUs);
  const convergence = new Convergence();
  const waits = world.scenario.checkers.flatMap(({ waitsFor }) => waitsFor ?? []);
  const endUs = Math.max(
    quietUs + healthyUs,
    ...waits.flatMap((one) => [one.fromUs, quietUs + one.healthyUs]),
  );
  const stuck = isPassing ? watchHealth(run, convergence, endUs, shuttingDown) : standstillOf(run);
  const violation = run.checks.firstViolation ?? stuck ?? neverCompared(run);
  const { events, nowUs: untilUs } = world;
  const warning = run.checks.states().find((state) => state.warning)?.warning;
  const outcome = {
    seed,
    events,
    faults,
    inputs: world.givenInputs(),
    untilUs,
    violation,
    idle: idleCheckersOf(run.checks.states()),
    ...(warning && { warning }),
    ...readMistakes(world, violation !== undefined),
    hash: world.hash(),
  };
  const expectedFailures = [
    ...run.checks.states().flatMap(({ id, expectedFailure }) => (expectedFailure === undefined ? [] : [id])),
    ...convergence.expectedFailures,
  ];
  return expectedFailures.length === 0 ? outcome : { ...outcome, expectedFailures };
}

/** A seed says nothing about an invariant that has waited in vain, so it must not pass. */
function neverCompared({ world, checks }: Run): FirstViolation | undefined {
  const waiting = world.scenario.checkers.filter(({ waitsFor }) => waitsFor).map(({ id }) => id);
  const idle = idleCheckersOf(checks.states()).find(({ id }) => waiting.includes(id));
  return (
    idle && {
      atUs: world.nowUs,
      text: `it was not compared: ${idle.reason}`,
      event: undefined,
      checker: idle.id,
    }
  );
}

/** When the scenario's own scripted faults end. The healthy phase starts no earlier. */
function endOfScriptUs(script: readonly InputRecord[]): number {
  return Math.max(0, ...script.map((input) => endOfInputUs(input) + 1));
}

/** Replayed messages may refer to a long-gone leader, so the healthy phase starts after the last has arrived. */
function longestReplayUs(faults: readonly InputRecord[]): number {
  const replays = faults.map(({ action }) => (action.kind === "link_quality" ? (action.replayMs ?? 0) : 0));
  return Math.ceil(1_000 * Math.max(0, ...replays));
}

/** Runs the healthy phase and returns any liveness violation. A node that was shutting down at its start is restarted once. */
function watchHealth(
  run: Run,
  convergence: Convergence,
  untilUs: number,
  shuttingDown: Set<Node>,
): FirstViolation | undefined {
  const { world } = run;
  const endUs = (): number =>
    world.nowUs >= untilUs && (convergence.isUndecided || run.checks.isUndecided())
      ? untilUs + EXTENSION_MAX_US
      : untilUs;
  while (world.nowUs < endUs() && !run.stopped) {
    if (!passTime(run, Math.min(endUs(), world.nowUs + LOOK_EVERY_US))) return standstillOf(run);
    if (run.stopped) break;
    for (const node of shuttingDown)
      if (!node.up && shuttingDown.delete(node))
        giveInput(world, { kind: "restart_node", target: node.name });
    const stuck = convergence.look(world, unansweredIn(run));
    if (stuck === undefined) continue;
    return { atUs: world.nowUs, text: stuck.text, event: undefined, checker: stuck.checker };
  }
  return undefined;
}

function createRun(
  { scenario, parameters, resources, seed, defects }: SeedOptions,
  inputs: readonly InputRecord[],
): Run {
  return retainRun(new Run({ scenario, parameters, resources, seed, defects, inputs, isLean: true }));
}

// Heals all faults of a world, in an order that works.

function healingActions(world: World): Action[] {
  const actions: Action[] = [{ kind: "disarm_all", target: "world" }];
  if (world.nodes.length > 1) {
    actions.push({ kind: "calm_all", target: "network" }, { kind: "heal_all", target: "network" });
  }
  // The cures of a simulation module's faults.
  for (const { kind, family, role, target, whySkipped } of world.scenario.actions ?? []) {
    const cure = { kind, target: "network" } as Action;
    const isOwnCure = family === "custom" && role === "cure" && target === "world";
    if (isOwnCure && whySkipped?.(world, cure) === undefined) actions.push(cure);
  }
  for (const node of world.nodes) actions.push(...healNode(node, world.syncUs));
  return actions;
}

/** The disk first: a node that starts again writes to it. */
function healNode(node: Node, syncUs: number): Action[] {
  const { name: target, disk, clock, slowness } = node;
  const actions: Action[] = [];
  if (disk.mode !== "ok" || disk.syncUs !== syncUs) actions.push({ kind: "storage", target, state: "ok" });
  if (clock !== undefined && (clock.driftPpm !== 0 || clock.offsetUs !== 0))
    actions.push({ kind: "clock", target, offsetMs: 0, driftPpm: 0 });
  if (slowness !== 1) actions.push({ kind: "slow_node", target, factor: 1 });
  if (!node.up) return [...actions, { kind: "restart_node", target }];
  if (node.paused) actions.push({ kind: "resume_node", target });
  return [...actions, ...node.processes().flatMap(healProcess)];
}

function healProcess(process: Process): readonly Action[] {
  const target = process.pid.toString();
  if (process.isHung) return [{ kind: "kill_process", target, reason: "kill" }];
  const resumes = Array.from({ length: process.suspensions }, (): Action => {
    return { kind: "resume_process", target };
  });
  return process.rare?.isPinched === true ? [...resumes, { kind: "unlimit_process", target }] : resumes;
}
