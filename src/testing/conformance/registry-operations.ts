/** Operations about registries. All work on behalf of the process that carries them out. */

import { type Blocking, error, type Term } from "#beam/kernel/index.ts";
import {
  countEntries,
  deleteMeta,
  dispatch,
  listItems,
  lookupKey,
  type MatchClause,
  matchEntries,
  putMeta,
  readMeta,
  registeredKeys,
  registeredValues,
  registerKey,
  registerName,
  selectEntries,
  sendVia,
  startRegistry,
  unregisterKey,
  unregisterMatch,
  unregisterName,
  updateValue,
  type Via,
  whereisName,
} from "#beam/otp/index.ts";
import { type Json, type Op, record, text } from "./json.ts";
import { type OperationTable, optionsOf, pidOf, type Run, tuple } from "./operation.ts";
import { raiseJson } from "./raise-json.ts";
import { applyPlain } from "./state-function.ts";

function nameOf(op: Op): string {
  return text(op, "reg") ?? "";
}

function keyOf({ world }: Run, op: Op): Term {
  return world.decode(op["key"]);
}

function viaOf(run: Run, op: Op): Via {
  return ["via", nameOf(op), keyOf(run, op)];
}

function each(run: Run, terms: readonly Term[]): Json {
  return terms.map((term) => run.world.encode(term));
}

function* start(run: Run, op: Op): Blocking<Json> {
  const { ctx, world } = run;
  const result = yield* startRegistry(ctx, {
    ...optionsOf(world, op, { name: "name", keys: "keys", partitions: "partitions" }),
    listeners: arrayOf(world.decode(op["listeners"] ?? [])),
    meta: arrayOf(world.decode(op["meta"] ?? []), (row) => listItems(row) ?? row),
  } as never);
  if (result[0] === "ok") world.nameProcess(text(op, "as") ?? "", result[1] as never);
  return world.encode(result);
}

/** A list as the array that our functions take. Any other term becomes one that they refuse. */
function arrayOf(list: Term, convert: (item: Term) => Term = (item) => item): readonly Term[] {
  return listItems(list)?.map(convert) ?? ("not_a_list" as never);
}

function matchOf({ world }: Run, op: Op): Parameters<typeof matchEntries>[3] {
  const guards = arrayOf(world.decode(op["guards"] ?? []));
  return { pattern: world.decode(op["pattern"]), guards, hasBoxedTerms: true };
}

function select({ ctx, world }: Run, op: Op): readonly Term[] {
  const clauses = arrayOf(world.decode(op["spec"]), (clause) =>
    Array.isArray(clause) ? clause.map((part, index) => (index === 0 ? part : arrayOf(part))) : clause,
  );
  return selectEntries(ctx, nameOf(op), clauses as readonly MatchClause[], { hasBoxedTerms: true });
}

function register(run: Run, op: Op): Json {
  const value = op["value"] === undefined ? "nil" : run.world.decode(op["value"]);
  const result = registerKey(run.ctx, nameOf(op), keyOf(run, op), value);
  return result[0] === "ok" ? "ok" : run.world.encode(result);
}

function dispatchTo(run: Run, op: Op): Json {
  let entries: Json = "none";
  dispatch(run.ctx, nameOf(op), keyOf(run, op), (found) => {
    entries = each(run, found);
    if (op["msg"] !== undefined) for (const [pid] of found) run.ctx.send(pid, run.world.decode(op["msg"]));
    if (op["raise"] !== undefined) raiseJson(run.world, op["raise"]);
  });
  return tuple("ok", entries);
}

export const REGISTRY_OPERATIONS: OperationTable = {
  "reg.start": start,
  "reg.register": register,
  "reg.dispatch": dispatchTo,
  "reg.unregister": (run, op) => unregisterKey(run.ctx, nameOf(op), keyOf(run, op)),
  "reg.unregister_match": (run, op) => unregisterMatch(run.ctx, nameOf(op), keyOf(run, op), matchOf(run, op)),
  "reg.lookup": (run, op) => each(run, lookupKey(run.ctx, nameOf(op), keyOf(run, op))),
  "reg.keys": (run, op) => each(run, registeredKeys(run.ctx, nameOf(op), pidOf(run, op["pid"]))),
  "reg.values": (run, op) =>
    each(run, registeredValues(run.ctx, nameOf(op), keyOf(run, op), pidOf(run, op["pid"]))),
  "reg.count": (run, op) => countEntries(run.ctx, nameOf(op)),
  "reg.match": (run, op) => each(run, matchEntries(run.ctx, nameOf(op), keyOf(run, op), matchOf(run, op))),
  "reg.count_match": (run, op) => matchEntries(run.ctx, nameOf(op), keyOf(run, op), matchOf(run, op)).length,
  "reg.select": (run, op) => each(run, select(run, op)),
  "reg.count_select": (run, op) => select(run, op).filter((answer) => answer === true).length,
  "reg.update_value": (run, op) => {
    const change = (value: Term) => applyPlain(run.ctx, run.world, record(op["fn"]), value);
    return run.world.encode(updateValue(run.ctx, nameOf(op), keyOf(run, op), change));
  },
  "reg.put_meta": (run, op) => putMeta(run.ctx, nameOf(op), keyOf(run, op), run.world.decode(op["value"])),
  "reg.meta": (run, op) => run.world.encode(readMeta(run.ctx, nameOf(op), keyOf(run, op))),
  "reg.delete_meta": (run, op) => deleteMeta(run.ctx, nameOf(op), keyOf(run, op)),
  "reg.register_name": (run, op) => {
    if (pidOf(run, op["to"]) !== run.ctx.self) return error("function_clause");
    return registerName(run.ctx, viaOf(run, op));
  },
  "reg.unregister_name": (run, op) => unregisterName(run.ctx, viaOf(run, op)),
  "reg.whereis": (run, op) => run.world.encode(whereisName(run.ctx, viaOf(run, op))),
  "reg.send": (run, op) => {
    sendVia(run.ctx, viaOf(run, op), run.world.decode(op["msg"]));
    return "ok";
  },
};
