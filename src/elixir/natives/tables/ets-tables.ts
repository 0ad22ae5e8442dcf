/** The functions of `:ets` that make, describe, hand over and delete tables. */

import type { Context, Ref, Term } from "#beam/kernel/index.ts";
import { badArgument } from "../../runtime/errors.ts";
import { ownName } from "../../runtime/node-names.ts";
import { isAtom, isBitstring, isList, isMap, isPid, isSmall, isTuple } from "../../terms/kinds.ts";
import { collectItems, itemsOf, listOf } from "../../terms/lists.ts";
import { entriesOf } from "../../terms/map-entries.ts";
import { METER } from "../../terms/meter.ts";
import { atomArgument, listArgument } from "../arguments.ts";
import { localPidArgument, unsupported } from "../process-arguments.ts";
import {
  allObjects,
  type EtsOptions,
  EtsTable,
  findTable,
  type Operations,
  readable,
  STORE_PREFIX,
  setName,
  tableInStore,
  writable,
} from "./ets-store.ts";

const TYPES: readonly Term[] = ["set", "ordered_set", "bag", "duplicate_bag"];
const PROTECTIONS: readonly Term[] = ["public", "protected", "private"];
const HINTS: readonly Term[] = ["read_concurrency", "write_concurrency", "decentralized_counters"];

const refuseOptions = (): never => badArgument(2, "invalid options");

function heirOption(ctx: Context, option: Term): Partial<EtsOptions> {
  if (!isTuple(option) || option[0] !== "heir") return refuseOptions();
  const [, pid, data] = option;
  if (option.length === 2) return pid === "none" ? { heir: null } : unsupported("option", option);
  if (option.length !== 3 || !isPid(pid) || pid.node !== ctx.node) return refuseOptions();
  return { heir: ctx.isAlive(pid) ? [pid, data] : null };
}

function creationOption(ctx: Context, option: Term): Partial<EtsOptions> {
  if (TYPES.includes(option)) return { type: option as string };
  if (PROTECTIONS.includes(option)) return { protection: option as string };
  if (option === "named_table" || option === "compressed") return { [option]: true };
  const [key, value] = isTuple(option) && option.length === 2 ? option : [];
  if (key === "keypos" && isSmall(value) && value > 0) return { keypos: value };
  const isHint = typeof value === "boolean" || (key === "write_concurrency" && value === "auto");
  return HINTS.includes(key) && isHint ? { [key as string]: value } : heirOption(ctx, option);
}

function saveWithHeir(ctx: Context, table: EtsTable): true {
  const { heir } = table.options;
  ctx.tableSetHeir(
    table.store,
    heir === null ? undefined : { pid: heir[0], id: table.handle, data: heir[1] },
  );
  return table.save(ctx);
}

function create(ctx: Context, name: Term, given: Term): Term {
  atomArgument(name);
  const defaults: EtsOptions = {
    id: ctx.makeRef(),
    name,
    named_table: false,
    type: "set",
    protection: "protected",
    keypos: 1,
    heir: null,
    compressed: false,
    read_concurrency: false,
    write_concurrency: false,
    decentralized_counters: false,
    fixedBy: [],
  };
  const chosen = listArgument(given, 2).map((option) => creationOption(ctx, option));
  const table = new EtsTable([Object.assign(defaults, ...chosen), 0, null], ctx.self);
  if (table.options.named_table) takeName(ctx, name, table.options.id, 1);
  ctx.tableNew(table.store, { access: "public" });
  saveWithHeir(ctx, table);
  return table.handle;
}

function takeName(ctx: Context, name: Term, id: Ref, position: number): void {
  if (findTable(ctx, name) !== undefined) badArgument(position, "table name already exists");
  setName(ctx, name, id);
}

function rename(ctx: Context, handle: Term, name: Term): Term {
  const table = writable(ctx, handle);
  atomArgument(name, 2);
  if (table.options.named_table) {
    takeName(ctx, name, table.options.id, 2);
    setName(ctx, table.options.name, undefined);
  }
  table.options = { ...table.options, name };
  if (table.owner === ctx.self) saveWithHeir(ctx, table);
  else table.save(ctx);
  return table.handle;
}

function giveAway(ctx: Context, handle: Term, to: Term, data: Term): Term {
  const table = writable(ctx, handle);
  const pid = localPidArgument(ctx, to, 2);
  if (table.owner !== ctx.self) badArgument(2, "the current process is not the owner");
  if (pid === ctx.self) badArgument(2, "the process is already the owner of the table");
  if (!ctx.isAlive(pid)) badArgument(2, "the pid refers to a terminated process");
  ctx.tableGiveAway(table.store, pid);
  ctx.send(pid, ["ETS-TRANSFER", table.handle, ctx.self, data]);
  return true;
}

