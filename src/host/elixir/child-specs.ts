/**
 * Turns the supervisor calls of Elixir modules into the JSON format of a supervision tree, by Elixir's rules for child
 * specifications. Whatever the code does not say is recorded as an assumption.
 */

import { err, ok, type Result } from "../../engine/base/index.ts";
import type { ElixirModule, SupervisorCall } from "./modules.ts";
import { type Expression, optionOf } from "./terms.ts";

type Fields = Readonly<Record<string, unknown>>;

interface Reading {
  readonly modules: ReadonlyMap<string, ElixirModule>;
  readonly assumptions: string[];
  /** Modules that were not pasted. */
  readonly unknown: Set<string>;
  /** The modules from the root to the current child. */
  readonly path: readonly string[];
  readonly count: { children: number; error?: string };
}

/** Library children whose id is their `name` option. */
const NAMED = ["DynamicSupervisor", "Task.Supervisor", "Registry", "PartitionSupervisor", "Finch", "Cachex"];
const CHILD_OPTIONS = { restart: "restart", shutdown: "shutdown", type: "type", significant: "significant" };
const SUPERVISOR_OPTIONS = {
  strategy: "strategy",
  max_restarts: "intensity",
  max_seconds: "period",
  auto_shutdown: "autoShutdown",
};
/** Above the tree format's own limit, which gives the message. */
const CHILDREN_MAX = 1_000;
const DEPTH_MAX = 50;

export function treeOfModules(modules: readonly ElixirModule[]): Result<Fields> {
  const candidates = modules.filter(({ supervisor }) => supervisor !== undefined);
  const byName = new Map(modules.map((module) => [module.name, module]));
  const read = candidates.slice(0, DEPTH_MAX).map((module) => {
    const reading: Reading = {
      modules: byName,
      assumptions: [],
      unknown: new Set(),
      path: [module.name],
      count: { children: 0 },
    };
    const call = module.supervisor as SupervisorCall;
    const id = textOf(optionOf(call.options, "name")) ?? (module.name || "Application");
    const rank = (): number =>
      module.behaviour?.name === "Application" ? Number.POSITIVE_INFINITY : reading.count.children;
    return { tree: { id, ...supervisorFields(id, call, reading) }, reading, rank: rank() };
  });
  // The root is the application, or else the supervisor with the most below it.
  const [root] = read.toSorted((a, b) => (a.rank === b.rank ? 0 : b.rank > a.rank ? 1 : -1));
  if (root === undefined)
    return err("found no children = [...] and no call of Supervisor.start_link or Supervisor.init");
  const { assumptions, unknown, count } = root.reading;
  if (count.error !== undefined) return err(count.error);
  if (unknown.size > 0)
    assumptions.push(
      `The code of these is not here, so they are workers, and permanent unless the list says otherwise: ${[...unknown].join(", ")}.`,
    );
  return ok({ ...root.tree, assumptions });
}

function supervisorFields(
  id: string,
  { children, options, isDynamic }: SupervisorCall,
  reading: Reading,
): Fields {
  const flags = literalOptions(id, options, SUPERVISOR_OPTIONS, reading);
  if (isDynamic) {
    reading.assumptions.push(`${id} gets its children at run time; it starts empty here.`);
    return { ...flags, strategy: "dynamic", children: [] };
  }
  if (!("strategy" in flags)) reading.assumptions.push(`${id}: no strategy was found, so it is one_for_one.`);
  const listed = children?.kind === "list" ? children.items : children === undefined ? [] : [children];
  const specs = listed.map((child) => childOf(child, reading)).filter((spec) => spec !== undefined);
  const twice = specs.find((spec, i) => specs.findIndex((other) => other["id"] === spec["id"]) < i);
  if (twice !== undefined)
    reading.count.error ??= `${id} has more than one child with the id ${twice["id"]}, so Elixir would not start it; give each its own with Supervisor.child_spec(child, id: ...)`;
  return { ...flags, children: specs };
}

