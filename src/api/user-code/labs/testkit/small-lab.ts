/** A small lab and its solutions as text, with parts that a test replaces. */

import { type CheckOptions, checkSteps, runSeed } from "#analysis/labs/check.ts";
import { type LabSession, stageOf } from "#analysis/labs/lab.ts";
import type { LabResult } from "#analysis/labs/results.ts";
import type { UserCode } from "#worker/user-code.ts";
import { loadLab, loadSolution } from "../load-lab.ts";

/** Its client sends 1, 2 and 3 to `echo` on n1. `more` overrides options. */
export const echoLab = (more = ""): UserCode => ({
  fileName: "echo.lab.ts",
  text: `import { defineLab } from "mabeam-live";
const stage = (more) => [{ id: "only", title: "Only", points: 100, seeds: 1, ...more }];
const answers = { id: "answers", kind: "progress", title: "All come back.",
  check: (history) => history.named("echoed").length === 3 ? undefined : "Some did not come back." };
export default defineLab({
  id: "echo", title: "Echo", task: "Echo.", server: "echo", servers: 2, durationMs: 500,
  *client(lab) {
    for (const number of [1, 2, 3]) {
      yield* lab.sleep(100);
      const answer = yield* lab.call("n1", number, 50);
      if (answer.ok && answer.value !== number) lab.reject("The reply was " + lab.show(answer.value) + ".");
      if (answer.ok) lab.record("echoed", number);
    }
  },
  checks: [answers],
  stages: stage({}),
  ${more}
});`,
});

/** `body` is that of `handleCall`, on line 5. */
export const typescriptEcho = (body = "return reply(request, state);"): UserCode => ({
  fileName: "echo.ts",
  text: `import { address, call, cast, defineServer, defineSolution, noreply, reply, serverChild, started } from "mabeam-live";
const echo = defineServer("echo", {
  init: (ctx, config) => started(config),
  *handleCall(ctx, request, from, state) {
    ${body}
  },
  handleCast(ctx, request, state) { for (const node of [...state.servers, ...state.servers]) cast(ctx, address("echo", node), request); return noreply(state); },
});
export default defineSolution("echo", { modules: [echo], start: (config) => serverChild(echo, config) });`,
});

/** `body` is that of `handle_call`, on line 7. */
export const elixirEcho = (body = "{:reply, request, state}"): UserCode => ({
  fileName: "echo.ex",
  text: `defmodule Echo do
  use GenServer
  use MABEAM.Lab, id: "echo"
  def start_link(config), do: GenServer.start_link(__MODULE__, config, name: :echo)
  def init(config), do: {:ok, config}
  def handle_call(request, from, state) do
    ${body}
  end
  def spin(n), do: spin(n + 1)
end`,
});

export function edited(file: UserCode, old: string, replacement: string): UserCode {
  if (!file.text.includes(old)) throw new Error(`${file.fileName} does not contain ${old}`);
  return { ...file, text: file.text.replace(old, replacement) };
}

export async function check(lab: UserCode, solution: UserCode, seed = 1) {
  return checkSolution(await loadSolution(loadLab(lab), solution), { seed });
}

/** "check: cause" of the first stage, or "passed". */
export async function verdictOf(lab: UserCode, solution: UserCode): Promise<string> {
  const failure = (await check(lab, solution)).stages[0]?.failure;
  return failure ? `${failure.check}: ${failure.cause}` : "passed";
}

// Checks a solution at once, without reporting progress.

export function checkSolution(session: LabSession, options: CheckOptions): LabResult {
  const steps = checkSteps(session, options);
  for (;;) {
    const step = steps.next();
    if (step.done === true) return step.value;
  }
}

/** The check that fails first in a stage. It runs a check's seeds, but shrinks nothing. */
export function failedCheck(session: LabSession, stage: string, firstSeed = 1): string | undefined {
  for (let seed = firstSeed; seed < firstSeed + stageOf(session.lab, stage).seeds; seed++) {
    const { violation } = runSeed(session, stage, seed);
    if (violation !== undefined) return violation.check;
  }
  return undefined;
}
