/**
 * Checks that the settings and variables which a sweep holds fixed keep their values during a run. `planSweep` removes the
 * scheduled actions that would change them, but a crash, a console entry, a rollback or a user's code can still change one.
 */

import type { World } from "#beam/world/world.ts";
import { readConfig, readTeam } from "#mabeam/platform/index.ts";
import { variableOf } from "#mabeam/variables/index.ts";
import type { HeldValue, LostValue } from "./order.ts";
import { HOLD_AT_US } from "./sweep.ts";

/** The time that a new value needs to take effect on a healthy cluster. */
const ARRIVAL_US = 1_000_000;

export class HeldValues {
  readonly #world: World;
  readonly #held: readonly HeldValue[];
  readonly #lost = new Map<string, LostValue>();

  constructor(world: World, held: readonly HeldValue[]) {
    this.#world = world;
    this.#held = held;
  }

  look(): void {
    const { nowUs: atUs } = this.#world;
    if (atUs < HOLD_AT_US + ARRIVAL_US) return;
    for (const one of this.#held) {
      const found = this.#lost.has(one.name) ? undefined : this.#valueOf(one);
      if (found !== undefined && found !== one.value)
        this.#lost.set(one.name, { name: one.name, atUs, found });
    }
  }

  /** The held values that changed, each with the first time at which another value was seen. */
  lost(): readonly LostValue[] {
    return [...this.#lost.values()];
  }

  /** The current value; undefined while no server that knows it is running. */
  #valueOf({ kind, name }: HeldValue): HeldValue["value"] | undefined {
    const { nodes } = this.#world;
    return kind === "setting"
      ? readConfig(nodes).settings.find(({ path }) => path === name)?.value
      : variableOf(readTeam(nodes), name)?.value;
  }
}
