/** Reads a tree from JSON, as the dump script, the Elixir importer and the editor write it. Every refusal names the process. */

import * as v from "valibot";
import { err, nearestName, ok, parseJson, type Result } from "#beam/base/index.ts";
import type { Shutdown } from "#beam/otp/index.ts";
import {
  AUTO_SHUTDOWNS,
  CRASHES_PER_MINUTE_MAX,
  DEPTH_MAX,
  INTENSITY_MAX,
  PERIOD_MAX_S,
  PROCESSES_MAX,
  type ProcessSpec,
  RESTART_TYPES,
  START_MAX_MS,
  STRATEGIES,
  type SupervisorSpec,
  type Tree,
  type WorkerSpec,
} from "./tree.ts";
import { TreeNames } from "./tree-names.ts";

type Fields = Readonly<Record<string, unknown>>;

interface Reading {
  readonly names: TreeNames;
  readonly assumptions: string[];
}

class Refusal extends Error {}

/**
 * Characters of a tree's JSON.
 * @limit Supervision trees
 */
const TEXT_LENGTH_MAX = 5_000_000;
/**
 * Children that are kept of a dynamic supervisor. Further ones behave like the first.
 * @limit Supervision trees
 */
const DYNAMIC_CHILDREN_MAX = 20;
const CHILD_KEYS = ["id", "type", "restart", "shutdown", "significant", "assumptions", "modules", "alive"];
const WORKER_KEYS = [...CHILD_KEYS, "crashesPerMinute", "startMs", "dependsOn"];
const SUPERVISOR_KEYS = [...CHILD_KEYS, "strategy", "intensity", "period", "autoShutdown", "children"];
const WHOLE = v.pipe(v.number(), v.integer());
const CHILD = v.looseObject({ id: v.union([v.string(), v.number()]) });
const ROOT = v.looseObject({ children: v.unknown() });
const SHUTDOWN = v.union([
  v.picklist(["infinity", "brutal_kill"]),
  v.pipe(WHOLE, v.minValue(0), v.maxValue(0xffff_ffff)),
]);

export function readTreeText(text: string, names?: TreeNames): Result<Tree> {
  if (text.length > TEXT_LENGTH_MAX) return err(`a tree may have at most ${TEXT_LENGTH_MAX / 1e6} MB`);
  const json = parseJson(text);
  return json.ok ? readTree(json.value, names) : err(`the tree is not valid JSON: ${json.error}`);
}

/** `names` is filled with the names of the tree. */
export function readTree(value: unknown, names: TreeNames = new TreeNames()): Result<Tree> {
  if (!v.is(ROOT, value))
    return err('this is not a supervision tree: expected an object with "strategy" and "children"');
  if (value["id"] instanceof Object) return err('the "id" of the root must be text or a number');
  const given = Array.isArray(value["assumptions"]) ? value["assumptions"] : [];
  const reading: Reading = { names, assumptions: given.filter((line) => typeof line === "string") };
  try {
    const root = resolveDependencies(readProcess({ id: "Application", ...value }, 0, reading), names);
    return ok({ ...(root as SupervisorSpec), assumptions: [...reading.assumptions, ...names.renamings()] });
  } catch (error) {
    if (error instanceof Refusal) return err(error.message);
    throw error;
  }
}

function readProcess(fields: Fields, depth: number, reading: Reading): ProcessSpec {
  if (reading.names.taken.size >= PROCESSES_MAX) refuse(`the tree has more than ${PROCESSES_MAX} processes`);
  if (depth > DEPTH_MAX) refuse(`the tree is more than ${DEPTH_MAX} levels deep`);
  const id = reading.names.add(String(fields["id"]));
  const isSupervisor = "children" in fields || "strategy" in fields;
  const known = isSupervisor ? SUPERVISOR_KEYS : WORKER_KEYS;
  const unknown = Object.keys(fields).find((key) => !known.includes(key));
  if (unknown !== undefined)
    refuse(
      `${id}: a ${isSupervisor ? "supervisor" : "worker"} has no field "${unknown.slice(0, 40)}"; did you mean ${nearestName(unknown.slice(0, 40), known)}?`,
    );
  if (!isSupervisor && fields["type"] === "supervisor")
    reading.assumptions.push(`${id} is a supervisor whose children are not known; it runs as one process.`);
  const significant = read(
    v.boolean(),
    fields["significant"] ?? false,
    `${id}: significant must be true or false`,
  );
  const common = {
    id,
    restart: choice(id, fields, "restart", RESTART_TYPES),
    shutdown: shutdownOf(id, fields["shutdown"] ?? (isSupervisor ? "infinity" : 5_000)),
    significant,
  };
  if (significant && common.restart === "permanent") refuse(`${id}: a permanent child cannot be significant`);
  return {
    ...common,
    ...(isSupervisor ? supervisorFields(id, fields, depth, reading) : workerFields(id, fields)),
  };
}

