/**
 * The tuning server of a node. It follows the loop's state in the Raft log, applies agreed and leased values to the node's
 * settings, measures the node's live metrics, and nudges the agents. On the leader's node it is also the coordinator.
 */

import { type Context, isTagged, type Module, type Term } from "#beam/kernel/index.ts";
import { defineServer, noreply, started } from "#beam/otp/index.ts";
import { type Lease, pinsHere, setPins } from "#foundation/config/index.ts";
import { handleLogMessage, type LogStep, openLog, tickLog } from "#foundation/consensus/index.ts";
import { asService, HEALTHY, type HealthCheck } from "#foundation/service/index.ts";
import { localView } from "../../../coordination/index.ts";
import { agentsUp, variableOf } from "../../../variables/index.ts";
import { areSameValues } from "../../memory/index.ts";
import {
  areCurrent,
  controlledValues,
  holdsLease,
  isOverridden,
  isRunning,
  LEASE_US,
  type Loop,
  type LoopView,
  loopOf,
  nameOf,
  PULSE_US,
  pathOf,
  studyOf,
  type Trial,
  TUNER,
  TUNING,
  TUNING_BUGS,
  winnersOf,
} from "../../model/index.ts";
import { plannerOf } from "../agent/turns.ts";
import { observeStep, WINDOW_LOG } from "../evidence-log.ts";
import { observeGoals } from "../goal-log.ts";
import {
  announce,
  type Coordinating,
  coordinate,
  gather,
  isForCoordinator,
  NEW_COORDINATOR,
  receive,
  startLiveTrials,
} from "./coordinator.ts";
import { narrate } from "./narrate.ts";
import { type Counts, listPulsedStudies, runFastLoop, sendPulse } from "./pulse.ts";
import { NO_VIEW, NUDGE, tellCoordinator, VIEW_ROW } from "./view.ts";
import { closeWindow, newRecorder, notePoint, type Recorder } from "./windows.ts";

type TuningServer = Coordinating & {
  readonly ticks: number;
  readonly recorder: Recorder;
  readonly counts: Counts | null;
};

/** A window is two ticks. */
const TICK_US = 250_000;
/** For the other nodes' windows and pulses to arrive, and for the config server to take new pins. */
const DELAY_US = { coordinate: 60_000, react: 15_000, look: 2_000 } as const;

export const ROLLED_BACK = "change_rolled_back";
const ALERT_US = 5_000_000;

function tick(ctx: Context, before: TuningServer): TuningServer {
  // On the grid of the clock, so that the windows of all nodes cover the same time.
  ctx.startTimer(TICK_US - (ctx.now() % TICK_US), ctx.self, "tick");
  const loop = loopOf(ctx);
  const ticks = Math.floor(ctx.now() / TICK_US);
  let state = onLog(ctx, { ...before, ticks }, tickLog(ctx, before.log));
  const { view, log } = state;
  let recorder = notePoint(ctx, loop, view, state.recorder);
  if (Math.floor(ticks / 2) > Math.floor(before.ticks / 2)) {
    const open = recorder;
    recorder = closeWindow(ctx, loop, open);
    const window = recorder.windows.at(-1);
    if (loop.studies.length > 0 && window?.endUs === recorder.startUs) {
      ctx.observe(WINDOW_LOG, "now", window);
      observeGoals(ctx, loop, view, [open, recorder]);
    }
    const isWanted =
      loop.studies.length > 0 || view[TUNING].trials.some((one) => isRunning(one) && one.source === "live");
    if (isWanted) tellCoordinator(ctx, view, ["windows", ctx.node, recorder.windows]);
    if (log.isLeader) ctx.sendAfter(DELAY_US.coordinate, ctx.self, "coordinate");
  }
  state = { ...state, recorder };
  nudgeAgents(ctx, view);
  return log.isLeader ? gather(ctx, announce(ctx, state)) : state;
}

