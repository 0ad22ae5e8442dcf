/** The output that `capture_io` and `capture_log` collect. */

import type { Context, Pid, Term } from "#beam/kernel/index.ts";
import { binary } from "../terms/binaries.ts";

/** It exists from the first capture on. Its keys count up. */
const TABLE = "$captures";

type Capture = {
  readonly device: Term;
  readonly owner: Pid;
  /** The newest process when it was opened. */
  readonly lastSerial: number;
  readonly bytes: string;
  /** What is left to read, and whether prompts are captured. */
  readonly input?: readonly [text: Term, showsPrompt: Term];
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

/** The innermost capture of `stdio`, or every capture of another device. */
function capturesOf(ctx: Context, device: Term): number[] {
  if (!ctx.tableExists(TABLE)) return [];
  const takes = (one: Capture): boolean =>
    one.device === device && ctx.isAlive(one.owner) && (device !== "stdio" || isInGroup(ctx, one));
  const ids = ctx.tableEntries(TABLE).flatMap(([id, one]) => (takes(one as Capture) ? [id as number] : []));
  return device === "stdio" && ids.length > 0 ? [Math.max(...ids)] : ids;
}

/** False when no capture takes it. */
export function capture(ctx: Context, device: Term, bytes: string): boolean {
  const ids = capturesOf(ctx, device);
  for (const id of ids) writeCaptured(ctx, id, bytes);
  return ids.length > 0;
}

export function putCapturedInput(ctx: Context, id: Term, text: Term, showsPrompt: Term): Term {
  const before = ctx.tableGet(TABLE, id as number) as Capture;
  ctx.tablePut(TABLE, id as number, { ...before, input: [text, showsPrompt] });
  return "ok";
}

/** `{id, text, shows_prompt}` of the capture that the running process reads from, or `nil`. */
export function capturedInput(ctx: Context): Term {
  const [id] = capturesOf(ctx, "stdio");
  if (id === undefined) return null;
  return [id, ...((ctx.tableGet(TABLE, id) as Capture).input ?? [binary(""), true])];
}
