/** Virtual times as the command line and the API take them. */

import { err, ok, type Result } from "#beam/base/index.ts";

/** A virtual time from text: "60s", "1500ms", "20us", "2min"; a bare number is seconds. In µs. */
export function parseDuration(text: string): Result<number> {
  const match = /^(\d+(?:\.\d+)?)(?: ?(us|ms|s|min))?$/.exec(text);
  const unitUs = { us: 1, ms: 1_000, s: 1_000_000, min: 60_000_000 }[match?.[2] ?? "s"];
  const us = match === null || unitUs === undefined ? Number.NaN : Math.round(Number(match[1]) * unitUs);
  if (Number.isSafeInteger(us)) return ok(us);
  return err(`"${text}" is not a time; write it like 60s, 1500ms or 2min`);
}
