/**
 * The nemesis: injects seeded random faults from the whole palette.
 *
 * It uses swarm testing: each seed first picks a subset of fault kinds and their severity, because small mixes find more bugs
 * than everything at once. Faults and quiet periods have a minimum duration.
 *
 * Its faults are ordinary inputs, so a run replays from its journal without the nemesis.
 */

import { createPrng, type Prng } from "#beam/base/index.ts";
import type { Action } from "#beam/world/faults/action.ts";
import type { ActionSet } from "#beam/world/faults/action-set.ts";
import type { ActionSpec, FaultFamily } from "#beam/world/faults/action-spec.ts";
import { type FaultFacts, faultsOf } from "#beam/world/faults/catalogue.ts";
import { CORE_ACTIONS } from "#beam/world/faults/core-actions.ts";
import type { World } from "#beam/world/world.ts";
import { VARIABLE_ACTIONS } from "#mabeam/variables/index.ts";
import { DIRECTED_FAULTS, type DirectedFault, plan } from "./directed-fault.ts";
import { DiskFaultBudget } from "./disk-fault-budget.ts";
import { drawFault } from "./draw-fault.ts";
import { atOnce, type Injection } from "./injection.ts";

export interface NemesisOptions {
  readonly seed: number;
  /** Mean time between faults in µs. */
  readonly meanGapUs: number;
  /** End of the phase with faults, in µs. */
  readonly untilUs: number;
  /** The scenario's own actions. Those that are faults are drawn too. */
  readonly actions?: readonly ActionSpec[] | undefined;
  /** The kinds and families of fault to draw from. Default: all, with directed faults and proposals. */
  readonly kinds?: readonly string[] | undefined;
}

/** Drawn for every scenario, so that a seed gives the same sequence in all. The world refuses what it does not support. */
const STANDARD_ACTIONS = CORE_ACTIONS.with(VARIABLE_ACTIONS);

const MIN_GAP_US = 20_000;

/** Percentage of seeds that use a fault family, and of those, the percentage that use a given fault in it. */
const FAMILY_SHARE = 70;
const FAULT_SHARE = 40;
/** Directed faults take their time, so fewer seeds use them. */
const DIRECTED_SHARE = 20;

/** Relative frequencies, which favour disruptive faults and proposals over faults that only degrade service. */
const WEIGHTS: Partial<Record<FaultFacts["id"], number>> = {
  kill_process: 3,
  crash_node: 3,
  pause_node: 2,
  partition: 2,
  propose: 3,
};

/** The faults that can be drawn in a scenario with these actions of its own. */
export function drawableFaults(own: NemesisOptions["actions"], nodeCount: number): readonly FaultFacts[] {
  const actions = STANDARD_ACTIONS.with(own);
  return faultsOf(actions).filter(
    ({ id, family }) => (nodeCount > 1 || family !== "network") && actions.get(id).samples?.length !== 0,
  );
}

export const isAmong = ({ id, family }: FaultFacts, kinds: readonly string[]): boolean =>
  kinds.includes(id) || kinds.includes(family);

interface End {
  readonly atUs: number;
  readonly action: Action;
}

export class Nemesis {
  /** The fault kinds that this seed uses. */
  readonly faults: readonly FaultFacts[];
  readonly directedFaults: readonly DirectedFault[];
  readonly #options: NemesisOptions;
  readonly #actions: ActionSet;
  readonly #prng: Prng;
  readonly #diskBudget = new DiskFaultBudget();
  /** The list to draw from, in which each fault is repeated according to its weight. */
  readonly #lots: readonly (FaultFacts | DirectedFault)[];
  readonly #roughness: number;
  #strikeUs: number;
  /** Scheduled ends of ongoing faults, in time order. */
  #ends: readonly End[] = [];

  constructor(options: NemesisOptions, nodeCount: number) {
    this.#options = options;
    this.#prng = createPrng(options.seed, "nemesis");
    const prng = this.#prng;
    this.#actions = STANDARD_ACTIONS.with(options.actions);
    const { kinds } = options;
    const known = drawableFaults(options.actions, nodeCount).filter(
      (fault) => kinds === undefined || isAmong(fault, kinds),
    );
    const swarm = drawSwarm(known, prng);
    this.faults = swarm.length > 0 ? swarm : known;
    this.directedFaults =
      nodeCount > 1 && kinds === undefined
        ? DIRECTED_FAULTS.filter(() => prng.nextBelow(100) < DIRECTED_SHARE)
        : [];
    this.#lots = [
      ...this.faults.flatMap((fault) => new Array<FaultFacts>(WEIGHTS[fault.id] ?? 1).fill(fault)),
      ...this.directedFaults,
    ];
    this.#roughness = [0.4, 1, 2.5][prng.nextBelow(3)] as number;
    this.#strikeUs = this.#afterGap(0);
  }

  /** Time of the next action, in µs. */
  get nextUs(): number {
    return Math.min(this.#strikeUs, this.#ends[0]?.atUs ?? Number.POSITIVE_INFINITY);
  }

  /** The injection that is due now, aimed at the current world; empty when there is no target. */
  injection(world: World): Injection {
    const over = this.#ends.filter(({ atUs }) => atUs <= world.nowUs).map(({ action }) => action);
    if (over.length > 0) {
      this.#ends = this.#ends.slice(over.length);
      return [atOnce(() => over)];
    }
    this.#strikeUs = this.#afterGap(world.nowUs);
    if (this.#lots.length === 0) return [];
    const lot = this.#lots[this.#prng.nextBelow(this.#lots.length)] as FaultFacts | DirectedFault;
    return typeof lot === "string" ? plan(lot, world, this.#prng) : this.#single(lot, world);
  }

  #single(fault: FaultFacts, world: World): Injection {
    const drawing = {
      world,
      actions: this.#actions,
      prng: this.#prng,
      diskBudget: this.#diskBudget,
      untilUs: this.#options.untilUs,
    };
    const drawn = drawFault(fault, drawing);
    if (drawn === undefined) return [];
    const { action, end, lastsUs } = drawn;
    if (end !== undefined) {
      const ends = [...this.#ends, { atUs: world.nowUs + lastsUs, action: end }];
      this.#ends = ends.sort((a, b) => a.atUs - b.atUs);
    }
    return [atOnce(() => [action])];
  }

  #afterGap(nowUs: number): number {
    const meanUs = this.#options.meanGapUs * this.#roughness;
    return nowUs + MIN_GAP_US + Math.round(2 * meanUs * this.#prng.nextUnit());
  }
}

/** Picks a random subset of faults. Proposals are always included, because an idle system exposes no bugs. */
function drawSwarm(known: readonly FaultFacts[], prng: Prng): readonly FaultFacts[] {
  const families = Array.from(new Set(known.map(({ family }) => family)));
  const used = new Set<FaultFamily>(families.filter(() => prng.nextBelow(100) < FAMILY_SHARE));
  return known.filter(({ id, family }) => {
    const isDrawn = prng.nextBelow(100) < FAULT_SHARE && used.has(family);
    return isDrawn || id === "propose";
  });
}
