/** The clock of a schedule in edition 1, in which only the timeout of a `receive` in the user's code is rounded. */

import type { Context } from "../../engine/kernel/index.ts";
import { NODE_STORE, putStored, storedAt } from "../runtime/dictionary.ts";
import type { ScheduleClock } from "./seeded-timing.ts";

/** The setting that counts the readings of the clock. */
const READINGS = "clock_readings";

const readingsOn = (ctx: Context): number => (storedAt(ctx, NODE_STORE, READINGS) ?? 0) as number;

export const FIRST_EDITION_CLOCK: ScheduleClock = {
  lateUs: (ctx) => 1000 - ((ctx.now() + readingsOn(ctx)) % 1000),
  lateNoticesUs: () => 0,
  read(ctx) {
    putStored(ctx, NODE_STORE, READINGS, readingsOn(ctx) + 1);
    return readingsOn(ctx);
  },
};
