/**
 * The roadmap's code for a page's buttons: each debt as an Elixir file before and after its fix, and the three snippets.
 *
 * - `openDebtProgram("calls", "before")` opens a file in the Playground at the line that the fix changes, and runs it.
 * - `runSnippet(session, ROADMAP_SNIPPETS.consensus.text)` enters the snippet in the console of the open run.
 *
 * Both fetch their code when they are called, so a page that imports this file loads only the texts.
 */

import { ensure } from "#beam/base/index.ts";
import { loadCode } from "#worker/load-code.ts";
import type { UserCode } from "#worker/user-code.ts";
import { runStore } from "../../state/hooks.ts";
import { watchRun } from "../../state/run-store.ts";
import type { Session } from "../../state/session.ts";

export { ROADMAP_SNIPPETS } from "#worker/console/roadmap-snippets.ts";

const SOURCES = import.meta.glob<string>("../../../../examples/roadmap/*.exs", {
  query: "?raw",
  import: "default",
  eager: true,
});

function readPair(debt: string): { readonly before: UserCode; readonly after: UserCode } {
  const read = (fileName: string): UserCode => ({
    fileName,
    text: ensure(SOURCES[`../../../../examples/roadmap/${fileName}`], `${fileName} is missing`),
  });
  return { before: read(`${debt}-before.exs`), after: read(`${debt}-after.exs`) };
}

export const DEBT_PROGRAMS = {
  registry: readPair("registry"),
  supervision: readPair("supervision"),
  calls: readPair("calls"),
} as const;

export async function openDebtProgram(
  debt: keyof typeof DEBT_PROGRAMS,
  side: "before" | "after",
): Promise<void> {
  const { before, after } = DEBT_PROGRAMS[debt];
  const fixed = after.text.split("\n");
  const line = 1 + before.text.split("\n").findIndex((text, at) => text !== fixed[at]);
  const isCurrent = watchRun(runStore);
  const { openCode } = await loadCode(() => import("./playground-store.ts"));
  if (isCurrent()) openCode({ ...DEBT_PROGRAMS[debt][side], line, isTrusted: true });
}

export async function runSnippet(session: Session, text: string): Promise<void> {
  const isCurrent = watchRun(runStore);
  const { runOnPlatform } = await loadCode(() => import("../console/platform-console.ts"));
  if (isCurrent()) await runOnPlatform(session, [text]);
}
