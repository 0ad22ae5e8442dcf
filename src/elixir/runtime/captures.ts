/** The output that `capture_io` and `capture_log` collect. */

import type { Context, Pid, Term } from "../../engine/kernel/index.ts";

/** It exists from the first capture on. Its keys count up. */
const TABLE = "$captures";

type Capture = {
  readonly device: Term;
  readonly owner: Pid;
  /** The newest process when it was opened. */
  readonly lastSerial: number;
  readonly bytes: string;
};

export function openCapture(ctx: Context, device: Term): number {
  ctx.tableNew(TABLE, { access: "public", outlivesOwner: true });
  const id = ctx.makeRef().serial;
  const lastSerial = ctx.processes().reduce((last, { serial }) => Math.max(last, serial), 0);
  ctx.tablePut(TABLE, id, { device, owner: ctx.self, lastSerial, bytes: "" } satisfies Capture);
  return id;
}

export function closeCapture(ctx: Context, id: Term): string {
  const capture = ctx.tableGet(TABLE, id as number) as Capture | undefined;
  ctx.tableDelete(TABLE, id as number);
  return capture?.bytes ?? "";
}

export function writeCaptured(ctx: Context, id: Term, bytes: string): Term {
  const capture = ctx.tableGet(TABLE, id as number) as Capture | undefined;
  if (capture !== undefined) ctx.tablePut(TABLE, id as number, { ...capture, bytes: capture.bytes + bytes });
  return "ok";
}

/** As with a group leader: the owner, and what it has spawned since. A new process whose ancestor has exited counts too. */
function isInGroup(ctx: Context, { owner, lastSerial }: Capture): boolean {
  let pid: Term = ctx.self;
  while (pid !== undefined && pid !== owner) {
    if (pid === null || (pid as Pid).serial <= lastSerial) return false;
    pid = ctx.processInfo(pid as Pid, "parent");
  }
  return true;
}

/** False when no capture takes it. The innermost capture of `stdio` does, and every capture of `stderr`. */
export function capture(ctx: Context, device: Term, bytes: string): boolean {
  if (!ctx.tableExists(TABLE)) return false;
  const takes = (one: Capture): boolean =>
    one.device === device && ctx.isAlive(one.owner) && (device !== "stdio" || isInGroup(ctx, one));
  const ids = ctx.tableEntries(TABLE).flatMap(([id, one]) => (takes(one as Capture) ? [id as number] : []));
  for (const id of device === "stdio" && ids.length > 0 ? [Math.max(...ids)] : ids)
    writeCaptured(ctx, id, bytes);
  return ids.length > 0;
}
