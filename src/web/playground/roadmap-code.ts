/**
 * The roadmap's code for a page's buttons: each debt as an Elixir file before and after its fix, and the three snippets.
 *
 * - `openDebtProgram(DEBT_PROGRAMS.calls.before)` opens a file in the Playground, and runs it.
 * - `runSnippet(session, ROADMAP_SNIPPETS.consensus.text)` opens the landing run with the snippet in its console.
 *
 * Both fetch their code when they are called, so a page that imports this file loads only the texts.
 */

import { ensure } from "../../engine/base/index.ts";
import { loadCode } from "../../host/load-code.ts";
import type { UserCode } from "../../host/user-code.ts";
import type { Session } from "../state/session.ts";

export { ROADMAP_SNIPPETS } from "../../host/console/roadmap-snippets.ts";

const SOURCES = import.meta.glob<string>("../../../examples/roadmap/*.exs", {
  query: "?raw",
  import: "default",
  eager: true,
});

function readPair(debt: string): { readonly before: UserCode; readonly after: UserCode } {
  const read = (fileName: string): UserCode => ({
    fileName,
    text: ensure(SOURCES[`../../../examples/roadmap/${fileName}`], `${fileName} is missing`),
  });
  return { before: read(`${debt}-before.exs`), after: read(`${debt}-after.exs`) };
}

export const DEBT_PROGRAMS = {
  registry: readPair("registry"),
  supervision: readPair("supervision"),
  calls: readPair("calls"),
} as const;

export async function openDebtProgram(program: UserCode): Promise<void> {
  const { openCode } = await loadCode(() => import("./playground-store.ts"));
  openCode({ ...program, isTrusted: true });
}

export async function runSnippet(session: Session, text: string): Promise<void> {
  const { runOnLandingRun } = await loadCode(() => import("../console/landing-console.ts"));
  await runOnLandingRun(session, [text]);
}
