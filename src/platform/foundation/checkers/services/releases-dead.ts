/** The rule that a server lets go of what it holds for a local process once that process has ended. */

import type { Pid } from "../../../../engine/kernel/index.ts";
import type { Checker } from "../../../../engine/world/checkers/checker.ts";
import { SmallMap } from "../../../../engine/world/checkers/memory/small-map.ts";
import { type JoinChanges, serviceChecker } from "./service-checker.ts";

export interface Holdings<V> {
  readonly server: string;
  readonly changes: JoinChanges<V>;
  readonly pidsOf: (view: V) => readonly Pid[];
}

/** A dead process may stay listed until the server has emptied its mailbox at a later instant. */
export function releasesDead<V>(
  description: Pick<Checker, "id" | "title" | "source">,
  { server, changes, pidsOf }: Holdings<V>,
): Checker {
  return serviceChecker(description, changes, () => {
    const noticed = new SmallMap<number, { readonly pid: Pid; readonly atUs: number } | undefined>();
    return {
      memory: [noticed],
      inspect({ node, after, isSameServer }) {
        const pid = after && pidsOf(after).find((one) => node.find(one) === undefined);
        const known = isSameServer ? noticed.get(node.index) : undefined;
        if (pid === undefined || known?.pid !== pid) {
          noticed.set(node.index, pid && { pid, atUs: node.nowUs });
          return undefined;
        }
        const isDrained = node.find(node.names.get(server) as Pid)?.mailboxLength === 0;
        if (known.atUs === node.nowUs || !isDrained) return undefined;
        return `${server} on ${node.name} still lists ${pid.toString()}, which has ended`;
      },
    };
  });
}
