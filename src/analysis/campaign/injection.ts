/**
 * An injection: one move of the nemesis, in steps. A simple fault has one step; a directed fault waits between steps for a
 * condition, such as a vote. Steps are ordinary timed inputs, so they replay without the nemesis.
 */

import { giveInput } from "#beam/world/give-input.ts";
import type { Action } from "#beam/world/input.ts";
import type { World } from "#beam/world/world.ts";
import type { Run } from "../run/run.ts";
import { INSTANT_EVENTS_MAX, passTime } from "./pass-time.ts";

/** Called after every event. Returns the actions to take now, or undefined to keep waiting. It draws no random numbers. */
export type Watch = () => readonly Action[] | undefined;

export interface Step {
  /** Starts watching from the world's current state. */
  readonly arm: (world: World) => Watch;
  /** Timeout in µs, after which the step is skipped and the next one begins. */
  readonly patienceUs: number;
}

export type Injection = readonly Step[];

/** A step that does not wait. */
export function atOnce(aim: (world: World) => readonly Action[]): Step {
  return { arm: (world) => () => aim(world), patienceUs: 0 };
}

/** Carries out an injection in a run, at the latest until `untilUs`. */
export function carryOut(run: Run, injection: Injection, untilUs: number): void {
  const { world } = run;
  for (const { arm, patienceUs } of injection) {
    if (world.nowUs >= untilUs) return;
    const watch = arm(world);
    const giveUpUs = Math.min(world.nowUs + patienceUs, untilUs);
    let actions = watch();
    let [nowUs, events] = [world.nowUs, 0];
    while (actions === undefined && world.nowUs < giveUpUs && !run.stopped) {
      run.advance(giveUpUs, 1);
      if (nowUs !== world.nowUs) [nowUs, events] = [world.nowUs, 0];
      if (++events > INSTANT_EVENTS_MAX) return;
      actions = watch();
    }
    if (run.stopped) return;
    for (const action of actions ?? []) giveInput(world, action);
    // Advance 1 µs, so that the actions have taken effect before the next step.
    if (!passTime(run, world.nowUs + 1)) return;
  }
}
