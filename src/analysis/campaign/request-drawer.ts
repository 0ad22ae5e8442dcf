/**
 * Draws users' requests while the nemesis injects faults: the agents' lifecycle, settings, and each feature's own actions.
 *
 * A request is often followed at once by its opposite or by another of its kind, because two requests about one thing are
 * what can overtake each other.
 *
 * Invariant: it draws from a stream of its own, and only in some seeds, so the others have faults alone.
 */

import { createPrng, type Prng } from "#beam/base/index.ts";
import { checkAction } from "#beam/world/check-action.ts";
import type { Action } from "#beam/world/faults/action.ts";
import type { ActionSpec, FieldSpec } from "#beam/world/faults/action-spec.ts";
import { parseAction } from "#beam/world/faults/parse-action.ts";
import { variablesIn } from "#beam/world/scenario.ts";
import type { World } from "#beam/world/world.ts";
import { readDirectory } from "#mabeam/agents/core/index.ts";
import { featureIdsIn, WITH_PARAMETER } from "#mabeam/platform/index.ts";
import { drawNumber, fitted } from "./draw-fault.ts";
import { atOnce, type Injection } from "./injection.ts";

/** Percent of the seeds that draw requests. */
const SEED_SHARE = 50;
/** A seed uses few kinds, so that its requests meet. */
const KINDS_PER_SEED = 4;
/** The mean time between requests, as a multiple of that between faults. */
const GAP_FACTOR = 2.4;
/** Follow-ups come after 2 ms to 1 s. */
const FOLLOW_UP_US = 2_000;
const FOLLOW_UP_DOUBLINGS = 9;

interface FollowUp {
  readonly atUs: number;
  readonly action: Action;
}

/** The actions of a scenario that campaigns draw as requests. */
export function requestsOf({ scenario }: Pick<World, "scenario">): readonly ActionSpec[] {
  return (scenario.actions ?? []).filter(({ role, samples }) => role === "order" && samples?.length !== 0);
}

export class RequestDrawer {
  readonly #prng: Prng;
  readonly #kinds: readonly ActionSpec[];
  readonly #untilUs: number;
  readonly #meanGapUs: number;
  /** Also those that no longer run, so that they can be started. */
  readonly #agents = new Set<string>();
  #drawUs: number;
  /** In order of time. */
  #followUps: readonly FollowUp[] = [];

  constructor(
    world: Pick<World, "seed" | "scenario" | "parameters">,
    untilUs: number,
    meanFaultGapUs: number,
  ) {
    this.#meanGapUs = GAP_FACTOR * meanFaultGapUs;
    this.#prng = createPrng(world.seed, "requests");
    this.#untilUs = untilUs;
    const isUsed = this.#prng.nextBelow(100) < SEED_SHARE;
    const kinds = isUsed ? shuffled(requestsOf(world), this.#prng) : [];
    this.#kinds = [...new Set([...kinds.slice(0, KINDS_PER_SEED), ...oneOfEachAddedFeature(kinds, world)])];
    this.#drawUs = this.#kinds.length === 0 ? Number.POSITIVE_INFINITY : this.#afterGap(0);
  }

  /** When it acts next, in µs. */
  get nextUs(): number {
    return Math.min(this.#drawUs, this.#followUps[0]?.atUs ?? Number.POSITIVE_INFINITY);
  }

  injection(world: World): Injection {
    const due = this.#followUps.filter(({ atUs }) => atUs <= world.nowUs).map(({ action }) => action);
    this.#followUps = this.#followUps.slice(due.length);
    const actions = due.length > 0 ? due : this.#draw(world);
    return [
      atOnce(() => actions.map((action) => fitted(action, world.actions, this.#untilUs - world.nowUs))),
    ];
  }

  #draw(world: World): readonly Action[] {
    const prng = this.#prng;
    this.#drawUs = this.#afterGap(world.nowUs);
    for (const node of world.nodes) for (const { spec } of readDirectory(node)) this.#agents.add(spec.id);
    const spec = pick(this.#kinds, prng);
    const fields = drawFields(spec, world, prng);
    const action = shuffled(this.#targetsOf(spec, world), prng)
      .flatMap((target) => actionOf(world, { ...fields, kind: spec.kind, target }))
      .find((candidate) => checkAction(world, candidate) === undefined);
    if (action === undefined) return [];
    const another = actionOf(world, {
      ...drawFields(spec, world, prng),
      kind: spec.kind,
      target: action.target,
    });
    const [followUp] = spec.end === undefined ? another.slice(prng.nextBelow(2)) : [spec.end(action)];
    const afterUs = Math.round(
      FOLLOW_UP_US * (1 << prng.nextBelow(FOLLOW_UP_DOUBLINGS)) * (1 + prng.nextUnit()),
    );
    if (followUp !== undefined) {
      // What lasts is ended before the faults are.
      const atUs = Math.min(world.nowUs + afterUs, this.#untilUs - 10);
      this.#followUps = [...this.#followUps, { atUs, action: followUp }].sort((a, b) => a.atUs - b.atUs);
    }
    return [action];
  }

  #targetsOf({ target }: ActionSpec, world: World): readonly string[] {
    const { nodes } = world;
    switch (target) {
      case "world":
        return ["network"];
      case "agent":
        return [...this.#agents];
      case "variable":
        return variablesIn(world).map(({ name }) => name);
      case "node":
        return nodes.map(({ name }) => name);
      default:
        return nodes.flatMap((node) => [...node.names.keys()].map((name) => `${node.name}:${name}`));
    }
  }

  #afterGap(nowUs: number): number {
    return nowUs + 1 + Math.round(2 * this.#meanGapUs * this.#prng.nextUnit());
  }
}

/** The platform has so many kinds that those of added features would seldom meet. */
function oneOfEachAddedFeature(
  kinds: readonly ActionSpec[],
  { scenario, parameters }: Pick<World, "scenario" | "parameters">,
): readonly ActionSpec[] {
  const added = featureIdsIn(parameters[WITH_PARAMETER]);
  return (scenario.features ?? [])
    .filter(({ id }) => added.includes(id))
    .flatMap(({ actions }) => kinds.find((spec) => actions?.includes(spec)) ?? []);
}

function actionOf({ actions }: World, fields: object): Action[] {
  const action = parseAction(fields, actions);
  return action.ok ? [action.value] : [];
}

function drawFields({ fields, samples = [{}] }: ActionSpec, world: World, prng: Prng): object {
  const given = fields.filter(({ isOptional }) => !isOptional || prng.nextBelow(2) === 0);
  const drawn = Object.fromEntries(given.map((field) => [field.name, drawField(field, world, prng)]));
  return { ...drawn, ...pick(samples, prng) };
}

function drawField({ type, initial }: FieldSpec, { nodes }: World, prng: Prng): unknown {
  if (type.is === "number") return drawNumber(type, Number(initial), prng);
  if (type.is === "choice") return pick(type.of, prng);
  return type.is === "nodes" ? [pick(nodes, prng).name] : initial;
}

function pick<T>(items: readonly T[], prng: Prng): T {
  return items[prng.nextBelow(items.length)] as T;
}

function shuffled<T>(items: readonly T[], prng: Prng): T[] {
  const keyed = items.map((item) => ({ item, key: prng.nextUnit() }));
  return keyed.sort((a, b) => a.key - b.key).map(({ item }) => item);
}
