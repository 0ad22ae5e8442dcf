/** The journal parser for the page, which must give the command line's verdicts. Load it on demand: it knows every action. */

import type { Result } from "#beam/base/index.ts";
import { type Journal, parseJournal as parseWith } from "#beam/world/journal.ts";
import { ALL_ACTIONS } from "#catalog/actions.ts";

export { isOfOtherEngine } from "#beam/world/journal.ts";

export function parseJournal(text: string): Result<Journal> {
  return parseWith(text, ALL_ACTIONS);
}
