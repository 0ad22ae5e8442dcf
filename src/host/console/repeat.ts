/**
 * Gives a paused session the inputs of an earlier run.
 *
 * Invariants
 * - If the code behaves as before, each input takes effect in the same microsecond, so the run is the same.
 * - Otherwise an input waits for the answers that it followed before, and the later ones keep their distance from it.
 */

import { countUnanswered, type InputInContext } from "../../analysis/console/input-context.ts";
import { processAt } from "../../analysis/console/process-place.ts";
import type { Run } from "../../analysis/run/run.ts";
import { ok } from "../../engine/base/index.ts";
import type { Driver } from "../driver.ts";
import type { RepeatedInput, Reply } from "../protocol.ts";
import { timesToAnswer } from "./requests.ts";

/** An entry that waits for longer than a session skips counts as answered. */
function* timesToInput(run: Run, atUs: number, unanswered: number | undefined): Generator<number> {
  const { world } = run;
  // An input takes effect 1 µs after it is given.
  if (atUs - 1 > world.nowUs) yield atUs - 1;
  if (unanswered === undefined) return;
  for (const node of world.nodes)
    for (const us of timesToAnswer(run, node)) {
      if (countUnanswered(world.nodes) <= unanswered) return;
      yield us;
    }
}

function give({ run: { world }, timeline }: Driver, { action, place }: InputInContext): RepeatedInput {
  const atUs = world.nowUs + 1;
  const target = place === undefined ? action.target : processAt(world.nodes, place)?.pid.toString();
  if (target === undefined) return { atUs, whyMissed: "this run has no such process" };
  const given = timeline.act({ ...action, target });
  return given.ok ? { atUs } : { atUs, whyMissed: given.error };
}

/** Goes as far as one slice allows, and tells what became of each input that it got to. `delayUs` is that of the input before. */
export function repeatInputs(
  driver: Driver,
  inputs: readonly InputInContext[],
  delayUs: number,
): Reply<readonly RepeatedInput[]> {
  const repeated: RepeatedInput[] = [];
  let hasReplied = false;
  function* times(): Generator<number> {
    let lateUs = delayUs;
    for (const input of inputs) {
      yield* timesToInput(driver.run, input.atUs + lateUs, input.unanswered);
      // The driver goes on after the slice, but the next request gives this input.
      if (hasReplied) return;
      const one = give(driver, input);
      repeated.push(one);
      lateUs = one.atUs - input.atUs;
    }
  }
  driver.fastForward(times());
  hasReplied = true;
  return driver.run.stopped ? { ok: false, error: "the run has stopped" } : ok(repeated);
}