function pulse(ctx: Context, state: TuningServer): TuningServer {
  ctx.sendAfter(PULSE_US - (ctx.now() % PULSE_US), ctx.self, "pulse");
  if (state.log.isLeader) ctx.sendAfter(DELAY_US.react, ctx.self, "react");
  return { ...state, counts: sendPulse(ctx, state.view, state.counts) };
}

/** All agents while there is something to measure or vote on, and otherwise the one whose turn it is to plan. */
function nudgeAgents(ctx: Context, view: LoopView): void {
  const variables = localView(ctx);
  const isBusy =
    view[TUNING].trials.some((one) => isRunning(one) && one.source !== "live") ||
    variables.proposals.some(({ state }) => state === "open");
  const mayPlan = loopOf(ctx).studies.length > 0 || winnersOf(view, ctx.systemTimeUs()).length > 0;
  const planner = mayPlan ? plannerOf(ctx, view) : undefined;
  for (const { agent, node } of agentsUp(variables))
    if (node === ctx.node && (isBusy || agent === planner) && ctx.whereis(agent) !== undefined)
      ctx.send(agent, NUDGE);
}

function onLog(ctx: Context, before: TuningServer, { log, news }: LogStep): TuningServer {
  const state = { ...before, log };
  if (news === undefined) return state;
  if (news.kind === "leader") {
    const fresh = { ...state, coordinator: NEW_COORDINATOR };
    return log.isLeader ? announce(ctx, fresh) : fresh;
  }
  const { variables, [TUNING]: tuning } = (
    news.kind === "state" ? news.body : (news.body as Term[])[1]
  ) as LoopView;
  const view = { variables, [TUNING]: tuning };
  ctx.tablePut(TUNER, VIEW_ROW, view);
  if (followLog(ctx, before.view, view, log.index)) ctx.sendAfter(DELAY_US.look, ctx.self, "look");
  const hasMoved = ({ trials }: LoopView[typeof TUNING]): string =>
    trials
      .slice(-8)
      .map(({ number, verdict, source, rounds }) => `${number}${verdict}${source === "live" ? "" : rounds}`)
      .join();
  const hasNews = Object.entries(tuning.studies).some(([id, study]) =>
    (["memory", "control"] as const).some((key) => study[key] !== studyOf(before.view[TUNING], id)[key]),
  );
  if (hasNews || hasMoved(tuning) !== hasMoved(before.view[TUNING])) nudgeAgents(ctx, view);
  if (!log.isLeader) return { ...state, view };
  if (news.kind === "notice" && log.index > before.log.index) {
    narrate(ctx, before.view, view);
    observeStep(ctx, before.view, view);
  }
  return startLiveTrials(ctx, gather(ctx, { ...state, view }));
}

function handle(ctx: Context, message: Term, state: TuningServer): TuningServer {
  if (isTagged(message, "timeout")) return tick(ctx, state);
  if (message === "look")
    return { ...state, recorder: notePoint(ctx, loopOf(ctx), state.view, state.recorder) };
  if (message === "pulse") return pulse(ctx, state);
  if (message === "react") return state.log.isLeader ? runFastLoop(ctx, state) : state;
  if (message === "coordinate") return state.log.isLeader ? coordinate(ctx, state) : state;
  if (isForCoordinator(message)) return state.log.isLeader ? receive(ctx, state, message) : state;
  const step = handleLogMessage(ctx, state.log, message);
  return step === undefined ? state : onLog(ctx, state, step);
}

function health(ctx: Context, { log, view }: TuningServer): HealthCheck {
  const recent = view[TUNING].rollbacks.filter(({ atUs }) => Math.abs(ctx.systemTimeUs() - atUs) < ALERT_US);
  if (!log.isLeader || recent.length === 0) return HEALTHY;
  const subjects = new Set(recent.map(({ changes }) => changes.map(({ variable }) => variable).join(", ")));
  return {
    ...HEALTHY,
    conditions: [...subjects].map((subject) => ({ rule: ROLLED_BACK, subject, value: 1 })),
  };
}

