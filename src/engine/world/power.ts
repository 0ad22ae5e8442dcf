/**
 * Out-of-band power control: how a process stops or starts another node, as an orchestrator or a fencing agent does.
 *
 * A command does not use the network, so faults of links do not affect it. It is not an input: a replay issues it again.
 *
 * Invariant: it takes no less than the longest look-ahead, so every shard learns of it in time.
 */

import { nodeName } from "../base/index.ts";
import type { Context, RemoteName, RemoteSignal } from "../kernel/index.ts";
import { CRASH_NOTICE_US } from "./connections.ts";
import type { Controls } from "./controls.ts";

const POWER = "$power";

const POWER_DELAY_US = CRASH_NOTICE_US;

export interface PowerCommand {
  readonly sentUs: number;
  readonly from: number;
  readonly to: number;
  readonly isOn: boolean;
}

/** `off` crashes the node and `on` boots it from its disk, unless it is in that state. A node cannot switch itself. */
export function switchNode(ctx: Context, node: number, to: "on" | "off"): void {
  ctx.send({ name: POWER, node }, to);
}

/** Undefined for an ordinary signal. */
export function powerCommandOf(sentUs: number, from: number, signal: RemoteSignal): PowerCommand | undefined {
  const { name, node } = signal.to as RemoteName;
  return name === POWER ? { sentUs, from, to: node, isOn: signal.body === "on" } : undefined;
}

export function schedulePower(controls: Controls, { sentUs, from, to, isOn }: PowerCommand): void {
  const action = { kind: isOn ? "restart_node" : "crash_node", target: nodeName(to) } as const;
  controls.schedule(sentUs + POWER_DELAY_US, { kind: "effect", action, inputSeq: 0, sender: from });
}
