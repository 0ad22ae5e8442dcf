/** What passes between a node's processes and the distribution: cookies, requests, and news of connections. */

import {
  breakLinksTo,
  EVENT_KIND,
  INPUT_NODE,
  type Node,
  Pid,
  peerDown,
  peerUp,
  type RemoteName,
  type RemoteSignal,
  SIGNAL,
  type Term,
} from "#beam/kernel/index.ts";
import { settingOn } from "../runtime/dictionary.ts";
import { NO_NAME } from "../runtime/node-names.ts";
import type { Tuple } from "../terms/kinds.ts";
import { EMPTY, keywordValue, listOf } from "../terms/lists.ts";
import { mapOf } from "../terms/maps.ts";
import type { Closing, Loss } from "./state.ts";

/** A message `{:connect | :disconnect, ref}` to this name on a peer is a request about that peer. Its answer is `{ref, boolean}`. */
export const NET_KERNEL = "$net_kernel";
/** The setting with the node's `Subscription`s. */
export const SUBSCRIPTIONS = "node_monitors";
/** The setting with `{pid}` for each process whose signals set up no connection. */
export const PASSIVE = "passive_processes";
export const DEFAULT_COOKIE = "mabeam";
export const NODEUP_EVENT = "elixir.nodeup";
export const NODEDOWN_EVENT = "elixir.nodedown";

declare module "#beam/kernel/events.ts" {
  interface DeclaredEvents {
    [NODEUP_EVENT]: { readonly peer: string };
    [NODEDOWN_EVENT]: { readonly peer: string; readonly cause: Closing["cause"] };
  }
}

/** A call of `:net_kernel.monitor_nodes`. `keys` are those of the information that its messages carry. */
type Subscription = readonly [
  pid: Pid,
  options: readonly [form: "plain" | "list" | "map", nodeType: Term, keys: readonly string[]],
];

/** The setting with a node's cookie for one peer, or with its own. */
export const cookieKey = (peer?: string): string => (peer === undefined ? "cookie" : `cookie ${peer}`);

const cookieFor = (node: Node, peer: Node): Term =>
  settingOn(node, cookieKey(peer.localName)) ?? settingOn(node, cookieKey()) ?? DEFAULT_COOKIE;

export const cookiesMatch = (a: Node, b: Node): boolean => cookieFor(a, b) === cookieFor(b, a);

export const hasName = (node: Node): boolean => node.localName !== NO_NAME;

/** As in OTP, these two parameters of the kernel are read when the node boots. */
export const joinsMesh = (node: Node): boolean => settingOn(node, "connect_all") !== false;
export const preventsOverlap = (node: Node): boolean =>
  joinsMesh(node) && settingOn(node, "prevent_overlapping_partitions") !== false;

export function connectsOnDemand(node: Node): boolean {
  const environment = settingOn(node, ["Elixir.Application", "env", "kernel"]) ?? EMPTY;
  return keywordValue(environment, "dist_auto_connect") !== "never";
}

/** Undefined for an ordinary signal. */
export const requestIn = ({ to, body }: RemoteSignal): Term =>
  (to as RemoteName).name === NET_KERNEL ? (body as Tuple)[0] : undefined;

export function answer(node: Node, { from, body, causeSeq }: RemoteSignal, result: boolean): void {
  node.arrivals.push(SIGNAL.message, from as Pid, undefined, [(body as Tuple)[1], result], causeSeq);
}

const ENDING_SIGNALS: readonly number[] = [SIGNAL.unlink, SIGNAL.demonitor, SIGNAL.down, SIGNAL.broken_link];

/** Such a signal has no meaning beyond the connection over which its link or monitor was made. */
export const endsRelation = ({ kind }: RemoteSignal): boolean => ENDING_SIGNALS.includes(kind);

/** A busy process sends late, so its link may have broken with the last connection before the signal left. */
export const isBrokenLink = (node: Node, { kind, from, to }: RemoteSignal): boolean =>
  kind === SIGNAL.link && node.find(from as Pid)?.isLinkedTo(to as Pid) === false;

export const isPassive = (node: Node, { from }: RemoteSignal): boolean =>
  ((settingOn(node, PASSIVE) ?? []) as readonly Tuple[]).some(([pid]) => pid === from);

/** Ends the monitor that a signal was to set, if any. */
export function refuseMonitor(node: Node, { kind, from, to, body, causeSeq }: RemoteSignal): void {
  if (kind !== SIGNAL.monitor) return;
  const target = to as Pid | RemoteName;
  const object = target instanceof Pid ? target : [target.name, node.peerName(target.node)];
  node.arrivals.push(
    SIGNAL.down,
    from as Pid,
    undefined,
    ["DOWN", body, "process", object, "noconnection"],
    causeSeq,
  );
}

export function tellSubscribers(node: Node, message: Tuple, facts: Readonly<Record<string, Term>>): void {
  const known: typeof facts = { ...facts, node_type: "visible" };
  for (const [pid, [form, nodeType, keys]] of (settingOn(node, SUBSCRIPTIONS) ??
    []) as readonly Subscription[]) {
    if (nodeType === "hidden" || node.find(pid) === undefined) continue;
    const entries = keys.filter((key) => key in known).map((key) => [key, known[key]] as const);
    const info = form === "map" ? mapOf(entries) : listOf(entries);
    node.arrivals.push(
      SIGNAL.message,
      pid,
      undefined,
      form === "plain" ? message : [...message, info],
      node.trace.seq,
    );
  }
}

export function announceUp(node: Node, peer: Node, id: number, inputSeq: number): void {
  peerUp(node, peer.index, INPUT_NODE, inputSeq);
  tellSubscribers(node, ["nodeup", peer.localName], { connection_id: id });
  node.onEmit?.(NODEUP_EVENT, { peer: peer.name }, node.trace.seq);
}

export function announceDown(node: Node, peer: Node, { id, closing }: Loss): void {
  const { cause, by, inputSeq } = closing;
  const reason =
    by === node.index ? "disconnect" : cause === "timeout" ? "net_tick_timeout" : "connection_closed";
  peerDown(node, peer.index, INPUT_NODE, inputSeq);
  tellSubscribers(node, ["nodedown", node.peerName(peer.index)], {
    connection_id: id,
    nodedown_reason: reason,
  });
  node.onEmit?.(NODEDOWN_EVENT, { peer: peer.name, cause }, node.trace.seq);
}

/** A failed handshake breaks the links and monitors that waited for it. There was no `nodeup`, so there is no `nodedown`. */
export function announceUnreachable(node: Node, peer: Node, { causeSeq }: RemoteSignal): void {
  const seq = node.trace.record(EVENT_KIND.node_down, 0, peer.index, 0, node.index, causeSeq, peer.name);
  breakLinksTo(node, peer.index, seq);
}
