/** What the functions of the platform's API check before they act. A wrong call is a mistake in the user's code, so it throws. */

import { nearestName } from "#beam/base/index.ts";
import type { Context } from "#beam/kernel/index.ts";
import { PLATFORM_ROOT } from "#mabeam/platform/index.ts";

const NAME_LENGTH_MAX = 200;

export function requirePlatform(ctx: Context, caller: string): void {
  if (typeof ctx?.whereis !== "function")
    throw new Error(`${caller} takes a process's ctx as its first argument`);
  if (!ctx.code.has(PLATFORM_ROOT))
    throw new Error(
      `${caller} works only on the platform: put this process into a defineFeature, and run it with definePlatform`,
    );
}

export function requireName(caller: string, what: string, name: unknown): void {
  if (typeof name !== "string" || name === "" || name.length > NAME_LENGTH_MAX)
    throw new Error(`${caller}: ${what} must be a text of 1 to ${NAME_LENGTH_MAX} characters`);
}

export function noSuch(caller: string, what: string, name: string, known: readonly string[]): Error {
  const nearest = nearestName(String(name), known);
  const hint = nearest === undefined ? "no feature declares any" : `did you mean ${nearest}?`;
  return new Error(`${caller}: there is no ${what} "${name}"; ${hint}`);
}