type Own<Spec> = Omit<Spec, "id" | "restart" | "shutdown" | "significant">;

function workerFields(id: string, fields: Fields): Own<WorkerSpec> {
  const dependsOn = read(
    v.array(v.string()),
    fields["dependsOn"] ?? [],
    `${id}: dependsOn must be a list of ids`,
  );
  return {
    type: "worker",
    crashesPerMinute: number(id, fields, "crashesPerMinute", [0, 0, CRASHES_PER_MINUTE_MAX]),
    startMs: number(id, fields, "startMs", [0, 0, START_MAX_MS]),
    dependsOn: [...new Set(dependsOn)],
  };
}

function supervisorFields(id: string, fields: Fields, depth: number, reading: Reading): Own<SupervisorSpec> {
  const strategy =
    fields["strategy"] === "simple_one_for_one" ? "dynamic" : choice(id, fields, "strategy", STRATEGIES);
  const given = read(v.array(v.unknown()), fields["children"] ?? [], `${id}: children must be a list`);
  const kept = strategy === "dynamic" ? given.slice(0, DYNAMIC_CHILDREN_MAX) : given;
  if (kept.length < given.length)
    reading.assumptions.push(
      `${id} has ${given.length} dynamic children; the first ${kept.length} are simulated.`,
    );
  const children = kept.map((child: unknown, i) => {
    if (!v.is(CHILD, child)) refuse(`${id}: child ${i + 1} must be an object with an "id"`);
    return readProcess(child, depth + 1, reading);
  });
  const autoShutdown = strategy === "dynamic" ? "never" : choice(id, fields, "autoShutdown", AUTO_SHUTDOWNS);
  const significant = children.find((child) => child.significant);
  if (significant !== undefined && autoShutdown === "never")
    refuse(`${significant.id}: a significant child needs a supervisor with autoShutdown`);
  return {
    type: "supervisor",
    strategy,
    intensity: number(id, fields, "intensity", [0, 3, INTENSITY_MAX]),
    period: number(id, fields, "period", [1, 5, PERIOD_MAX_S]),
    autoShutdown,
    children,
  };
}

/** A dependency is written as an id, and may come before its process, so it is looked up once all are named. */
function resolveDependencies(spec: ProcessSpec, names: TreeNames): ProcessSpec {
  if (spec.type === "supervisor")
    return { ...spec, children: spec.children.map((child) => resolveDependencies(child, names)) };
  const dependsOn = spec.dependsOn.map((id) => {
    const name = names.find(id);
    if (name === spec.id) refuse(`${spec.id} depends on itself`);
    return (
      name ??
      refuse(
        `${spec.id} depends on ${id.slice(0, 80)}, which is not in the tree; did you mean ${nearestName(id, names.taken)}?`,
      )
    );
  });
  return { ...spec, dependsOn: [...new Set(dependsOn)] };
}

/** The first word is the default. Atoms may keep their colon. */
function choice<Word extends string>(id: string, fields: Fields, key: string, words: readonly Word[]): Word {
  const given = fields[key] ?? words[0];
  const word = words.find(
    (known) => typeof given === "string" && known === given.replace(/^:/, "").toLowerCase(),
  );
  return word ?? refuse(`${id}: ${key} must be one of ${words.join(", ")}; got ${shown(given)}`);
}

function number(
  id: string,
  fields: Fields,
  key: string,
  [min, initial, max]: readonly [number, number, number],
): number {
  const isWhole = key !== "crashesPerMinute";
  const value = fields[key] ?? initial;
  const kind = isWhole ? "whole number" : "number";
  const schema = v.pipe(isWhole ? WHOLE : v.number(), v.minValue(min), v.maxValue(max));
  return read(schema, value, `${id}: ${key} must be a ${kind} from ${min} to ${max}; got ${shown(value)}`);
}

function shutdownOf(id: string, value: unknown): Shutdown {
  return read(
    SHUTDOWN,
    value,
    `${id}: shutdown must be milliseconds, brutal_kill or infinity; got ${shown(value)}`,
  );
}

function read<T>(schema: v.GenericSchema<T>, value: unknown, refusal: string): T {
  return v.is(schema, value) ? value : refuse(refusal);
}

function shown(value: unknown): string {
  return typeof value === "object" ? "a list or object" : JSON.stringify(value).slice(0, 40);
}

function refuse(reason: string): never {
  throw new Refusal(reason);
}
