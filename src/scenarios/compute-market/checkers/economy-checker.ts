/** Base for the economy's checkers: each inspects a consensus server's economy whenever that has changed. */

import type { Node, Pid, Process } from "#beam/kernel/index.ts";
import type { Checker } from "#beam/world/checkers/checker.ts";
import { type Seen, sharedReaders } from "#beam/world/checkers/shared-reader.ts";
import { watchChanges } from "#beam/world/checkers/watch.ts";
import { CONSENSUS, consensusStateOf } from "#foundation/consensus/index.ts";
import { economyIn } from "../rules/machine.ts";
import type { Economy } from "../rules/state.ts";

interface SeenEconomy {
  readonly pid: Pid;
  readonly economy: Economy;
}

/** `before` is undefined when the server has just started. */
interface Change {
  readonly before: Economy | undefined;
  readonly after: Economy;
}

function lookAgain(node: Node, last: SeenEconomy | undefined): Seen<SeenEconomy, Change> | undefined {
  const process = node.ran as Process;
  const after = economyIn(process.alive ? consensusStateOf(process)?.replicated.machineState : undefined);
  const before = last?.pid === process.pid ? last.economy : undefined;
  if (after === undefined || after === before) return undefined;
  return { seen: { pid: process.pid, economy: after }, change: { before, after } };
}

export const joinEconomyChanges = sharedReaders(lookAgain, { server: CONSENSUS });

interface Description extends Pick<Checker, "id" | "title" | "source"> {
  /** Whether the economy has what the invariant is about; until then it is not applicable. */
  readonly appliesTo?: (economy: Economy) => boolean;
}

/** `inspect` returns what is wrong, if anything. */
export function economyChecker(
  { appliesTo = () => true, ...description }: Description,
  inspect: (after: Economy, before: Economy | undefined) => string | undefined,
): Checker {
  return {
    ...description,
    create: (world) =>
      watchChanges(joinEconomyChanges(world), 1, {
        memory: [],
        appliesTo: ({ after }) => appliesTo(after),
        look({ before, after }, compared) {
          compared();
          return inspect(after, before);
        },
      }),
  };
}
