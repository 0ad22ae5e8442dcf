/**
 * The coordinator, which is the tuning server on the Raft leader's node. Measurements reach it as messages, and it writes them
 * to the log in rounds. Whoever waits for something sends it again, so a new coordinator starts empty and loses nothing.
 */

import { type Context, isTagged, type Term } from "#beam/kernel/index.ts";
import { sumBy } from "#beam/numeric/index.ts";
import { isNewer, overridesHere } from "#foundation/config/index.ts";
import { isQueued, type LogClient, submitOnce } from "#foundation/consensus/index.ts";
import { localView } from "../../../coordination/index.ts";
import { agentsUp, awaitsLateVotes } from "../../../variables/index.ts";
import type { Monitor } from "../../control/index.ts";
import { outliersAmong } from "../../judge/index.ts";
import { stepTrial, watchConditions } from "../../live/index.ts";
import { costUsOf, measurePaired } from "../../measure/index.ts";
import {
  areCurrent,
  type Exploration,
  type Heard,
  isRunning,
  type LoopView,
  liarsTolerated,
  loopOf,
  type Pulse,
  type Report,
  type Trial,
  type TrialRequest,
  TUNING,
  type TuningCommand,
  type Window,
} from "../../model/index.ts";

export type Coordinator = {
  readonly gatherings: readonly Gathering[];
  readonly explorations: readonly Exploration[];
  readonly heard: readonly Heard[];
  /** Since when each running live trial has been in its present round. */
  readonly waits: readonly { readonly key: string; readonly sinceUs: number }[];
  /** The pulses since the last tick of the fast loop, and its state for each study. */
  readonly pulses: readonly (readonly Pulse[])[];
  readonly monitors: readonly Monitor[];
  readonly complaints: readonly Complaint[];
};

/** An agent's report that its model has been ruined since a proposal which has passed its probation. */
type Complaint = { readonly agent: string; readonly proposal: string };

export const NEW_COORDINATOR: Coordinator = {
  gatherings: [],
  explorations: [],
  heard: [],
  waits: [],
  pulses: [],
  monitors: [],
  complaints: [],
};

/** The part of the tuning server's state that coordinating changes. */
export type Coordinating = {
  readonly log: LogClient;
  readonly view: LoopView;
  readonly coordinator: Coordinator;
};

export type ToCoordinator =
  | readonly ["request", TrialRequest]
  | readonly ["report", Report]
  | readonly ["exploration", Exploration]
  | readonly ["pulses", readonly Pulse[]]
  | readonly ["complaint", Complaint]
  | readonly ["windows", node: number, readonly Window[]];

const EXPLORATIONS_MAX = 32;
/** A node that has not reported for so long takes no part. */
const FRESH_US = 1_200_000;

function freshOf(ctx: Context, heard: readonly Heard[]): readonly Heard[] {
  return heard.filter(({ atUs }) => ctx.now() - atUs < FRESH_US);
}

/** One command for each key is under way at a time. */
export function submit<S extends Coordinating>(
  ctx: Context,
  state: S,
  key: string,
  command: TuningCommand | undefined,
): S {
  if (command === undefined) return state;
  return { ...state, log: submitOnce(ctx, state.log, [TUNING, command as Term, ctx.systemTimeUs()], key) };
}

export function revised<S extends Coordinating>(state: S, fields: Partial<Coordinator>): S {
  return { ...state, coordinator: { ...state.coordinator, ...fields } };
}

export function isForCoordinator(message: Term): message is ToCoordinator {
  return ["request", "report", "exploration", "pulses", "complaint", "windows"].some((tag) =>
    isTagged(message, tag),
  );
}

