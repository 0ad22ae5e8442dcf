/** The message for a name that does not exist. */

import { nearestName } from "../../base/index.ts";
import { quoted } from "./tokens.ts";

/** `there is no variable "lerning_rate"; the nearest is "learning_rate"`. */
export function unknownName(what: string, name: string, known: Iterable<string>): string {
  const nearest = nearestName(name, known);
  const hint = nearest === undefined ? "this scenario has none" : `the nearest is "${nearest}"`;
  return `there is no ${what} ${quoted(name)}; ${hint}`;
}
