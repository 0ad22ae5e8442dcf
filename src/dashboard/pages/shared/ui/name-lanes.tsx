/** For each name, what a lookup has returned, from left to right. A gap may last microseconds, so widths show order and not duration. */

import type { ReactNode } from "react";
import { formatSeconds } from "#analysis/figures/numbers.ts";
import { labelAgent, listedUpTo, SECOND_US } from "#beam/base/index.ts";
import type { LookupLane, NameLane, NamePeriod } from "#worker/assigns/registry.ts";
import { formatCount, formatDuration, unbroken } from "../../../parts/widgets/format.ts";
import "./name-lanes.css";

const NOT_FOUND = "not found";
const NODES_MAX = 5;

const GAP_CAUSES: Readonly<Record<NonNullable<NamePeriod["left"]>["cause"], string>> = {
  unregistered: "unregistered",
  stopped: "holder stopped",
  crashed: "holder crashed",
  node_down: "node went down",
  table_lost: "registry lost its table",
  conflict: "lost a conflict",
};

/** "120 µs". Several events can happen at one virtual instant. */
export function describeLength({ fromUs, toUs }: NamePeriod, nowUs: number): string {
  const lengthUs = (toUs ?? nowUs) - fromUs;
  return lengthUs === 0 ? "an instant" : formatDuration(lengthUs);
}

/** What a lookup returns in a period. */
function describeAnswer({ pids, holderCount }: NamePeriod): string {
  const more = holderCount > pids.length ? ` and ${formatCount(holderCount - pids.length)} more` : "";
  return holderCount === 0 ? NOT_FOUND : pids.join(" ") + more;
}

/** Why a lookup returns that. */
function explainPeriod({ periods, purpose }: LookupLane, place: number, nowUs: number): string {
  const period = periods[place] as NamePeriod;
  const { holderCount, pids, left, fromUs, failedRestarts } = period;
  const before = periods.slice(0, place).findLast((one) => one.holderCount > 0);
  if (holderCount === 0) {
    const length = `for ${describeLength(period, nowUs)}`;
    return left === null || before?.failedRestarts ? length : `${length}: ${GAP_CAUSES[left.cause]}`;
  }
  if (failedRestarts) return failedRestarts === 1 ? "failed restart" : `${failedRestarts} failed restarts`;
  if (holderCount > 1) return `${formatCount(holderCount)} holders`;
  if (before !== undefined) return before.pids.includes(pids[0] ?? "") ? "same process" : "new process";
  return (periods.length === 1 && purpose) || `from ${unbroken(formatSeconds(fromUs / SECOND_US))}`;
}

interface Cell extends Pick<NamePeriod, "state"> {
  readonly key: string;
  readonly answer: string;
  readonly caption: string;
}

/** Where the nodes' answers are known, they take the place of the present period. */
function listCells(lane: LookupLane, nowUs: number | undefined): readonly Cell[] {
  const { periods, answers = [] } = lane;
  const cells = periods.map((period, place) => ({
    key: period.event,
    state: period.failedRestarts ? "free" : period.state,
    answer: describeAnswer(period),
    caption: nowUs === undefined && !period.failedRestarts ? "" : explainPeriod(lane, place, nowUs ?? 0),
  }));
  const now = periods.at(-1);
  if (now === undefined || answers.length === 0) return cells;
  const byNode = answers.map(
    ({ nodes, pid }): Cell => ({
      key: nodes.join(),
      state: now.holderCount > 0 === (pid !== null) ? now.state : pid === null ? "lost" : "conflict",
      answer: pid ?? NOT_FOUND,
      caption: `now on ${listedUpTo(NODES_MAX, nodes)}`,
    }),
  );
  return [...cells.slice(0, -1), ...byNode];
}

interface NameLanesProps {
  readonly lanes: readonly (NameLane | LookupLane)[];
  /** With it, the lanes are a page's picture, in which each answer has its reason and the first lane stands out. */
  readonly nowUs?: number;
}

export function NameLanes({ lanes, nowUs }: NameLanesProps): ReactNode {
  return (
    <ul className="name-lanes" data-large={nowUs !== undefined}>
      {lanes.map((lane) => (
        <li key={lane.id} data-agent={labelAgent(lane.label) !== lane.label}>
          <b translate="no">{lane.label}</b>
          <dl>
            {listCells(lane, nowUs).map(({ key, state, answer, caption }) => (
              <div key={key} data-state={state}>
                <dt>{caption}</dt>
                <dd>{answer}</dd>
              </div>
            ))}
          </dl>
        </li>
      ))}
    </ul>
  );
}
