/** The coordinator's part in trials that agents measure: it gathers a round of reports, checks the outliers, and writes the round to the log. */

import type { Context } from "../../../../engine/kernel/index.ts";
import { sumBy } from "../../../../engine/numeric/index.ts";
import { localView } from "../../../mabeam/coordination/index.ts";
import { agentsUp } from "../../../mabeam/variables/index.ts";
import { outliersAmong } from "../../../tuning/judge/index.ts";
import { costUsOf, measurePaired } from "../../../tuning/measure/index.ts";
import type { Report, TuningCommand } from "../../../tuning/model/index.ts";
import { areCurrent, type LoopView, loopOf, type Trial } from "../../../tuning/model/index.ts";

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

export function gatheringFor(ctx: Context, trial: Trial, known: Gathering | undefined): Gathering {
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

export function withReceived(gathering: Gathering, report: Report): Gathering {
  if (gathering.readyUs !== null) return gathering;
  // Only the coordinator audits.
  const { audit: _claimed, ...own } = report;
  return { ...gathering, reports: [...gathering.reports.filter(({ agent }) => agent !== report.agent), own] };
}

/** The gathering a moment later, and the command to submit if its round is complete. */
export function advance(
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
