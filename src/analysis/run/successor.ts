/** Finds the process that a supervisor started in place of a dead one, so that the inspector and late clicks follow the restart. */

import type { DeclaredEvents } from "#beam/kernel/index.ts";
import { parsePid } from "#beam/world/faults/targets.ts";
import { findProcess } from "#beam/world/find-process.ts";
import type { Action } from "#beam/world/input.ts";
import { readQuorumStatus } from "#foundation/consensus/index.ts";
import type { Run } from "./run.ts";

/** The fields of a supervisor's event about a child that exited or was restarted. */
type News = DeclaredEvents["otp.child_terminated" | "otp.child_restarted"];

/** The newest replacement of this process, as far as the event log goes back; undefined if it has none. */
export function successorOf({ domain }: Pick<Run, "domain">, target: string): string | undefined {
  let current = target;
  let place: News | undefined;
  for (const { name, data: news } of domain.since(0)) {
    if (name !== "otp.child_terminated" && name !== "otp.child_restarted") continue;
    if (name === "otp.child_terminated") {
      if (`${news.pid}` === current) place = news;
    } else if (news.previous === undefined ? isSamePlace(place, news) : `${news.previous}` === current) {
      current = `${news.pid}`;
      place = undefined;
    }
  }
  return current === target ? undefined : current;
}

/** Redirects the action to the target's successor. Unchanged if the target is alive, is no process, or has no live successor. */
export function aimedAtLiving(run: Pick<Run, "world" | "domain">, action: Action): Action {
  const { target } = action;
  if (parsePid(target) === undefined || findProcess(run.world, target) !== undefined) return action;
  const successor = successorOf(run, target);
  const isAlive = successor !== undefined && findProcess(run.world, successor) !== undefined;
  return isAlive ? ({ ...action, target: successor } as Action) : action;
}

/** Why a click that was aimed at the leader has come too late; undefined if it has not. */
export function whyMissed({ world }: Pick<Run, "world">, { aimedAtLeader }: Action): string | undefined {
  if (
    aimedAtLeader === undefined ||
    world.nodes[readQuorumStatus(world)?.leader ?? -1]?.name === aimedAtLeader
  )
    return undefined;
  return `That missed: ${aimedAtLeader} is no longer the leader, so nothing was done.`;
}

/** For a restart that names no predecessor. Dynamic children may share an id, but their restarts always name one. */
function isSamePlace(place: News | undefined, { supervisor, id }: News): boolean {
  return place !== undefined && place.supervisor === supervisor && place.id === id && id !== undefined;
}
