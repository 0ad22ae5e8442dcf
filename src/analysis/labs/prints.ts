/**
 * What a solution has printed. Elixir's output is a domain event. TypeScript's `console` leaves observations, which change
 * neither the run nor its hash.
 */

import { decodeBytes, nodeName } from "#beam/base/index.ts";
import type { Context, ObservationLog } from "#beam/kernel/index.ts";
import { recentEventsOfNames } from "../run/event-index.ts";
import type { Run } from "../run/run.ts";
import type { LabPrint } from "./results.ts";

/**
 * Printed lines of a solution's run that can be shown: the newest.
 * @limit Labs
 */
export const PRINTS_MAX = 1_000;
const LINE_LENGTH_MAX = 500;
const WRITE_LENGTH_MAX = 2_000;
const CONSOLE: ObservationLog = { name: "lab.console", keysKept: PRINTS_MAX };

export function notePrint(ctx: Context, text: string): void {
  ctx.observe(CONSOLE, "now", text.slice(0, LINE_LENGTH_MAX));
}

function consoleWritesOf({ world }: Run): readonly LabPrint[] {
  return world.nodes.flatMap(({ name: node, observations }) =>
    [...(observations.read()[CONSOLE.name] ?? [])].map(([atUs, texts]) => ({
      atUs,
      node,
      text: texts.filter((text) => typeof text === "string").join("\n"),
    })),
  );
}

/** `IO.write` leaves its line open, so a node's writes of one instant are joined. */
function elixirWritesOf({ domain }: Run): readonly LabPrint[] {
  const writes = new Map<string, LabPrint>();
  for (const { atUs, node, data } of recentEventsOfNames(domain, "elixir.output")) {
    // A TypeScript solution can emit anything under this name.
    const bytes: unknown = data?.[1]?.bytes;
    if (typeof bytes !== "string") continue;
    // The cut must not fall inside a UTF-8 character.
    const kept =
      bytes.length > WRITE_LENGTH_MAX
        ? bytes.slice(0, WRITE_LENGTH_MAX).replace(/[\xc0-\xff][\x80-\xbf]*$|$/, "...\n")
        : bytes;
    const text = decodeBytes(Uint8Array.from(kept, (byte) => byte.charCodeAt(0)));
    const key = `${node} ${atUs}`;
    writes.set(key, { atUs, node: nodeName(node), text: (writes.get(key)?.text ?? "") + text });
  }
  return [...writes.values()];
}

/** The newest lines that are not blank, oldest first. `count` must be positive. */
export function printsOf(run: Run, count = PRINTS_MAX): readonly LabPrint[] {
  return [...consoleWritesOf(run), ...elixirWritesOf(run)]
    .sort((a, b) => a.atUs - b.atUs)
    .flatMap((write) =>
      write.text.split("\n").map((line) => ({ ...write, text: line.slice(0, LINE_LENGTH_MAX) })),
    )
    .filter(({ text }) => text.trim() !== "")
    .slice(-count);
}
