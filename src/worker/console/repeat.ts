/**
 * Repeats the inputs of an earlier run in a paused Playground session. An input is a console entry (an expression typed into a
 * console), a kill or another action.
 *
 * Invariants
 * - If the code behaves as before, each input takes effect in the same microsecond, so the run is the same.
 * - If console entries now take longer, an input waits until no more of them are unfinished than at that input in the earlier
 *   run. All later inputs are delayed by the same amount.
 */

import { countUnanswered, type InputInContext } from "#analysis/console/input-context.ts";
import { processAt } from "#analysis/console/process-place.ts";
import type { Run } from "#analysis/run/run.ts";
import { ok } from "#beam/base/index.ts";
import type { Driver } from "../driver.ts";
import type { RepeatedInput, Reply } from "../protocol.ts";
import { timesToAnswer } from "./requests.ts";

/**
 * Yields the virtual times to which the driver should advance before the next input. The first is just before `atUs`. Further
 * times follow until at most `unanswered` console entries are unfinished, or until `timesToAnswer` stops waiting for a slow
 * entry.
 */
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

/**
 * Repeats as many inputs as fit into one time slice of the worker, and returns the outcome of each. `delayUs`: how late the
 * previous input was.
 */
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
      // When the time slice runs out, `repeatInputs` returns and the driver resumes this generator later. An input applied then
      // would be missing from the reply, so it is left for the next request.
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
