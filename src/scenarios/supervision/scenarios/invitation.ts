/** Suggests crashing the worker whose siblings restart with it. */

import type { Invite } from "#analysis/run/invitations.ts";
import type { Node } from "#beam/kernel/index.ts";
import { findProcess } from "#beam/world/find-process.ts";
import { readTree } from "#beam/world/read-tree.ts";

export const inviteToCrashWorker: Invite = (world) => {
  const row = readTree(world.nodes[0] as Node).rows.find(({ path }) => path.endsWith("one_for_all/b"));
  const target = row?.process?.pid.toString();
  if (target === undefined || findProcess(world, target) === undefined) return undefined;
  return {
    target,
    label: "Crash worker b",
    action: { kind: "kill_process", target, reason: "crash" },
  };
};
