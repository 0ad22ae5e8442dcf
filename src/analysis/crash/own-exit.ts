/** Tells whether a child exited by itself or was stopped by its supervisor. It also works for exits whose crash record has been dropped. */

import { EVENT_KIND, isTagged, Pid } from "#beam/kernel/index.ts";
import type { DomainEvent } from "#beam/world/domain-log.ts";
import { whyChain } from "../narration/why.ts";
import type { Run } from "../run/run.ts";

/** Whether the child exited without being stopped by its supervisor. If the trace no longer has the causes, the exit reason decides. */
export function isOwnExit({ world }: Run, { node, seq, data }: DomainEvent<"otp.child_terminated">): boolean {
  const { pid, supervisor, reason } = data;
  if (!(pid instanceof Pid) || (reason !== "shutdown" && reason !== "killed")) return true;
  const causes = whyChain(world.nodes, { node, seq }).records;
  const at = causes.findIndex(({ kind, actor }) => kind === EVENT_KIND.exited && actor === pid.serial);
  const before = causes[at + 1];
  if (at < 0 || before === undefined) return reason !== "shutdown";
  if (before.kind === EVENT_KIND.exit_signal) return before.peer !== supervisor.serial;
  const body = before.payload;
  return !(before.kind === EVENT_KIND.message && isTagged(body, "EXIT") && body[1] === supervisor);
}
