/** What the page asks of a console besides its entries. */

import { readTranscript, type Transcript } from "../../analysis/console/transcript.ts";
import type { Run } from "../../analysis/run/run.ts";
import { err, ok } from "../../engine/base/index.ts";
import type { Node } from "../../engine/kernel/index.ts";
import type { Completions } from "../../engine/world/console.ts";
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

/** Moves a paused run on until the console has answered, by 100 ms at most. True if the run must play for the answer. */
export function stepToAnswer(driver: Driver, nodeName: string): Reply<boolean> {
  const { run } = driver;
  const node = run.world.nodes.find(({ name }) => name === nodeName);
  const { playing, seekPercent } = driver.driving();
  if (node === undefined || playing || seekPercent !== null) return ok(false);
  for (const us of STEPS_US) {
    driver.command({ kind: "step_time", us });
    if (!isWaiting(run, node, readTranscript(run.world.nodes, node))) return ok(false);
  }
  return ok(true);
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