export function receive<S extends Coordinating>(ctx: Context, state: S, message: ToCoordinator): S {
  const { explorations, heard } = state.coordinator;
  switch (message[0]) {
    case "request": {
      const { proposal, changes } = message[1];
      const key = `request:${proposal}:${JSON.stringify(changes.map(({ variable, value }) => (proposal === null ? variable : value)))}`;
      return submit(ctx, state, key, { kind: "request", ...message[1] });
    }
    case "report":
      return gather(ctx, state, message[1]);
    case "exploration":
      return revised(state, { explorations: [...explorations, message[1]].slice(-EXPLORATIONS_MAX) });
    case "pulses":
      return revised(state, { pulses: [...state.coordinator.pulses, message[1]] });
    case "complaint": {
      const { agent, proposal } = message[1];
      const complaints = [...state.coordinator.complaints.filter((one) => one.agent !== agent), message[1]];
      const { length } = complaints.filter((one) => one.proposal === proposal);
      if (length <= liarsTolerated(agentsUp(localView(ctx)).length)) return revised(state, { complaints });
      return submit(ctx, revised(state, { complaints: [] }), "ruined", { kind: "ruined", proposal });
    }
    case "windows": {
      const [, node, windows] = message;
      const others = heard.filter((one) => one.node !== node);
      return revised(state, {
        heard: [...others, { node, atUs: ctx.now(), windows }].sort((a, b) => a.node - b.node),
      });
    }
  }
}

function runningIn({ view }: Coordinating, isLive: boolean): readonly Trial[] {
  return view[TUNING].trials.filter((one) => isRunning(one) && (one.source === "live") === isLive);
}

/** Closes the rounds of agents' reports that are complete. */
export function gather<S extends Coordinating>(ctx: Context, before: S, report?: Report): S {
  const running = runningIn(before, false);
  if (running.length === 0 && before.coordinator.gatherings.length === 0) return before;
  let state = before;
  const gatherings = running.map((trial) => {
    const known = gatheringFor(
      ctx,
      trial,
      before.coordinator.gatherings.find((one) => one.trial === trial.number),
    );
    const open = report?.trial === trial.number ? withReceived(known, report) : known;
    const [gathering, command] = advance(ctx, before.view, trial, open);
    state = submit(ctx, state, `round:${trial.number}`, command);
    return gathering;
  });
  return revised(state, { gatherings });
}

/** Twice a second, after the nodes' windows have come. */
export function coordinate<S extends Coordinating>(ctx: Context, before: S): S {
  const { view, coordinator } = before;
  const loop = loopOf(ctx);
  let state = startLiveTrials(ctx, before, true);
  for (const study of loop.studies) {
    const command = watchConditions(ctx, loop, {
      view,
      study,
      heard: freshOf(ctx, coordinator.heard),
    });
    state = submit(ctx, state, `study:${study.id}`, command);
  }
  for (const { id } of loop.interests.length > 0 ? localView(ctx).proposals.filter(awaitsLateVotes) : [])
    state = submit(ctx, state, `count:${id}`, { kind: "count", proposal: id });
  for (const [path, override] of Object.entries(overridesHere(ctx)))
    if (isNewer(override, view[TUNING].configured[path]))
      state = submit(ctx, state, `configured:${path}`, { kind: "configured", path, override });
  const { explorations } = coordinator;
  if (explorations.length === 0 || isQueued(state.log, "explorations")) return state;
  return revised(submit(ctx, state, "explorations", { kind: "explorations", explorations }), {
    explorations: [],
  });
}

/** With `isRound`, those that have started also get their next windows. One trial at a time holds a lease. */
export function startLiveTrials<S extends Coordinating>(ctx: Context, before: S, isRound = false): S {
  const running = runningIn(before, true);
  if (running.length === 0 && before.coordinator.waits.length === 0) return before;
  const leasing = running.filter(({ purpose, isIdle }) => purpose !== "probation" && isIdle === undefined);
  // Of several changes under suspicion, the newest is the likeliest cause.
  const suspect = leasing.findLast(({ purpose }) => purpose === "holdback");
  const first = leasing.find(({ startedUs }) => startedUs !== null) ?? suspect ?? leasing[0];
  const due = running.filter((one) => one === first || !leasing.includes(one));
  const heard = freshOf(ctx, before.coordinator.heard);
  let state = before;
  const waits = due.map((trial) => {
    const key = `${trial.number}:${trial.startedUs}:${trial.rounds}`;
    const wait = before.coordinator.waits.find((one) => one.key === key) ?? { key, sinceUs: ctx.now() };
    // Between two rounds, the other nodes' windows may still be on their way.
    if (isRound || (trial.startedUs === null && heard.length >= loopOf(ctx).nodes)) {
      const command = stepTrial(ctx, loopOf(ctx), {
        view: before.view,
        trial,
        heard,
        waitedUs: ctx.now() - wait.sinceUs,
      });
      state = submit(ctx, state, `round:${trial.number}`, command);
    }
    return wait;
  });
  return revised(state, { waits });
}

