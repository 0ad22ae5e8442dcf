/** What Elixir code prints. It is a domain event, so it rewinds with the run. */

import type { Term } from "#beam/kernel/index.ts";
import { CONSOLE_TABLE, type ConsoleFigure } from "#beam/world/console.ts";
import { textOf } from "../terms/binaries.ts";
import type { Binary, Tuple } from "../terms/kinds.ts";
import { capture } from "./captures.ts";
import { transcribe } from "./console-state.ts";
import { MACHINE } from "./machine.ts";
import { COST_NS, countWork } from "./work.ts";

export type Output = readonly [device: "stdio" | "stderr", text: Binary];

/** Its data is an `Output`. */
export const OUTPUT_EVENT = "elixir.output";

declare module "#beam/kernel/events.ts" {
  interface DeclaredEvents {
    [OUTPUT_EVENT]: Output;
  }
}

export const outputTextOf = (data: Term): string => textOf((data as Tuple)[1] as Binary);

/** What the body of a module has printed. */
export const COMPILE_TIME_OUTPUT: Tuple[] = [];

export function writeOutput(device: Term, text: Term, figure?: ConsoleFigure): Term {
  if (MACHINE.context !== undefined && capture(MACHINE.context, device, (text as Binary).bytes)) return "ok";
  if (MACHINE.context === undefined) {
    COMPILE_TIME_OUTPUT.push([device, text]);
    return "ok";
  }
  MACHINE.context.emit(OUTPUT_EVENT, [device, text as Binary]);
  if (MACHINE.context.tableExists(CONSOLE_TABLE)) {
    transcribe(
      MACHINE.context,
      { kind: device === "stderr" ? device : "stdio", number: 0, text: textOf(text as Binary) },
      figure,
    );
    // Writing is slow, so it counts as many calls: an endless loop that prints is stopped as soon as any other.
    MACHINE.fuel = 0;
  } else countWork(COST_NS.write);
  return "ok";
}
