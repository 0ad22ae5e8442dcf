/** Building blocks of directed faults: wait for a leader, wait for a duration, pick a target. */

import type { Prng } from "#beam/base/index.ts";
import type { Node } from "#beam/kernel/index.ts";
import type { Action } from "#beam/world/input.ts";
import type { World } from "#beam/world/world.ts";
import { readLeader, type ServerReading } from "#foundation/consensus/index.ts";
import { atOnce, type Step } from "./injection.ts";
import { drawLevel, proposalAt } from "./proposal.ts";

/** Long enough for an election with a split vote. */
export const ELECTION_US = 2_500_000;

/** Waits for a leader of a later term than any so far. */
export function onSuccession(
  isMeant: (leader: ServerReading) => boolean,
  act: (leader: ServerReading) => readonly Action[],
): Step {
  return {
    patienceUs: ELECTION_US,
    arm: ({ nodes }) => {
      const term = readLeader(nodes)?.term ?? 0;
      return () => {
        const leader = readLeader(nodes);
        return leader !== undefined && leader.term > term && isMeant(leader) ? act(leader) : undefined;
      };
    },
  };
}

/** Lets time pass. */
export function wait(us: number): Step {
  return { arm: () => () => undefined, patienceUs: us };
}

export const HEAL = atOnce(() => [{ kind: "heal_all", target: "network" }]);

/** Kills a server. Its supervisor restarts it at once from its disk. */
export function bounce({ process }: ServerReading): Action {
  return { kind: "kill_process", target: process.pid.toString(), reason: "kill" };
}

export function nameOf({ nodes }: World, index: number): string {
  return (nodes[index] as Node).name;
}

/** Picks a node other than `node`, preferring the first node because user proposals are sent there. */
export function companionOf({ nodes }: World, node: number, prng: Prng): number {
  return node === 0 ? 1 + prng.nextBelow(nodes.length - 1) : 0;
}

export function proposals(count: number, prng: Prng): Step {
  const levels = Array.from({ length: count }, () => drawLevel(prng));
  return atOnce(({ scenario }) =>
    levels.map((level) => ({ kind: "propose", ...proposalAt(scenario, level) })),
  );
}
