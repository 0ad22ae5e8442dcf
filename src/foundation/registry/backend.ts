/**
 * The contract of a registry backend: where entries are kept. The server decides, the backend remembers.
 *
 * Every backend promises
 * - `insert` is insert-if-absent in one step: it answers with the entry that was there and changes nothing, or puts
 *   the new one in. There is no gap between looking and writing, because one process does both in one turn.
 * - One source of truth: `find`, `list`, `count` and `findByMetadata` agree after every operation.
 * - `list` and `findByMetadata` answer in order of registration; new metadata keeps an entry's place.
 * - `replaceMetadata` replaces the whole; no field of the old metadata is found any more.
 * - `remove` takes the entry out of everything that is searched, and answers with what was removed, or undefined.
 * - Namespaces are isolated: no operation on one is seen in another.
 * - It knows nothing of life and death: evicting dead holders is the server's work.
 *
 * One suite, `backends/backend.conformance.test.ts`, holds every backend to this.
 *
 * State is plain immutable data of the server process. A backend whose rows are in kernel tables may
 * let every process of the node read without asking the server: that is what `isDirect` says.
 */

import type { Blocking, Context, Node, Pid, Term } from "#beam/kernel/index.ts";
import type { Metadata, MetadataValue, RegistryEntry } from "./entry.ts";
import type { RegistryState } from "./registry-state.ts";

/** Local name of the registry server, and of its module. */
export const PROCESS_REGISTRY = "process_registry";

/** The address of a name: its namespace and key. */
export type Place = readonly [namespace: string, key: string];

export type Access = "read" | "write";

/** Reads. Those of a direct backend do not look at `state`, so any process of the node may call them. */
export interface RegistryReads<S extends Term> {
  find(ctx: Context, state: S, place: Place): RegistryEntry | undefined;
  list(ctx: Context, state: S, namespace: string): readonly RegistryEntry[];
  findByMetadata(
    ctx: Context,
    state: S,
    namespace: string,
    wanted: readonly [field: string, value: MetadataValue],
  ): readonly RegistryEntry[];
  namespaces(ctx: Context, state: S): readonly string[];
}

/** An entry of this node whose name belongs to another process by now. */
export type LostName = { readonly entry: RegistryEntry; readonly winner: Pid };

/**
 * The extra methods of a backend whose entries are replicated between the servers of several nodes.
 *
 * - Replicas that have received the same updates are equal, whatever the order (N5).
 * - If two processes register one name concurrently, exactly one keeps it, and all nodes agree on which (N6).
 */
export interface Replication<S extends Term> {
  /** How often the server calls `beat`. */
  readonly beatUs: number;
  /** `nodes`: all nodes that share the registry. */
  join(ctx: Context, state: S, nodes: readonly number[]): S;
  beat(ctx: Context, state: S): S;
  /** Handles a peer's message. The result lists the entries that this node gives up, and those it has recovered. */
  receive(
    ctx: Context,
    state: S,
    message: readonly Term[],
  ): { readonly state: S; readonly lost: readonly LostName[]; readonly regained: readonly RegistryEntry[] };
  /** The node at which the name can be changed; undefined while it is free. */
  homeOf(state: S, place: Place): number | undefined;
}

/** What a backend adds that routes to other backends and can change between them at run time. */
export interface Routing {
  /** Whether the backend that answers now can be read without the server. */
  isDirectNow(ctx: Context): boolean;
  /** Counts a request at the API. What arrives at a backend is counted there. */
  countRequest(ctx: Context, access: Access): void;
  /** Whether a new entry would be refused. Counts the refusal. */
  refusesInsert(ctx: Context): boolean;
  /** Insert-if-absent in the calling process: the entry in the way, or `inserted`; undefined if the server must decide. */
  insertInCaller(ctx: Context, entry: RegistryEntry): Blocking<RegistryEntry | "inserted" | undefined>;
  /** Runs in the server, so it is serialised with the server's writes. */
  handle(ctx: Context, state: RegistryState, command: Term): RegistryState;
}

export interface RegistryBackend<S extends Term> extends RegistryReads<S> {
  readonly name: string;
  readonly replication?: Replication<S>;
  readonly routing?: Routing;
  /** Tables that `registry_tables` must create for it. */
  readonly tables?: readonly string[];
  /** Reads need neither the server nor its state. */
  readonly isDirect: boolean;
  /** State at the start of the server, or why it cannot start. Entries may have survived an earlier server. */
  init(ctx: Context): readonly ["ok", S] | readonly ["error", Term];
  /**
   * Whether the namespace is writable; if not, `open` is called first. It must depend on the state alone, because it decides
   * whether a handler blocks, and a handler that is rebuilt later must decide the same.
   */
  isOpen(state: S, namespace: string): boolean;
  open(ctx: Context, state: S, namespace: string): Blocking<S>;
  /** Returns the new state, and the existing entry if the name was taken. */
  insert(ctx: Context, state: S, entry: RegistryEntry): readonly [S, RegistryEntry | undefined];
  remove(ctx: Context, state: S, place: Place): readonly [S, RegistryEntry | undefined];
  /** Returns the new state, and the previous entry or undefined. */
  replaceMetadata(
    ctx: Context,
    state: S,
    place: Place,
    metadata: Metadata,
  ): readonly [S, RegistryEntry | undefined];
  /** All entries, as observers read them from the node; `state` is that of the server, if it runs. */
  entriesIn(node: Node, state: S | undefined): readonly RegistryEntry[];
}
