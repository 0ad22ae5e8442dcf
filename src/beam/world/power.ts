/**
 * Out-of-band power control: how a process stops or starts another node, as an orchestrator or a fencing agent does.
 *
 * A command does not use the network, so faults of links do not affect it. It is not an input: a replay issues it again.
 */

import { nodeName } from "../base/index.ts";
import type { Context, RemoteName, RemoteSignal } from "../kernel/index.ts";
import type { Controls } from "./controls.ts";

const POWER = "$power";

/** How long a machine takes to obey. */
const POWER_DELAY_US = 50_000;

/** `off` crashes the node and `on` boots it from its disk, unless it is in that state. A node cannot switch itself. */
export function switchNode(ctx: Context, node: number, to: "on" | "off"): void {
  ctx.send({ name: POWER, node }, to);
}

export function isPowerCommand({ to }: RemoteSignal): boolean {
  return (to as RemoteName).name === POWER;
}

export function schedulePower(controls: Controls, sentUs: number, { to, body }: RemoteSignal): void {
  const target = nodeName((to as RemoteName).node);
  const action = { kind: body === "on" ? "restart_node" : "crash_node", target } as const;
  controls.schedule(sentUs + POWER_DELAY_US, { kind: "effect", action, inputSeq: 0 });
}
