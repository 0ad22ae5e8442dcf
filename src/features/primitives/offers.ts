/** This feature's fault buttons: the pause of the lock holder, and a switch for each safeguard. */

import type { PlatformFeature } from "../../platform/cluster/index.ts";
import type { Safeguard } from "./model/names.ts";
import { readMachines } from "./readings.ts";
import { safeguardsIn } from "./summary.ts";

/** Long enough for the lease to expire and a successor to publish, also after an election. */
const PAUSE_MS = 6_000;

const SAFEGUARDS: Readonly<Record<Safeguard, readonly [name: string, without: string]>> = {
  fencing: ["fencing", "a paused lock holder overwrites a newer model"],
  barrier: ["the barrier", "an average mixes the weights of two rounds"],
  clocks: ["clock merging", "ordered events look concurrent"],
  escrow: ["escrow", "the nodes overspend the budget"],
};

export const listOffers: NonNullable<PlatformFeature["offers"]> = (nodes) => {
  const machines = readMachines(nodes);
  const off: readonly string[] = machines ? safeguardsIn(machines, "off") : [];
  const target = "network";
  return [
    {
      title: "Pause the lock holder",
      description: "Its lease expires, and its write then comes late",
      action: { kind: "pause_lock_holder", target, ms: PAUSE_MS },
    },
    ...Object.entries(SAFEGUARDS).map(([safeguard, [name, without]]) => {
      const state = off.includes(safeguard) ? "on" : "off";
      return {
        title: `Switch ${name} ${state}`,
        description: `Without it, ${without}`,
        action: { kind: "set_safeguard" as const, target, safeguard, state },
        isCure: state === "on",
      };
    }),
  ];
};
