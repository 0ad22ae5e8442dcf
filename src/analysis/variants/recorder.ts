/**
 * Advances a variant in slices, and records what its service delivered in each whole second.
 *
 * Invariant: the seconds do not depend on the slices, nor on whether inputs came at the start or through `extend`.
 */

import { describeError, SECOND_US } from "#beam/base/index.ts";
import { needsConsole } from "#beam/world/console.ts";
import {
  type GoalLevel,
  listServiceObjectives,
  type OutcomeTotals,
  readGoalLevels,
  readGoalsUntil,
  readOutcomeTotals,
} from "#mabeam/platform/index.ts";
import { countSecond, type LossSecond, readLosses } from "../cluster/losses.ts";
import { readNewestSecond, type TrafficSecond } from "../cluster/traffic.ts";
import { HeldValues } from "../experiments/held-values.ts";
import type { Run } from "../run/run.ts";
import type { Losses } from "../run/samples.ts";
import { driveVariant } from "./run-variant.ts";
import { type Shortening, startShortening } from "./shortening.ts";
import { isSameInput, type Variant } from "./variation.ts";

export interface VariantSecond extends LossSecond {
  /** The good and the bad events in this second, for each of the service's objectives. */
  readonly outcomes: readonly (readonly [good: number, bad: number])[];
  /** The level of each tuned metric and constraint, from the start of the run. */
  readonly levels: readonly (number | null)[];
  /** The places among those of the constraints that are broken at its end. */
  readonly breached: readonly number[];
  /** It was not simulated, and repeats an earlier second. */
  readonly isExtrapolated?: true;
  /** In a shortened run: the traffic is so close to the capacity that this second says little about the next ones. */
  readonly isNearCapacity?: true;
  /** Present on request, in a run with clients. */
  readonly details?: { readonly traffic: TrafficSecond; readonly goals: readonly GoalLevel[] };
}

/** The first second is the one that ends at 1 s. */
export interface VariantRecord {
  readonly seconds: readonly VariantSecond[];
  /** Why there will be no more seconds. */
  readonly problem?: string | undefined;
}

const SLICE_EVENTS = 20_000;
/** An extreme value can cause a storm of messages, which must not hold up the other variants. */
const EVENTS_PER_SECOND_MAX = 2_000_000;
const LEVEL_DIGITS = 4;

export class VariantRecorder implements VariantRecord {
  readonly seconds: VariantSecond[] = [];
  problem: string | undefined;
  readonly #run: Run;
  readonly #advance: ReturnType<typeof driveVariant>;
  readonly #held: HeldValues;
  readonly #hasDetails: boolean;
  readonly #shortening: Shortening | undefined;
  #variant: Variant;
  /** The whole seconds that the world has run. */
  #simulatedS = 0;
  #last: { readonly events: number; readonly totals: OutcomeTotals; readonly losses?: Losses | undefined } = {
    events: 0,
    totals: {},
  };

  constructor(run: Run, variant: Variant, hasDetails = false) {
    this.#run = run;
    this.#variant = variant;
    this.#advance = driveVariant(run, variant);
    this.#held = new HeldValues(run.world, variant.held ?? []);
    this.#hasDetails = hasDetails;
    this.#shortening = variant.isShortened && startShortening(run.world);
  }

  /** Runs at least one slice, and then on to `untilS` while `hasTime`. */
  advance(untilS: number, hasTime: () => boolean = () => true): void {
    try {
      while (this.seconds.length < untilS && this.problem === undefined) {
        this.#advanceSlice();
        if (!hasTime()) return;
      }
    } catch (error) {
      this.problem = describeError(error);
    }
  }

  /** Goes on as `variant`, if that only adds inputs that are still to come. False if the run has to start again. */
  extend(variant: Variant): boolean {
    const { world } = this.#run;
    const known = this.#variant.inputs;
    const added = variant.inputs.slice(known.length);
    const shortening = this.#shortening;
    const earliestUs = shortening ? shortening.nextS * SECOND_US : world.nowUs + 1;
    const canExtend =
      JSON.stringify({ ...variant, inputs: [] }) === JSON.stringify({ ...this.#variant, inputs: [] }) &&
      known.every((input, at) => isSameInput(input, variant.inputs[at])) &&
      // Opening loads the code of a console entry, and skips an action that the run lacks.
      !needsConsole(added) &&
      added.every(({ atUs, action }) => atUs >= earliestUs && world.actions.find(action.kind));
    if (!canExtend) return false;
    if (shortening) shortening.inputs.push(...added);
    else for (const input of added) world.schedule(input);
    this.#variant = variant;
    return true;
  }

  #advanceSlice(): void {
    const { world } = this.#run;
    const { seconds } = this;
    if (this.#shortening?.nextS === seconds.length && !this.#shortening.beginSecond(seconds)) {
      // The last two simulated seconds take turns.
      seconds.push({ ...(seconds.at(-2) as VariantSecond), isExtrapolated: true });
      return;
    }
    const endUs = (this.#simulatedS + 1) * SECOND_US;
    this.#advance(endUs, SLICE_EVENTS);
    if (world.events - this.#last.events > EVENTS_PER_SECOND_MAX)
      this.problem = `it has over ${EVENTS_PER_SECOND_MAX} events in one second`;
    if (world.nowUs < endUs) return;
    this.#simulatedS++;
    this.#run.finishInstant();
    this.#held.look();
    const [lost] = this.#held.lost();
    if (lost === undefined) seconds.push(this.#readSecond());
    else this.problem = `${lost.name} did not stay fixed: it was ${lost.found} at ${lost.atUs / SECOND_US} s`;
  }

  #readSecond(): VariantSecond {
    const { world } = this.#run;
    const { nodes } = world;
    const before = this.#last;
    const [totals, losses, goals] = [readOutcomeTotals(nodes), readLosses(world), readGoalLevels(nodes)];
    this.#last = { events: world.events, totals, losses };
    const since = (id: string, side: "good" | "bad"): number =>
      (totals[id]?.[side] ?? 0) - (before.totals[id]?.[side] ?? 0);
    const telemetry = world.scenario.sampleTelemetry?.(world);
    const traffic = this.#hasDetails && readNewestSecond(world);
    return {
      ...countSecond(world, before.losses, { ...(losses && { losses }), telemetry }),
      outcomes: listServiceObjectives(nodes).map(({ id }) => [since(id, "good"), since(id, "bad")]),
      levels: goals.map(({ level }) => level && Number(level.toPrecision(LEVEL_DIGITS))),
      breached: goals.flatMap(({ breaches }, at) => (breaches.at(-1)?.toUs === null ? at : [])),
      ...(this.#shortening?.isNearCapacity(telemetry) && { isNearCapacity: true }),
      ...(traffic && { details: { traffic, goals: readGoalsUntil(nodes, world.nowUs) } }),
    };
  }
}
