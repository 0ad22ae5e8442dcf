/** What the page asks of a console besides its entries. */

import { readTranscript, type Transcript } from "#analysis/console/transcript.ts";
import type { Run } from "#analysis/run/run.ts";
import { err, ok } from "#beam/base/index.ts";
import type { Node } from "#beam/kernel/index.ts";
import { type Completions, consoleSessionOf } from "#beam/world/console.ts";
import type { Driver } from "../driver.ts";
import { loadConsole } from "../load-console.ts";
import type { Reply } from "../protocol.ts";

/** Most entries answer within the first step, and a call to another node within the last. */
const STEPS_US = [100, 900, 4_000, 15_000, 80_000] as const;

/** An entry runs, is queued, or is still on its way to the console's process. */
export function isWaiting({ notes }: Run, node: Node, { lines, unfinished }: Transcript): boolean {
  const given = notes.findLast(
    ({ record: { action } }) => action.kind === "console" && action.target === node.name,
  );
  const isOnItsWay = given !== undefined && given.record.atUs > (lines.at(-1)?.atUs ?? -1);
  return unfinished > 0 || (node.up && isOnItsWay);
}

/**
 * Virtual time that the Playground skips for one entry. An entry that waits longer goes on at the run's speed.
 *
 * @limit Console
 */
const SKIPPED_MAX_US = 65_000_000;
/** Applications start within this time, unless they wait. */
const START_US = 5_000;
const SKIP_STEP_US = 1_000;
/** An entry that does not wait has its answer within this time. */
const PROMPT_ANSWER_US = 50_000;

/** The times to go to, one after another, until the console has answered all its entries or can get no further. */
export function* timesToAnswer(run: Run, node: Node, untilUs = Number.POSITIVE_INFINITY): Generator<number> {
  const { world } = run;
  yield Math.max(world.nowUs + SKIP_STEP_US, START_US);
  for (;;) {
    const transcript = readTranscript(world.nodes, node);
    if (!isWaiting(run, node, transcript)) return;
    const running = transcript.lines.find(({ status }) => status === "running");
    const answer = transcript.lines.findLast(({ kind }) => kind === "result" || kind === "error");
    const sinceUs = Math.max(running?.atUs ?? 0, answer?.atUs ?? 0);
    // Steps grow with the wait, so that a busy run needs few of them.
    const stepUs = Math.max(SKIP_STEP_US, Math.floor((world.nowUs - sinceUs) / 50));
    const nextUs = Math.max(world.nextTimeUs(), world.nowUs + stepUs);
    if (nextUs > Math.min(untilUs, sinceUs + SKIPPED_MAX_US)) return;
    yield nextUs;
  }
}

/**
 * Moves a paused run on until the console has answered, by 100 ms at most. A session skips its waits, also while it plays.
 * True if the answer is still to come.
 */
export function stepToAnswer(driver: Driver, nodeName: string): Reply<boolean> {
  const { run } = driver;
  const node = run.world.nodes.find(({ name }) => name === nodeName);
  const { playing, seekPercent } = driver.driving();
  if (node !== undefined && consoleSessionOf(node) !== undefined) {
    driver.fastForward(timesToAnswer(run, node));
    return ok(isWaiting(run, node, readTranscript(run.world.nodes, node)));
  }
  if (node === undefined || playing || seekPercent !== null) return ok(false);
  for (const us of STEPS_US) {
    driver.command({ kind: "step_time", us });
    if (!isWaiting(run, node, readTranscript(run.world.nodes, node))) return ok(false);
  }
  return ok(true);
}

/** Skips only a short wait of a session's console, because further entries may be on their way into its queue. */
export function stepToPromptAnswer(driver: Driver, node: Node): void {
  driver.fastForward(timesToAnswer(driver.run, node, driver.run.world.nowUs + PROMPT_ANSWER_US));
}

/** Fetches Elixir first. The result does the work, which must not wait, on the run that is open by then. */
export async function loadCompletion(
  nodeName: string,
  text: string,
): Promise<(driver: Driver) => Reply<Completions>> {
  const runtime = await loadConsole();
  return ({ run }) => {
    if (!runtime.ok) return runtime;
    const node = run.world.nodes.find(({ name }) => name === nodeName);
    return node === undefined ? err(`there is no node ${nodeName}`) : ok(runtime.value.complete(node, text));
  };
}
