/**
 * Turns a run's state into data that another worker of the same build can read. What `encodeGraph` keeps in memory gets a
 * name here.
 *
 * Invariant: a value gets a name only if that name leads back to it. A state with any other value cannot be packed.
 */

import { ensure, IDENTITIES } from "#beam/base/index.ts";
import { type Code, findFunction, Pid, Ref, TIMEOUT } from "#beam/kernel/index.ts";
import { serverLoop } from "#beam/otp/index.ts";
import type { InputRecord } from "#beam/world/input.ts";
import { decodeGraph, encodeGraph } from "./graph-codec.ts";

type Name =
  | readonly [kind: "pid" | "ref", node: number, serial: number, slot: number]
  | readonly [kind: "function", module: string, fn: string, label: string]
  | readonly [kind: "server", module: string, hasParent: boolean]
  | readonly [kind: "loop" | "constant", name: string]
  | readonly [kind: "input", index: number, record: InputRecord]
  | readonly [kind: "timeout"];

export interface Packed {
  readonly bytes: Uint8Array;
  readonly names: readonly Name[];
}

/** What the names refer to. */
export interface Scope {
  readonly code: Code;
  readonly inputs: readonly InputRecord[];
}

/** Throws if the state holds a value without a name, such as a closure or an instance of an unknown class. */
export function packState(state: unknown, scope: Scope): Packed {
  const { bytes, kept } = encodeGraph(state, scope.inputs, { vectorBytesMin: Number.POSITIVE_INFINITY });
  return { bytes, names: kept.map((value) => ensure(nameValue(value, scope), "the state is not all data")) };
}

/** Throws if a name leads nowhere. */
export function unpackState({ bytes, names }: Packed, scope: Scope): unknown {
  const kept = names.map((name) => ensure(findValue(name, scope), `this run has no such ${name[0]}`));
  return decodeGraph({ bytes, kept });
}

/** JSON with sorted keys, so that equal data has equal text. */
export function writeCanonical(data: unknown): string {
  return JSON.stringify(data, (_key, value) =>
    value?.constructor === Object
      ? Object.fromEntries(Object.entries(value).sort(([a], [b]) => (a < b ? -1 : 1)))
      : value,
  );
}

function nameValue(value: unknown, { code, inputs }: Scope): Name | undefined {
  if (value instanceof Pid) return ["pid", value.node, value.serial, value.slot];
  if (value instanceof Ref) return ["ref", value.node, value.serial, value.slot];
  if (value === TIMEOUT) return ["timeout"];
  const { module, fn, label, run, hasParent } = value as Readonly<Record<string, never>>;
  if (module !== undefined) {
    if (fn !== undefined && label !== undefined && run === findFunction(code, module, fn))
      return ["function", module, fn, label];
    if (hasParent !== undefined && value === serverLoop(module, hasParent))
      return ["server", module, hasParent];
  }
  for (const [name, constant] of IDENTITIES) if (value === constant) return ["constant", name];
  for (const [name, { loop }] of code) if (value === loop) return ["loop", name];
  const index = inputs.indexOf(value as InputRecord);
  return index < 0 ? undefined : ["input", index, value as InputRecord];
}

function findValue(name: Name, { code, inputs }: Scope): unknown {
  switch (name[0]) {
    case "pid":
      return new Pid(name[1], name[2], name[3]);
    case "ref":
      return new Ref(name[1], name[2], name[3]);
    case "timeout":
      return TIMEOUT;
    case "function": {
      const [, module, fn, label] = name;
      const run = findFunction(code, module, fn);
      return run && { module, fn, run, label };
    }
    case "server":
      return serverLoop(name[1], name[2]);
    case "constant":
      return IDENTITIES.get(name[1]);
    case "loop":
      return code.get(name[1])?.loop;
    case "input": {
      // The timeline compares inputs by identity, and takes back a future one that this run does not have.
      const [, index, record] = name;
      return writeCanonical(inputs[index]) === writeCanonical(record) ? inputs[index] : record;
    }
  }
}
