/** Writes the recorded processes in the JSON format of a supervision tree, with a sentence for all that was left out or guessed. */

import type { Term } from "#beam/kernel/index.ts";
import { type ElixirMap, isTuple } from "../terms/kinds.ts";
import { itemsOf } from "../terms/lists.ts";
import { mapGet } from "../terms/maps.ts";
import { same } from "../terms/order.ts";
import { GUESSED } from "./child-specs.ts";
import { type Child, type Process, Refusal } from "./evaluation.ts";
import { knownOption } from "./options.ts";
import { describe, hasUnknown, isUnknown, placeText } from "./unknown.ts";

export interface TreeNode {
  readonly id: string;
  readonly children?: readonly TreeNode[];
  readonly [field: string]: unknown;
}

export interface WrittenTree {
  readonly root: TreeNode;
  readonly notes: readonly string[];
  /** The supervisors in it. */
  readonly supervisors: ReadonlySet<Process>;
}

interface Writing {
  readonly notes: string[];
  readonly missing: string[];
  readonly supervisors: Set<Process>;
}

const CHILD_FIELDS = { restart: "restart", shutdown: "shutdown", significant: "significant" };
const SUPERVISOR_FIELDS = {
  strategy: "strategy",
  intensity: "intensity",
  period: "period",
  auto_shutdown: "autoShutdown",
};

/** Undefined where nothing of the name is known. */
function textOfName(name: Term): string | undefined {
  if (isUnknown(name)) return name.stem?.replace(/^[\W_]+|[\W_]+$/g, "") || undefined;
  if (name === undefined || name === null || hasUnknown([name]) || (isTuple(name) && name[0] === "via"))
    return undefined;
  if (isTuple(name) && name.length === 2 && name[0] === "global") return textOfName(name[1]);
  return describe(name).replace(/^:/, "");
}

function fieldsOf(
  id: string,
  read: (key: string) => Term,
  names: Readonly<Record<string, string>>,
  { notes }: Writing,
): object {
  const fields = Object.entries(names).flatMap(([key, field]) => {
    const value = read(key);
    if (isUnknown(value))
      notes.push(
        `${placeText(value.place)}: the ${field} of ${id} is ${value.label}, which is known only at run time; the default is used.`,
      );
    if (value === undefined || isUnknown(value)) return [];
    return [[field, typeof value === "object" ? describe(value) : value]];
  });
  return Object.fromEntries(fields);
}

function idOf(spec: ElixirMap, process: Process | undefined, isShared: boolean): string {
  const start = mapGet(spec, "start");
  const [module, , args] = isTuple(start) ? start : [start];
  const id = mapGet(spec, "id");
  const name = textOfName(process?.name) ?? textOfName(knownOption(itemsOf(args)?.[0], "name"));
  const written = isShared ? (name ?? textOfName(id)) : (textOfName(id) ?? name);
  const label = describe(module ?? id);
  return (
    written ??
    (isUnknown(module)
      ? label.replace(/(\.child_spec)?\(.*\)/, "").replace(/ of .*/, "")
      : label.replace(/^:/, ""))
  );
}

function childOf(
  { spec, process, remark, isLeftOut }: Child,
  { children: siblings, flags }: Process,
  parent: string,
  writing: Writing,
): TreeNode[] {
  const { notes, missing } = writing;
  if (spec === undefined) {
    notes.push(remark as string);
    return [];
  }
  const given = mapGet(spec, "id");
  const twins = siblings.flatMap((one) =>
    one.spec !== undefined && same(mapGet(one.spec, "id"), given) ? [one.spec] : [],
  );
  const id = idOf(spec, process, twins.length > 1);
  if (twins.length > 1 && flags?.get("strategy") !== "dynamic" && !hasUnknown([given])) {
    if (twins.filter((one) => mapGet(one, GUESSED) === undefined).length > 1)
      throw new Refusal(
        `${parent} has more than one child with the id ${textOfName(given)}, so Elixir would not start it; give each its own with Supervisor.child_spec(child, id: ...)`,
      );
    notes.push(
      `${parent} lists ${describe(given)} ${twins.length} times; its child_spec/1 is taken to give each its own id.`,
    );
  }
  if (remark !== undefined) notes.push(`${id} ${remark}.`);
  if (isLeftOut) return [];
  const start = mapGet(spec, "start");
  const module = isTuple(start) ? start[0] : start;
  if (isUnknown(module))
    notes.push(
      `${placeText(module.place)}: ${id} stands for the child ${module.label}, which is known only at run time; it is one worker here.`,
    );
  else if (process === undefined && remark === undefined) missing.push(id);
  const own = { id, ...fieldsOf(id, (key) => mapGet(spec, key), CHILD_FIELDS, writing) };
  if (process?.flags !== undefined) return [{ ...own, ...supervisorOf(id, process, writing) }];
  return [mapGet(spec, "type") === "supervisor" ? { ...own, type: "supervisor" } : own];
}

function supervisorOf(id: string, process: Process, writing: Writing): object {
  const { flags, children: all } = process;
  const isDynamic = flags?.get("strategy") === "dynamic";
  writing.supervisors.add(process);
  const fields = fieldsOf(id, (key) => flags?.get(key), SUPERVISOR_FIELDS, writing);
  if (flags?.get("strategy") === undefined)
    writing.notes.push(`${id}: no strategy was found, so it is one_for_one.`);
  if (all.length === 0)
    writing.notes.push(
      isDynamic
        ? `${id} gets its children at run time; it starts empty here.`
        : `${placeText(process.place)}: ${id} is started with no children.`,
    );
  return { ...fields, children: all.flatMap((child) => childOf(child, process, id, writing)) };
}

/** Throws a `Refusal` for a tree that Elixir would not start. */
export function writeTree(process: Process): WrittenTree {
  const writing: Writing = { notes: [], missing: [], supervisors: new Set() };
  const id =
    (isUnknown(process.name) ? undefined : textOfName(process.name)) ??
    (process.module === "Pasted" ? "Application" : process.module);
  const root = { id, ...supervisorOf(id, process, writing) };
  const { notes, missing, supervisors } = writing;
  if (missing.length > 0)
    notes.push(
      `The code of these is not here, so they are workers, and permanent unless the list says otherwise: ${[...new Set(missing)].join(", ")}.`,
    );
  return { root, notes, supervisors };
}

export const nodesOf = (node: TreeNode): TreeNode[] => [node, ...(node.children ?? []).flatMap(nodesOf)];