/** Tells the others where to send their measurements. */
export function announce<S extends Coordinating>(ctx: Context, state: S): S {
  if (state.view[TUNING].coordinator === ctx.node) return state;
  return submit(ctx, state, "lead", { kind: "lead", node: ctx.node });
}

// The coordinator's part in trials that agents measure: it gathers a round of reports, checks the outliers, and writes the round to the log.

/** The reports that have come for a trial's next round. */
export type Gathering = {
  readonly trial: number;
  readonly round: number;
  readonly reports: readonly Report[];
  readonly sinceUs: number;
  /** When the round closes, unless all agents report sooner. */
  readonly closesUs: number | null;
  /** Once it is closed: when the audits are over. */
  readonly readyUs: number | null;
};

/** How long the others may take after a majority of the agents has reported, and after the first has. */
const WAIT_US = { majority: 300_000, first: 1_500_000 } as const;
/** Without any report for so long beyond the time of a measurement, the trial is given up. */
const SILENCE_US = 8_000_000;

function gatheringFor(ctx: Context, trial: Trial, known: Gathering | undefined): Gathering {
  if (known?.round === trial.rounds + 1) return known;
  // A report that came too late for its round counts in the next.
  const late = (known?.reports ?? []).filter(({ agent, round }) =>
    trial.agents.every((one) => one.agent !== agent || one.round < round),
  );
  const next = {
    trial: trial.number,
    round: trial.rounds + 1,
    sinceUs: ctx.now(),
    closesUs: null,
    readyUs: null,
  };
  return { ...next, reports: known?.readyUs === null ? late : [] };
}

function withReceived(gathering: Gathering, report: Report): Gathering {
  if (gathering.readyUs !== null) return gathering;
  // Only the coordinator audits.
  const { audit: _claimed, ...own } = report;
  return { ...gathering, reports: [...gathering.reports.filter(({ agent }) => agent !== report.agent), own] };
}

/** The gathering a moment later, and the command to submit if its round is complete. */
function advance(
  ctx: Context,
  view: LoopView,
  trial: Trial,
  before: Gathering,
): readonly [Gathering, TuningCommand?] {
  const nowUs = ctx.now();
  const costUs = costUsOf(loopOf(ctx), trial.changes);
  if (before.reports.length === 0)
    return nowUs - before.sinceUs < SILENCE_US + 2 * costUs
      ? [before]
      : [before, { kind: "give_up", trial: trial.number }];
  let gathering = before;
  if (gathering.readyUs === null) {
    const [count, team] = [gathering.reports.length, agentsUp(localView(ctx)).length];
    const waitUs = count >= team ? 0 : count > team / 2 ? WAIT_US.majority : WAIT_US.first + costUs;
    gathering = { ...gathering, closesUs: Math.min(gathering.closesUs ?? nowUs + waitUs, nowUs + waitUs) };
    if (nowUs < (gathering.closesUs ?? 0)) return [gathering];
    const reports = audited(ctx, view, trial, gathering.reports);
    // The audits run side by side on the node's schedulers.
    const auditUs = costUs * Math.ceil(sumBy(reports, ({ audit }) => (audit ? 1 : 0)) / ctx.schedulers);
    gathering = { ...gathering, reports, readyUs: nowUs + auditUs };
  }
  if (nowUs < (gathering.readyUs ?? 0)) return [gathering];
  const { round, reports } = gathering;
  return [gathering, { kind: "reports", trial: trial.number, round, reports }];
}

/** Repeats each outlying measurement with its agent's random numbers, place and time. */
function audited(ctx: Context, view: LoopView, trial: Trial, reports: readonly Report[]): readonly Report[] {
  if (trial.source !== "measure") return reports;
  const isRefuted = ({ agent }: Report): boolean =>
    trial.agents.some((one) => one.agent === agent && one.audit === "refuted");
  const outliers = outliersAmong(
    reports.filter((one) => !isRefuted(one)),
    trial.agents,
  );
  return reports.map((report) => {
    // The log drops a report that was measured under other versions.
    if (!outliers.includes(report) || !areCurrent(view, report.basis)) return report;
    const repeated = report.sampling && measurePaired(loopOf(ctx), view, trial.changes, report.sampling);
    const isSame = repeated?.gain === report.gain && repeated.variance === report.variance;
    return { ...report, audit: isSame ? "confirmed" : "refuted" };
  });
}
