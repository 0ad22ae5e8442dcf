/** Disk writes for services that must keep running when the disk is full or read-only. */

import { type Context, putDoubleWritten, Raise, type Term } from "../../../engine/kernel/index.ts";

/** Writes a record that survives a crash; read it with `getDoubleWritten`. False if the disk refused. */
export function tryPersist(ctx: Context, key: string, value: Term): boolean {
  try {
    putDoubleWritten(ctx, key, value);
    return true;
  } catch (raised) {
    if (!(raised instanceof Raise)) throw raised;
    return false;
  }
}
