/**
 * Whether an action names something that can never exist in a scenario, so that a plan is refused before it runs.
 *
 * Process names are not declared anywhere, so they are taken from a separate copy of the world that has just booted,
 * together with the scenario's `laterProcesses`. In doubt a name is accepted: if it is absent at its time, the run skips it.
 */

import { err, nodeName, ok, type Result } from "../base/index.ts";
import { checkAction } from "./check-action.ts";
import type { Action } from "./faults/action.ts";
import { parseModule, parseRegistered } from "./faults/targets.ts";
import { unknownName } from "./faults/unknown-name.ts";
import { findProcess } from "./find-process.ts";
import { whyInvalid } from "./invalid-action.ts";
import { variablesIn } from "./scenario.ts";
import { World } from "./world.ts";

/** Every supervision tree has started by then. */
const BOOT_US = 100_000;
const BOOT_EVENTS_MAX = 200_000;

interface Booted {
  readonly world: World;
  /** Of all nodes together, because processes move. */
  readonly names: ReadonlySet<string>;
  /** False when booting took too long, so that there may be more names. */
  readonly isComplete: boolean;
}

const BOOTED = new WeakMap<World, Booted>();

/** The reason, with the nearest name; undefined when the action may be possible at some time. Does not change `world`. */
export function whyImpossible(world: World, action: Action): string | undefined {
  const invalid = whyInvalid(world.scenario, action) ?? world.actions.get(action.kind).whyImpossible?.(world);
  if (invalid !== undefined) return invalid;
  const { target: kind, role } = world.actions.get(action.kind);
  if (kind === "variable" && world.scenario.variables === undefined)
    return unknownName("variable", action.target, []);
  if (kind !== "process" && kind !== "module") return undefined;
  const registered = parseRegistered(action.target);
  if (registered === undefined)
    return parseModule(action.target) === undefined ? undefined : checkAction(world, action);
  const booted = bootedCopy(world);
  if (
    booted.isComplete &&
    !booted.names.has(world.aliases?.get(registered.name) ?? registered.name) &&
    findProcess(booted.world, action.target) === undefined &&
    findProcess(world, action.target) === undefined
  )
    return (
      world.scenario.whyNoProcess?.(booted.world.nodes, registered.node, registered.name) ??
      unknownName("process", action.target, targetsOf(booted, registered.node))
    );
  // Which orders a process takes and which callbacks it has depend on its module, not on the moment.
  const isAboutModule = role === "order" || kind === "module";
  return isAboutModule && findProcess(booted.world, action.target) !== undefined
    ? checkAction(booted.world, action)
    : undefined;
}

/**
 * A typed action with its target as the scenario spells it: the exact name, that of an alias, or else the only one that matches in any
 * letter case. An unknown name is left to `whyImpossible`.
 */
export function resolveTarget(world: World, action: Action): Result<Action> {
  const named = namesFor(world, action);
  if (named === undefined || named.known.includes(named.name)) return ok(action);
  const prefix = action.target.slice(0, -named.name.length);
  const aliased = world.aliases?.get(named.name);
  if (aliased !== undefined && (parseRegistered(action.target) !== undefined || world.code.has(aliased)))
    return ok({ ...action, target: prefix + aliased } as Action);
  const fold = (name: string): string => name.toUpperCase().toLowerCase().normalize();
  const wanted = fold(named.name);
  const matches = [...new Set(named.known)].flatMap((name) => (fold(name) === wanted ? prefix + name : []));
  if (matches.length < 2) return ok({ ...action, target: matches[0] ?? action.target } as Action);
  return err(`"${action.target}" could mean "${matches.join('" or "')}"; write the name in its exact case`);
}

/** The name at the end of the target, and all that it could mean. */
function namesFor(
  world: World,
  { kind, target }: Action,
): { name: string; known: readonly string[] } | undefined {
  const targetKind = world.actions.find(kind)?.target;
  if (targetKind === "variable") return { name: target, known: variablesIn(world).map(({ name }) => name) };
  if (targetKind !== "process" && targetKind !== "module") return undefined;
  const module = parseModule(target)?.module;
  if (module !== undefined) return { name: module, known: [...world.code.keys()] };
  const registered = parseRegistered(target);
  if (registered === undefined) return undefined;
  const live = world.nodes[registered.node]?.names.keys() ?? [];
  return { name: registered.name, known: [...bootedCopy(world).names, ...live] };
}

function bootedCopy(original: World): Booted {
  const known = BOOTED.get(original);
  if (known !== undefined) return known;
  const { scenario, seed, parameters, defects, code } = original;
  const { drawScript: _drawScript, ...rest } = scenario;
  const undisturbed = { ...rest, script: [], code: () => [...code.values()] };
  const world = new World({ scenario: undisturbed, seed, parameters, defects, resources: {}, isLean: true });
  const isBooted = world.runUntil(BOOT_US, BOOT_EVENTS_MAX) < BOOT_EVENTS_MAX;
  const { laterProcesses: later = [] } = scenario;
  const names = [
    ...world.nodes.flatMap((node) => [...node.names.keys()]),
    ...(typeof later === "function" ? later(parameters, original.resources) : later),
  ];
  const booted = { world, names: new Set(names), isComplete: isBooted };
  BOOTED.set(original, booted);
  return booted;
}

/** Each name on the wanted node, or else on the node where it runs. */
function targetsOf({ world, names }: Booted, wanted: number): readonly string[] {
  return [...names].map((name) => {
    const home = [world.nodes[wanted], ...world.nodes].find((node) => node?.names.has(name));
    return `${nodeName(home?.index ?? wanted)}:${name}`;
  });
}