function childOf(child: Expression, reading: Reading): Fields | undefined {
  if (++reading.count.children > CHILDREN_MAX) return undefined;
  const [first, second] = child.items;
  if (child.kind === "alias" || (child.kind === "atom" && child.name !== "nil"))
    return moduleChild(child.name, undefined, reading);
  if (
    child.kind === "tuple" &&
    child.items.length === 2 &&
    (first?.kind === "alias" || first?.kind === "atom")
  )
    return moduleChild(first.name, second, reading);
  if (child.kind === "map" && optionOf(child, "id") !== undefined) return mapChild(child, reading);
  if (child.kind === "call" && child.name === "Supervisor.child_spec" && first !== undefined) {
    const base = childOf(first, reading);
    const id = textOf(optionOf(second, "id")) ?? String(base?.["id"]);
    return base && { ...base, id, ...literalOptions(id, second, CHILD_OPTIONS, reading) };
  }
  const builder = child.kind === "call" ? /^([A-Z][\w.]*)\.child_spec$/.exec(child.name) : null;
  if (builder?.[1] !== undefined) return moduleChild(builder[1], first, reading);
  reading.assumptions.push(
    `Line ${child.line}: left out ${shortened(child.source)}, whose value is known only at run time.`,
  );
  return undefined;
}

function moduleChild(name: string, argument: Expression | undefined, reading: Reading): Fields {
  const givenName = textOf(optionOf(argument, "name"));
  const module = reading.modules.get(name);
  if (module === undefined) {
    const id = NAMED.includes(name) ? (givenName ?? name) : name;
    if (name === "DynamicSupervisor" || name === "Task.Supervisor")
      return {
        id,
        ...supervisorFields(id, { children: undefined, options: argument, isDynamic: true }, reading),
      };
    if (name === "Task") return { id, restart: "temporary" };
    reading.unknown.add(id);
    return { id };
  }
  if (reading.path.includes(name) || reading.path.length > DEPTH_MAX) {
    reading.count.error ??= `${name} is among its own children, or nested too deeply`;
    return { id: name };
  }
  const inner = { ...reading, path: [...reading.path, name] };
  const own = module.childSpec?.kind === "map" ? module.childSpec : module.behaviour?.options;
  const ownId = optionOf(own, "id");
  // An id that depends on the argument differs between children, as their names do.
  const isLiteral = ownId === undefined || ["alias", "atom"].includes(ownId.kind);
  const id = isLiteral ? (textOf(ownId) ?? name) : (givenName ?? `${name}_${reading.count.children}`);
  return {
    id,
    ...(module.behaviour?.name === "Task" && { restart: "temporary" }),
    ...literalOptions(id, own, CHILD_OPTIONS, reading),
    ...(module.supervisor && supervisorFields(id, module.supervisor, inner)),
  };
}

/** A map has its own defaults, whatever the module's `child_spec/1` says. */
function mapChild(map: Expression, reading: Reading): Fields {
  const id = textOf(optionOf(map, "id")) as string;
  const [module, , args] = optionOf(map, "start")?.items ?? [];
  const [first, second] = args?.items ?? [];
  const name = module?.name ?? "";
  const inline =
    name === "Supervisor" && first?.kind === "list"
      ? { children: first, options: second, isDynamic: false }
      : undefined;
  const dynamic = /^(Dynamic|Task\.)Supervisor$/.test(name)
    ? { children: undefined, options: first, isDynamic: true }
    : undefined;
  const pasted = reading.path.includes(name) ? undefined : reading.modules.get(name)?.supervisor;
  const call = inline ?? dynamic ?? pasted;
  const inner = { ...reading, path: [...reading.path, name] };
  return {
    id,
    ...literalOptions(id, map, CHILD_OPTIONS, reading),
    ...(call && supervisorFields(id, call, inner)),
  };
}

/** `keys` maps Elixir's option names to the format's. */
function literalOptions(
  id: string,
  options: Expression | undefined,
  keys: Readonly<Record<string, string>>,
  { assumptions }: Reading,
): Fields {
  const fields: Record<string, unknown> = {};
  for (const [option, key] of Object.entries(keys)) {
    const value = optionOf(options, option);
    if (value?.kind === "number") fields[key] = Number(value.name);
    else if (value?.kind === "atom")
      fields[key] = /^(true|false)$/.test(value.name) ? value.name === "true" : value.name;
    else if (value !== undefined)
      assumptions.push(
        `Line ${value.line}: ${option} of ${id} is ${shortened(value.source)}, which is known only at run time; the default is used.`,
      );
  }
  return fields;
}

function textOf(value: Expression | undefined): string | undefined {
  return value && (["alias", "atom"].includes(value.kind) ? value.name : shortened(value.source));
}

function shortened(source: string): string {
  const line = source.slice(0, 200).replace(/\s+/g, " ");
  return line.length > 60 ? `${line.slice(0, 59)}…` : line;
}
