/** What Elixir code prints. It is a domain event, so it rewinds with the run. */

import type { Term } from "../../engine/kernel/index.ts";
import type { Tuple } from "../terms/kinds.ts";
import { MACHINE } from "./machine.ts";

/** Its data is `{device, binary}`, and the device is `stdio` or `stderr`. */
export const OUTPUT_EVENT = "elixir.output";

/** What the body of a module has printed. */
export const COMPILE_TIME_OUTPUT: Tuple[] = [];

export function writeOutput(device: Term, text: Term): Term {
  if (MACHINE.context === undefined) COMPILE_TIME_OUTPUT.push([device, text]);
  else MACHINE.context.emit(OUTPUT_EVENT, [device, text]);
  return "ok";
}
