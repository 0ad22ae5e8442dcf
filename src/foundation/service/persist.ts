/**
 * Disk writes for services that must keep running when the disk is full or read-only.
 *
 * A node with a disk watch also keeps Raft and the agents' stores running, and remembers a refusal until a write succeeds.
 */

import { type Context, putDoubleWritten, Raise, type Term } from "#beam/kernel/index.ts";

const DISK_WATCH = "disk_watch";
const REFUSED_ROW = "refused";
const PROBE_KEY = "disk_probe";

/** Seeded bug: a refused write is not remembered. */
const FORGETS_REFUSAL = "disk_refusal_not_noted";

/** To be called in the `init` of the root supervisor. */
export function installDiskWatch(ctx: Context): void {
  ctx.tableNew(DISK_WATCH, { access: "public" });
}

function hasDiskWatch(ctx: Context): boolean {
  return ctx.tableExists(DISK_WATCH);
}

/** Runs `write`, which must do nothing but write to the disk. False if the disk refused. */
function tryWrite(ctx: Context, write: () => void): boolean {
  try {
    write();
    return true;
  } catch (raised) {
    if (!(raised instanceof Raise)) throw raised;
    if (hasDiskWatch(ctx) && !ctx.hasDefect(FORGETS_REFUSAL)) ctx.tablePut(DISK_WATCH, REFUSED_ROW, true);
    return false;
  }
}

/** The same on a node with a disk watch. On any other, a refusal crashes the process. */
export function writeUnlessRefused(ctx: Context, write: () => void): boolean {
  if (hasDiskWatch(ctx)) return tryWrite(ctx, write);
  write();
  return true;
}

/** Writes a record that survives a crash; read it with `getDoubleWritten`. False if the disk refused. */
export function tryPersist(ctx: Context, key: string, value: Term): boolean {
  return tryWrite(ctx, () => putDoubleWritten(ctx, key, value));
}

/** Asks by a small write, before work that must not be left half done. Always true without a disk watch. */
export function mayWrite(ctx: Context): boolean {
  return !hasDiskWatch(ctx) || tryWrite(ctx, () => ctx.diskPut(PROBE_KEY, null));
}

/** It probes only after a refusal, because on a slow disk every write holds the node's messages back. */
export function isDiskRefusing(ctx: Context): boolean {
  if (!ctx.tableHas(DISK_WATCH, REFUSED_ROW)) return false;
  if (!mayWrite(ctx)) return true;
  ctx.tableDelete(DISK_WATCH, REFUSED_ROW);
  return false;
}