export const tuningServerModule: Module = asService<TuningServer>(
  defineServer<TuningServer>(TUNER, {
    init(ctx) {
      ctx.tableNew(TUNER);
      if (listPulsedStudies(ctx).length > 0) ctx.send(ctx.self, "pulse");
      const log = openLog(ctx, TUNER, { topics: [TUNING] });
      return started(
        tick(ctx, {
          log,
          view: NO_VIEW,
          coordinator: NEW_COORDINATOR,
          ticks: -2,
          counts: null,
          recorder: newRecorder(ctx),
        }),
      );
    },
    handleInfo: (ctx, message, state) => noreply(handle(ctx, message, state)),
  }),
  { health },
);

// Gives a node's config server the values in force of the settings, and those that it holds under the lease of a trial.

/** A winner in an outage keeps the rest of its lease for the vote, because a moment on the old values would fill the queues again. */
function awaitsVote(view: LoopView, { isWide, verdict, study, basis, leaseUntilUs }: Trial): boolean {
  const isWinner = isWide === true && verdict === "better";
  const isControlled = studyOf(view[TUNING], study).control?.value != null;
  return isWinner && !isControlled && areCurrent(view, basis) && view[TUNING].nowUs < leaseUntilUs;
}

function leasedTrial(ctx: Context, view: LoopView): Trial | undefined {
  return view[TUNING].trials.findLast(
    (one) => (holdsLease(one) || awaitsVote(view, one)) && one.leased.includes(ctx.node),
  );
}

/**
 * An old entry must grant nothing, so a lease ends by the coordinator's clock. Renewals that come at the pace at which they
 * were written are no replay, and count in full however far the clocks are apart.
 */
function leaseOf(ctx: Context, loop: Loop, trial: Trial, earlier: Trial | undefined): Lease {
  const { number, changes, purpose, leaseUntilUs } = trial;
  const passedUs = ctx.now() - (pinsHere(ctx)?.lease?.renewedUs ?? ctx.now());
  const isPaced = earlier?.number === number && 2 * passedUs >= Math.abs(leaseUntilUs - earlier.leaseUntilUs);
  const values = changes.map(({ variable, value, baseValue }) => [
    pathOf(loop, variable) ?? variable,
    purpose === "holdback" ? baseValue : value,
  ]);
  const leftUs = ctx.hasDefect(TUNING_BUGS.leaseNeverExpires)
    ? 3_600_000_000
    : Math.min(LEASE_US, isPaced ? LEASE_US : leaseUntilUs - ctx.systemTimeUs());
  return { values: Object.fromEntries(values), renewedUs: ctx.now(), untilUs: ctx.now() + leftUs };
}

/** Returns whether the pins have changed. */
function followLog(ctx: Context, before: LoopView, view: LoopView, index: number): boolean {
  const loop = loopOf(ctx);
  const [earlier, trial] = [leasedTrial(ctx, before), leasedTrial(ctx, view)];
  const known = view[TUNING].configured;
  const pins = pinsHere(ctx);
  // After a restart the server may be shown an older state, while the node's Raft server replays its log.
  if (pins !== undefined && index < pins.index) return false;
  const isSameLease =
    trial === undefined ? pins?.lease === null : trial.leaseUntilUs === earlier?.leaseUntilUs;
  const controlled = controlledValues(view[TUNING]);
  const isSame =
    view.variables === before.variables && areSameValues(controlled, controlledValues(before[TUNING]));
  if (isSameLease && isSame && known === before[TUNING].configured) return false;
  const agreed = loop.settings.flatMap(({ path }) => {
    const variable = variableOf(view, nameOf(loop, path));
    return variable === undefined ? [] : [[path, controlled[variable.spec.name] ?? variable.value]];
  });
  const lease = isSameLease
    ? (pins?.lease ?? null)
    : trial === undefined
      ? null
      : leaseOf(ctx, loop, trial, earlier);
  const adopted = Object.entries(known).filter(
    ([path]) => !isOverridden(view[TUNING], path, variableOf(view, nameOf(loop, path))?.version),
  );
  setPins(ctx, { index, agreed: Object.fromEntries(agreed), known: Object.fromEntries(adopted), lease });
  return true;
}
