/** What programs make identifiers from: integers that are unique until the node stops, and random bytes. */

/**
 * The bytes of `:crypto.strong_rand_bytes/1` follow from the seed, so they are no secret. They differ between nodes and
 * after a restart.
 *
 * @difference Data modules
 */

import { resumePrng } from "#beam/base/index.ts";
import { type Context, Pid, type Term } from "#beam/kernel/index.ts";
import { NODE_STORE, putStored, storedAt } from "../runtime/dictionary.ts";
import { badArgument, context } from "../runtime/errors.ts";
import { MACHINE } from "../runtime/machine.ts";
import { integer } from "../terms/numbers.ts";
import { integerArgument, listArgument } from "./arguments.ts";
import { binaryOf } from "./data/bytes.ts";
import { delegateModule, type Functions, type NativeModule } from "./native-module.ts";

const SMALLEST_INTEGER = -576_460_752_303_423_488n;
/**
 * Size of one result of `:crypto.strong_rand_bytes/1`.
 *
 * @limit Elixir
 */
const RANDOM_BYTES_MAX = 16 * 1024 * 1024;

/** 1, 2, 3 and so on, and from 1 again when the node restarts. */
function count(ctx: Context, counter: string): number {
  const next = ((storedAt(ctx, NODE_STORE, counter) as number | undefined) ?? 0) + 1;
  putStored(ctx, NODE_STORE, counter, next);
  return next;
}

function uniqueInteger(modifiers: readonly Term[]): Term {
  if (modifiers.some((one) => one !== "positive" && one !== "monotonic")) badArgument(1, "invalid modifier");
  const ctx = context();
  const isPositive = modifiers.includes("positive");
  // The compiler has no counters. The serials of its references are far from a run's values.
  if (MACHINE.context === undefined) {
    const { serial } = ctx.makeRef();
    return isPositive ? serial : integer(SMALLEST_INTEGER + BigInt(serial));
  }
  const serial = count(ctx, modifiers.includes("monotonic") ? "$monotonic_integer" : "$unique_integer");
  return isPositive ? serial : integer(SMALLEST_INTEGER + BigInt(serial - 1));
}

/** The kernel compares pids by identity, so the node keeps each one that it has handed out. */
function localPid(serial: Term, live: Term): Term {
  const [ctx, key] = [context(), ["pid", serial]];
  const pid =
    listArgument(live).find((one) => (one as Pid).serial === serial) ??
    storedAt(ctx, NODE_STORE, key) ??
    new Pid(ctx.node, serial as number, 0);
  putStored(ctx, NODE_STORE, key, pid);
  // A process that is replayed must get the stored object again.
  return storedAt(ctx, NODE_STORE, key);
}

/** They follow from the run's seed, and differ between nodes and between the starts of a node. They are no secret. */
function randomBytes(size: Term): Term {
  const length = integerArgument(size, 1, 0, RANDOM_BYTES_MAX);
  // The kernel records each draw of a process, so four of them seed a stream for all the bytes.
  const stream = resumePrng(Int32Array.from({ length: 4 }, () => context().draw("elixir")));
  return binaryOf(new Uint8Array(length).map(() => stream.nextUint32()));
}

const UNIQUE: Functions = {
  "unique_integer/0": () => uniqueInteger([]),
  "unique_integer/1": (modifiers) => uniqueInteger(listArgument(modifiers)),
};

export const IDENTIFIER_MODULES: readonly NativeModule[] = [
  { name: "elixir_pid", functions: { "local/2": localPid } },
  delegateModule("c", "elixir_pid", { "pid/3": "from_numbers" }),
  delegateModule("erlang", "elixir_pid", { "list_to_pid/1": "from_list" }),
  { name: "erlang", functions: UNIQUE },
  { name: "Elixir.System", functions: UNIQUE },
  { name: "crypto", functions: { "strong_rand_bytes/1": randomBytes } },
];
