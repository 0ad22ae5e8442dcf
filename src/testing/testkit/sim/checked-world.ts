/** A world and its scenario's checkers without the rest of a run, for tests that snapshot and restore both together. */

import type { RunOptions } from "#analysis/run/run.ts";
import { type Checks, type ChecksCapture, createChecks } from "#beam/world/checks.ts";
import { World } from "#beam/world/world.ts";
import type { WorldSnapshot } from "#beam/world/world-snapshot.ts";

/** A world and its checkers as they were between two events. */
export interface Moment {
  readonly world: WorldSnapshot;
  readonly checks: ChecksCapture;
}

export class CheckedWorld {
  readonly world: World;
  readonly checks: Checks;

  constructor(options: RunOptions) {
    this.world = new World(options);
    this.checks = createChecks(options.scenario.checkers, this.world, this.world.scenario.whyExpected);
    this.world.observer = (node) => this.checks.afterEvent(node);
    for (const input of options.inputs ?? []) this.world.schedule(input);
  }

  capture(): Moment {
    return { world: this.world.snapshot(), checks: this.checks.capture() };
  }

  restore({ world, checks }: Moment): void {
    this.world.restore(world);
    this.checks.restore(checks);
  }

  /** Runs until the total event count reaches `events`, or no events are left. */
  runToEvent(events: number): void {
    const { world } = this;
    while (world.events < events && world.step());
  }

  runUntil(untilUs: number): void {
    this.world.runUntil(untilUs, Number.POSITIVE_INFINITY);
  }
}
