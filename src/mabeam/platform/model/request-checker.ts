/** What the platform's replicated state must show once the log has granted a user's request. */

import { nodeName } from "#beam/base/index.ts";
import type { Term } from "#beam/kernel/index.ts";
import type { Checker } from "#beam/world/checkers/checker.ts";
import type { Action } from "#beam/world/input.ts";
import { lastRequestWins } from "#foundation/consensus/index.ts";
import { type Member, memberOf, type TeamState } from "../../agents/roster.ts";
import { variableOf } from "../../variables/index.ts";

const DESIRED: Partial<Record<Action["kind"], Member["desired"]>> = {
  start_agent: "running",
  resume_agent: "running",
  stop_agent: "stopped",
  suspend_agent: "suspended",
  retire_agent: "retired",
};

function whyNotInEffect(action: Action, machineState: Term): string | undefined {
  const team = machineState as TeamState;
  const { kind, target } = action;
  if (kind === "freeze" || kind === "release") {
    const isFrozen = variableOf(team, target)?.isFrozen === true;
    return isFrozen === (kind === "freeze") ? undefined : `${target} is ${isFrozen ? "" : "not "}frozen`;
  }
  const member = memberOf(team.roster, target);
  if (member === undefined) return undefined;
  const home = nodeName(member.home);
  if (action.kind === "migrate_agent" && action.to[0] !== home) return `the home of ${target} is ${home}`;
  return (DESIRED[kind] ?? member.desired) === member.desired ? undefined : `${target} is ${member.desired}`;
}

export const requestsInOrder: Checker = lastRequestWins(whyNotInEffect);
