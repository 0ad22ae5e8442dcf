/**
 * Shortens a variant that only paints the band: once its losses have settled after a change, no more is simulated until the next
 * change. The world's clock then falls behind the run's, so the world gets the inputs and the traffic pattern from here.
 */

import { SECOND_US } from "#beam/base/index.ts";
import type { Action, InputRecord } from "#beam/world/input.ts";
import type { World } from "#beam/world/world.ts";
import { type ClientFigures, readClientFigures } from "#mabeam/platform/index.ts";
import type { LossSecond } from "../cluster/losses.ts";

/** The seconds that are simulated from a change on, at least. The last two come after the timeouts that a fault causes. */
const SIMULATED_MIN_S = 4;
/** The losses have settled when those of two seconds differ by no more than one of these shares of their mean. */
const SETTLED = { ofLost: 0.25, ofSent: 0.01 } as const;
/** Where the capacity is this close to the traffic, in standard deviations of a second's arrivals, a backlog comes and goes by chance. */
const NEAR_CAPACITY = { below: 1, above: 2 } as const;

/** Undefined unless the built-in service runs alone. A user's code or another feature may change the conditions at any time. */
export function startShortening(world: World): Shortening | undefined {
  const clients = readClientFigures(world.nodes);
  const [feature, ...others] = world.scenario.features ?? [];
  return clients && !feature?.isOwn && others.length === 0 ? new Shortening(world, clients) : undefined;
}

export class Shortening {
  /** The first second that has not begun. Inputs can be added from there on. */
  nextS = 0;
  readonly inputs: InputRecord[];
  readonly #world: World;
  readonly #clients: ClientFigures;
  /** Every second before this one is simulated. */
  #simulatesUntilS: number;
  #followsPattern = true;

  constructor(world: World, clients: ClientFigures) {
    this.#world = world;
    this.#clients = clients;
    this.inputs = [...world.givenInputs()];
    world.replaceGiven([]);
    // A scenario's script keeps to the world's clock.
    const scriptEndUs = world.scenario.script?.at(-1)?.atUs ?? 0;
    this.#simulatesUntilS = Math.floor(scriptEndUs / SECOND_US) + SIMULATED_MIN_S;
  }

  /** Begins the second after `seconds`, and schedules its inputs. False if it need not be simulated. */
  beginSecond(seconds: readonly LossSecond[]): boolean {
    const atS = this.nextS++;
    const startUs = atS * SECOND_US;
    const { patternRate, restorePattern, readLoad, setLoad } = this.#clients;
    const rate = patternRate?.(startUs);
    const followPattern = rate === undefined ? undefined : setLoad?.(rate);
    if (followPattern && this.#followsPattern && readLoad?.(this.#world.nodes)?.perSecond !== rate)
      this.#schedule(followPattern, atS, 0);
    // A world that has skipped nothing changes its traffic by itself.
    if (this.#followsPattern && atS > 0 && rate !== patternRate?.(startUs - SECOND_US))
      this.#simulatesUntilS = Math.max(this.#simulatesUntilS, atS + SIMULATED_MIN_S);
    for (const { atUs, action } of this.inputs.filter((one) => Math.floor(one.atUs / SECOND_US) === atS)) {
      const isRestoring = action.kind === restorePattern?.kind;
      if (isRestoring || action.kind === followPattern?.kind) this.#followsPattern = isRestoring;
      this.#schedule((isRestoring && followPattern) || action, atS, atUs - startUs);
    }
    return atS < this.#simulatesUntilS || !hasSettled(seconds);
  }

  /** `telemetry` is the scenario's sample of this moment. */
  isNearCapacity(telemetry: unknown): boolean {
    const { capacity, sent } = this.#clients.secondIn(telemetry);
    const rate = this.#clients.readLoad?.(this.#world.nodes)?.perSecond ?? sent;
    const headroom = ((capacity ?? Infinity) - rate) / Math.sqrt(rate);
    return headroom > -NEAR_CAPACITY.below && headroom < NEAR_CAPACITY.above;
  }

  #schedule(action: Action, atS: number, offsetUs: number): void {
    const world = this.#world;
    world.schedule({ atUs: world.nowUs + Math.max(1, offsetUs), action });
    // Code from the console, and an action that repeats itself or has later steps, can change the conditions at any later time.
    const { inputCount, steps } = world.actions.find(action.kind) ?? {};
    const goesOn = action.kind === "console" || inputCount !== undefined || steps !== undefined;
    this.#simulatesUntilS = Math.max(this.#simulatesUntilS, goesOn ? Infinity : atS + SIMULATED_MIN_S);
  }
}

function hasSettled(seconds: readonly LossSecond[]): boolean {
  const [before, last] = seconds.slice(-2) as [LossSecond, LossSecond];
  const [lost, sent] = [before.lost + last.lost, before.sent + last.sent];
  return 2 * Math.abs(last.lost - before.lost) <= Math.max(SETTLED.ofLost * lost, SETTLED.ofSent * sent);
}
