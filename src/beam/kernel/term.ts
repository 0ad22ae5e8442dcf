/**
 * Terms: the values of messages, exit reasons and process state.
 *
 * A term is plain immutable data. Atoms are strings, tuples are arrays (`["EXIT", pid, "normal"]`), maps are plain records,
 * and bulk numeric data are typed arrays. Messages are shared, not copied, so a term must not be mutated once passed on; a
 * snapshot can therefore just keep references.
 *
 * Invariants
 * - Within an isolate there is one `Pid` (or `Ref`) object per identity, so `===` compares identities. Code that decodes
 *   pids from bytes must intern them through the node that owns them.
 * - A pid's serial is never reused within a run; its slot may be.
 */

import { nodeName } from "../base/index.ts";
import type { Node } from "./node.ts";

export class Pid {
  readonly node: number;
  readonly serial: number;
  /** Where the owning node keeps the process; only that node may use it. */
  readonly slot: number;
  /** Only for the compiler: a Pid is not a Ref, though both look alike. */
  declare readonly brand: "pid";

  constructor(node: number, serial: number, slot: number) {
    this.node = node;
    this.serial = serial;
    this.slot = slot;
  }

  toString(): string {
    return `<${nodeName(this.node)}.${this.serial}>`;
  }
}

/** A reference: names a monitor, a timer, an alias or a request. */
export class Ref {
  readonly node: number;
  readonly serial: number;
  /**
   * Where the owning node keeps what the reference names, or -1; only that node may use it. A monitor that is no alias has
   * `-2 - place`, so that any node can tell that nothing can be sent to it.
   */
  readonly slot: number;
  /** Only for the compiler: a Ref is not a Pid, though both look alike. */
  declare readonly brand: "ref";

  constructor(node: number, serial: number, slot = -1) {
    this.node = node;
    this.serial = serial;
    this.slot = slot;
  }

  toString(): string {
    return `#Ref<${nodeName(this.node)}.${this.serial}>`;
  }
}

export type TypedField = Float64Array | Float32Array | Int32Array | Uint32Array | Uint16Array | Uint8Array;
export type Term =
  | string
  | number
  | boolean
  | null
  | undefined
  | Pid
  | Ref
  | TypedField
  | readonly Term[]
  | { readonly [key: string]: Term };

/** A process elsewhere addressed by the name it is registered under there. */
export interface RemoteName {
  readonly name: string;
  readonly node: number;
}

/** Whom a message may be sent to: a process, an alias, a local name, or a name on another node. */
export type Address = Pid | Ref | string | RemoteName;

/** True for `["tag", ...]`. */
export function isTagged(term: Term, tag: Term): term is readonly Term[] {
  return Array.isArray(term) && term[0] === tag;
}

const TEXT_LIMIT = 160;

/** A term as a person reads it: `{EXIT, <n1.4>, normal}`. Cut at `limit` characters. */
export function formatTerm(term: Term, limit = TEXT_LIMIT): string {
  hasMetElixir = false;
  const text = write(term, limit);
  // Without a limit the text is used as a key, not shown, so it needs no Elixir formatting.
  const isElixir = hasMetElixir && Number.isFinite(limit);
  return cut((isElixir ? elixirPrinter?.print(term, limit) : undefined) ?? text, limit);
}

/** As `inspect` prints it on this node. `formatTerm` does so only for a term that has a value which only Elixir makes. */
export function formatElixir(term: Term, limit: number, node: Node): string {
  return cut(elixirPrinter?.print(term, limit, node) ?? write(term, limit), limit);
}

/** The exception and the line in an Elixir process's exit reason. */
export function describeElixirCrash(reason: Term): string | undefined {
  return elixirPrinter?.describeCrash(reason);
}

/** A table as its owner's code sees it, with its first rows. */
export interface TableContents {
  readonly name: Term;
  readonly size: number;
  readonly rows: readonly Term[];
}

/** Elixir keeps a whole ETS table in one row of a kernel table. Undefined for any other table. */
export function readElixirTable(name: string, firstRow: Term, rowsMax: number): TableContents | undefined {
  return elixirPrinter?.readTable(name, firstRow, rowsMax);
}

interface ElixirPrinter {
  readonly readTable: typeof readElixirTable;
  readonly print: (term: Term, limit: number, node?: Node) => string | undefined;
  readonly describeCrash: (reason: Term) => string | undefined;
}

/** A thread that has not loaded Elixir has none of its values. */
let elixirPrinter: ElixirPrinter | undefined;
let hasMetElixir = false;

export function installElixirPrinter(printer: ElixirPrinter): void {
  elixirPrinter = printer;
}

const cut = (text: string, limit: number): string =>
  text.length > limit ? `${text.slice(0, limit - 1)}…` : text;

function write(term: Term, room: number): string {
  if (typeof term === "string") return term.startsWith("Elixir.") ? term.slice("Elixir.".length) : term;
  if (term === undefined) return "undefined";
  if (term === null || typeof term !== "object") return String(term);
  if (term instanceof Pid || term instanceof Ref) return term.toString();
  if (ArrayBuffer.isView(term)) return `${term.constructor.name}[${(term as Float64Array).length}]`;
  hasMetElixir ||= "$" in term || "__struct__" in term;
  const parts: string[] = [];
  let used = 2;
  const entries: readonly (readonly [string, Term])[] = Array.isArray(term)
    ? (term as readonly Term[]).map((item) => ["", item] as const)
    : Object.entries(term as { readonly [key: string]: Term });
  for (const [key, item] of entries) {
    if (used > room) {
      parts.push("…");
      break;
    }
    const text = key === "" ? write(item, room - used) : `${key}: ${write(item, room - used)}`;
    parts.push(text);
    used += text.length + 2;
  }
  return Array.isArray(term) ? `{${parts.join(", ")}}` : `%{${parts.join(", ")}}`;
}
