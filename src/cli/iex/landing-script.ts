/** Finds the scripts that call the platform's modules, which `mabeam iex` and `mabeam elixir` give to the landing run's console. */

import { err, ok, type Result } from "#beam/base/index.ts";
import { ENTRY_LENGTH_MAX } from "#beam/world/console.ts";
import { callsPlatform, PLATFORM_CODE_AT_US, removeFences } from "#elixir/console/platform-code.ts";

/** The options of `mabeam iex` that give the page's landing run. */
export const LANDING_OPTIONS = { seed: "42", until: `${PLATFORM_CODE_AT_US / 1e6}s` } as const;

export const LANDING_NOTE =
  "this code calls the platform's modules, so it runs in the console of the page's landing run";

/** The script as one entry. Undefined for one that does not need the platform. */
export function readLandingScript(text: string): Result<string> | undefined {
  if (!callsPlatform(text)) return undefined;
  return text.length > ENTRY_LENGTH_MAX
    ? err(`${LANDING_NOTE}, where an entry may have ${ENTRY_LENGTH_MAX} characters`)
    : ok(removeFences(text).trim());
}
