/** A last-writer-wins number: merging discards the older version. Timestamps decide, and names break ties. */

import { err, ok } from "../../../../engine/base/index.ts";
import type { Mergeable } from "../../../../platform/foundation/shared-data/index.ts";

export type Written = { readonly value: number; readonly atUs: number; readonly by: string };

/** Operation: `["add", n, clockUs]`. */
export const LAST_WRITE: Mergeable<Written> = {
  initial: { value: 0, atUs: 0, by: "" },
  apply({ value, atUs }, by, [verb, n, clockUs]) {
    if (verb !== "add" || typeof n !== "number" || typeof clockUs !== "number")
      return err("add, a number, and the time by the clock on the wall");
    // A clock that is behind must not make this write lose to the one that it follows.
    return ok({ value: value + n, atUs: Math.max(clockUs, atUs + 1), by });
  },
  merge: (a, b) => (b.atUs > a.atUs || (b.atUs === a.atUs && b.by > a.by) ? b : a),
  valueOf: ({ value }) => value,
};
