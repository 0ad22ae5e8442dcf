/** Decides when a user's checker with `fromMs` or `healthyForMs` may run. The gate is "open" at the moments when it may. */

import type { Node } from "#beam/kernel/index.ts";
import { serverStateOf } from "#beam/otp/index.ts";
import type { WorldView } from "#beam/world/checkers/checker.ts";
import { isFaultFree } from "#beam/world/checkers/fault-free.ts";
import { Cell, type Memory } from "#beam/world/checkers/memory/memory.ts";
import { endOfInputUs } from "#beam/world/input.ts";

const LOOK_EVERY_US = 100_000;
/** The table in which each node keeps the desired status of each agent, such as "stopped". */
const ROSTER_TABLE = "agent_manager";

export interface CheckTimes {
  readonly fromMs?: number | undefined;
  readonly healthyForMs?: number | undefined;
}

/** The names of the platform's agents that should run. */
export function wantedAgents(nodes: readonly Node[]): readonly string[] {
  const roster = nodes.flatMap(({ tables }) => [...(tables.get(ROSTER_TABLE)?.rows ?? [])]);
  const wanted = roster.flatMap(([name, desired]) =>
    desired === "stopped" || desired === "retired" ? [] : String(name),
  );
  return [...new Set(wanted)].sort();
}

/** The pids of the platform's agents, joined into one string; undefined unless each agent that should run has exactly one process. */
function agentProcesses(nodes: readonly Node[]): string | undefined {
  const copies = wantedAgents(nodes).map((name) =>
    nodes.flatMap((node) => {
      const pid = node.names.get(name);
      const process = pid && node.find(pid);
      return process && serverStateOf(process) ? [pid] : [];
    }),
  );
  return copies.every(({ length }) => length === 1) ? copies.join() : undefined;
}

export class CheckerGate {
  readonly #world: WorldView;
  readonly #times: CheckTimes;
  readonly #nextLookUs = new Cell(0);
  /** The agents' pids (see `agentProcesses`), and the time since which the cluster has been free of faults with those same pids. */
  readonly #healthy = new Cell<{ readonly agents: string; readonly sinceUs: number } | undefined>(undefined);
  readonly #openedUs = new Cell(-1);
  readonly memory: readonly Memory[] = [this.#nextLookUs, this.#healthy, this.#openedUs];

  constructor(world: WorldView, times: CheckTimes) {
    this.#world = world;
    this.#times = times;
  }

  /** Whether the checker may run now. Call it after every event; it returns true at most ten times in a virtual second. */
  isOpen(): boolean {
    const { nowUs } = this.#world;
    if (nowUs < this.#nextLookUs.value) return false;
    this.#nextLookUs.value = nowUs + LOOK_EVERY_US;
    const { fromMs = 0, healthyForMs } = this.#times;
    const isHealthy = healthyForMs === undefined || this.#healthyUs() >= 1_000 * healthyForMs;
    if (!isHealthy || nowUs < 1_000 * fromMs) return false;
    this.#openedUs.value = nowUs;
    return true;
  }

  /** Why the checker has not run yet, or with `healthyForMs` not since the last input (such as a fault); undefined if it has. */
  whyWaiting(): string | undefined {
    const { fromMs = 0, healthyForMs } = this.#times;
    if (this.#openedUs.value >= (healthyForMs === undefined ? 0 : this.#lastInputUs())) return undefined;
    return this.#world.nowUs < 1_000 * fromMs + LOOK_EVERY_US || healthyForMs === undefined
      ? `it is checked only from ${fromMs / 1_000} s on`
      : `the cluster has not been healthy for ${healthyForMs / 1_000} s since the last fault`;
  }

  #lastInputUs(): number {
    const { inputs = [], nowUs } = this.#world;
    return inputs.reduce(
      (last, input) => (input.atUs > nowUs ? last : Math.max(last, endOfInputUs(input))),
      0,
    );
  }

  #healthyUs(): number {
    const world = this.#world;
    const agents = world.nodes.every((node) => isFaultFree(node, world))
      ? agentProcesses(world.nodes)
      : undefined;
    if (agents !== this.#healthy.value?.agents)
      this.#healthy.value = agents === undefined ? undefined : { agents, sinceUs: world.nowUs };
    const sinceUs = this.#healthy.value?.sinceUs;
    return sinceUs === undefined ? -1 : world.nowUs - Math.max(sinceUs, this.#lastInputUs());
  }
}
