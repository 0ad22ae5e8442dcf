/**
 * The worker side of a sharded world: runs one shard, exchanges buffers with the others over message ports, and answers its
 * coordinator. It is the same in browsers and Node.
 *
 * It needs no shared memory, so it works on a page that is not cross-origin isolated.
 */

import { loadScenario } from "../catalog/load-scenario.ts";
import { describeError, type Result } from "../engine/base/index.ts";
import type { Scenario } from "../engine/world/scenario.ts";
import type { Member, MemberMetrics } from "../engine/world/shards/member.ts";
import { openMember, type ShardOrder } from "../engine/world/shards/order.ts";
import { prepareInputs } from "./load-console.ts";
import { PortPolling } from "./port-polling.ts";

/** A channel to another thread, which abstracts over the message ports of browsers and Node. */
export interface Wire {
  post(message: unknown, transfer: readonly Transferable[]): void;
  listen(hear: (message: unknown) => void): void;
  /** Returns the next message, if any, without going through the event loop. Not every host supports it. */
  take?(): unknown;
}

export type ShardCommand =
  /** `ports[i]` leads to shard i; none to itself. */
  | { readonly kind: "open"; readonly order: ShardOrder; readonly ports: readonly (MessagePort | null)[] }
  | { readonly kind: "advance"; readonly untilUs: number }
  | { readonly kind: "hash"; readonly part: "nodes" | "links"; readonly lanes: Int32Array };

export interface ShardMetrics extends MemberMetrics {
  /** Time this shard has worked in the last advance; the rest it waited for others. */
  readonly busyMs: number;
  /** CPU time of its thread in the last advance, including message transfer but not polling, if the host can measure it. */
  readonly cpuMs: number | undefined;
}

export type ShardAnswer =
  | { readonly kind: "opened" }
  | { readonly kind: "reached"; readonly figures: ShardMetrics }
  | { readonly kind: "lanes"; readonly lanes: Int32Array }
  | { readonly kind: "failed"; readonly message: string };

export interface ShardHost {
  readonly wire: Wire;
  readonly nowMs: () => number;
  /** Processor time of this thread so far. */
  readonly cpuMs?: () => number | undefined;
  /** Turns a port that was posted into a wire. */
  readonly wireOf: (port: MessagePort) => Wire;
}

async function loadFor({ scenario, parameters, inputs }: ShardOrder): Promise<Result<Scenario>> {
  const [found, prepared] = await Promise.all([loadScenario(scenario, parameters), prepareInputs(inputs)]);
  return prepared.ok ? found : prepared;
}

/** Serves one shard for as long as the thread lives. */
export function serveShard(host: ShardHost): void {
  let member: Member | undefined;
  let busyMs = 0;
  let cpuBeforeMs: number | undefined;
  const others = new PortPolling(host.nowMs);
  const answer = (message: ShardAnswer): void => host.wire.post(message, []);
  /** Whatever goes wrong in a shard ends the whole run: the host is told why. */
  const work = (act: () => void): void => {
    const startedMs = host.nowMs();
    try {
      act();
    } catch (error) {
      answer({ kind: "failed", message: describeError(error) });
    }
    busyMs += host.nowMs() - startedMs;
  };
  const open = (scenario: Scenario, order: ShardOrder, ports: readonly (MessagePort | null)[]): void => {
    const wires = ports.map((port) => (port === null ? undefined : host.wireOf(port)));
    const opened = openMember(scenario, order, {
      post: (to, buffer) => wires[to]?.post(buffer, [buffer]),
      // Deferred until the work that reached the target time has been counted.
      onReached: () => queueMicrotask(reached),
      holding: (value) => new WeakRef(value),
    });
    if (!opened.ok) throw new Error(opened.error);
    member = opened.value;
    for (const [from, wire] of wires.entries()) {
      if (wire === undefined) continue;
      others.add(from, wire.take);
      wire.listen((buffer) => {
        hear(from, buffer);
        lookOut();
      });
    }
    member.start();
    answer({ kind: "opened" });
  };
  const hear = (from: number, buffer: unknown): void =>
    work(() => member?.receive(from, buffer as ArrayBuffer));
  const lookOut = (): void => others.watch(() => member?.isWaiting === true, hear);
  const reached = (): void => {
    if (member === undefined) return;
    const cpuMs =
      cpuBeforeMs === undefined ? undefined : (host.cpuMs?.() ?? Number.NaN) - cpuBeforeMs - others.spentMs;
    answer({ kind: "reached", figures: { ...member.figures(), busyMs, cpuMs } });
  };
  const advance = (untilUs: number): void => {
    busyMs = 0;
    others.spentMs = 0;
    cpuBeforeMs = host.cpuMs?.();
    work(() => member?.advance(untilUs));
    lookOut();
  };
  const mixHash = ({ lanes, part }: Extract<ShardCommand, { readonly lanes: unknown }>): void => {
    member?.mixHash(lanes, part);
    answer({ kind: "lanes", lanes });
  };
  host.wire.listen((message) => {
    const command = message as ShardCommand;
    if (command.kind === "advance") return advance(command.untilUs);
    if (command.kind !== "open") return work(() => mixHash(command));
    const fail = (error: unknown): void => answer({ kind: "failed", message: String(error) });
    loadFor(command.order).then((found) => {
      if (found.ok) work(() => open(found.value, command.order, command.ports));
      else fail(found.error);
    }, fail);
  });
}