function setOptions(ctx: Context, handle: Term, given: Term): Term {
  const table = writable(ctx, handle);
  if (table.owner !== ctx.self) refuseOptions();
  for (const option of itemsOf(given) ?? [given]) {
    const isProtection = isTuple(option) && option[0] === "protection" && PROTECTIONS.includes(option[1]);
    const change = isProtection ? { protection: option[1] as string } : heirOption(ctx, option);
    table.options = { ...table.options, ...change };
  }
  return saveWithHeir(ctx, table);
}

function fix(ctx: Context, handle: Term, isFixed: Term): Term {
  const table = readable(ctx, handle);
  if (typeof isFixed !== "boolean") badArgument(2, "not a boolean value");
  const fixedBy = table.options.fixedBy.filter((pid) => ctx.isAlive(pid));
  if (isFixed) fixedBy.push(ctx.self);
  else if (fixedBy.includes(ctx.self)) fixedBy.splice(fixedBy.indexOf(ctx.self), 1);
  table.options = { ...table.options, fixedBy };
  return table.save(ctx);
}

/** An estimate of the BEAM's size of a term, beyond the word that points to it. */
export function wordsOf(term: Term): number {
  if (typeof term !== "object" || term === null) return 0;
  if (isBitstring(term)) return 2 + Math.ceil(term.bytes.length / 8);
  if (isTuple(term)) return term.reduce<number>((sum, item) => sum + 1 + wordsOf(item), 1);
  if (isMap(term)) return 3 + wordsOf(entriesOf(term).flat());
  const items: Term[] = [];
  if (isList(term)) collectItems(term, items);
  return items.length + wordsOf(items) - 1;
}

/** Every `:ets.info/1` adds up all rows, and code calls it in loops. */
const WORDS_OF_ROWS = new WeakMap<object, number>();

function wordsOfRow(row: Term): number {
  let words = WORDS_OF_ROWS.get(row as object);
  if (words === undefined) {
    // A test's budget must not depend on what is cached.
    const metered = METER.work;
    words = wordsOf(row);
    METER.work = metered;
    WORDS_OF_ROWS.set(row as object, words);
  }
  return words;
}

const EMPTY_TABLE_WORDS = 305;
const ROW_WORDS = 4;
const INFO_ITEMS = [
  ...["id", "decentralized_counters", "read_concurrency", "write_concurrency", "compressed", "memory"],
  ...["owner", "heir", "name", "size", "node", "named_table", "type", "keypos", "protection"],
];

function infoItem(ctx: Context, table: EtsTable, item: Term): Term {
  switch (item) {
    case "size":
      return table.size;
    case "owner":
      return table.owner;
    case "node":
      return ownName(ctx);
    case "heir":
      return table.options.heir?.[0] ?? "none";
    case "memory":
      return allObjects(table).reduce(
        (sum, object) => sum + ROW_WORDS + wordsOfRow(object),
        EMPTY_TABLE_WORDS,
      );
    case "binary":
    case "fixed":
    case "safe_fixed":
    case "safe_fixed_monotonic_time":
    case "stats":
      return unsupported("table information", item);
    default:
      if (!INFO_ITEMS.includes(item as string)) badArgument(2, "not a valid info item");
      return table.options[item as keyof EtsOptions];
  }
}

export const ETS_TABLES: Operations = {
  "new/2": create,
  "rename/2": rename,
  "give_away/3": giveAway,
  "setopts/2": setOptions,
  "safe_fixtable/2": fix,
  "delete/1": (ctx, handle) => {
    const table = writable(ctx, handle);
    if (table.options.named_table) setName(ctx, table.options.name, undefined);
    ctx.tableDrop(table.store);
    return true;
  },
  "whereis/1": (ctx, name) => {
    if (!isAtom(name)) badArgument(1, "invalid table name (must be an atom)");
    return findTable(ctx, name)?.options.id ?? "undefined";
  },
  "all/0": (ctx) => {
    const stores = ctx.tableNames().filter((name) => name.startsWith(STORE_PREFIX));
    return listOf(stores.map((store) => tableInStore(ctx, store)?.handle));
  },
  "info/1": (ctx, handle) => {
    const table = findTable(ctx, handle);
    if (table === undefined) return "undefined";
    return listOf(INFO_ITEMS.map((item) => [item, infoItem(ctx, table, item)]));
  },
  "info/2": (ctx, handle, item) => {
    const table = findTable(ctx, handle);
    return table === undefined ? "undefined" : infoItem(ctx, table, item);
  },
};
