/** What `run` prints while an Elixir application runs: its output, and the crashes and restarts. */

import { narrate } from "../analysis/narration/narrate.ts";
import type { Run } from "../analysis/run/run.ts";
import { nodeName } from "../engine/base/index.ts";
import { namesOf } from "../host/views/names.ts";

const LINES_MAX = 200;

/** Control characters in a user's text must not reach the terminal. Colours are dropped. */
const printable = (text: string): string => text.replace(/\p{Cc}\[[\d;]*m|[^\P{Cc}\n\t]/gu, "");

/** Returns the function that ends the log. */
export async function printLog(
  run: Run,
  write: (text: string) => void,
  isVerbose: boolean,
): Promise<() => void> {
  const { OUTPUT_EVENT, outputTextOf } = await import("../elixir/index.ts");
  let count = 0;
  run.onDomainEvent = (event) => {
    const isOutput = event.name === OUTPUT_EVENT;
    const told = isOutput
      ? undefined
      : narrate(event, namesOf(run).nameOf, "operator", run.world.scenario.messages);
    if (!isOutput && (told === undefined || told.importance < 2)) return;
    if (++count > LINES_MAX && !isVerbose) return;
    const text = told?.text ?? outputTextOf(event.data).replace(/^\n\d\d:\d\d:\d\d\.\d{3} |\n$/g, "");
    const head = `${(event.atUs / 1e6).toFixed(3).padStart(7)} s ${nodeName(event.node)}  `;
    write(`${head}${printable(text).replaceAll("\n", `\n${" ".repeat(head.length)}`)}\n`);
  };
  return () => {
    if (count > LINES_MAX && !isVerbose) write(`… and ${count - LINES_MAX} more (--verbose prints all)\n`);
  };
}
