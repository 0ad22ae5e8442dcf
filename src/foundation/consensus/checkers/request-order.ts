/**
 * Users' requests take effect once and in the order in which they were given. The order is taken from the run's inputs,
 * and what became of a request from the answer that the replicated state keeps for its entry.
 */

import type { Term } from "#beam/kernel/index.ts";
import type { Checker } from "#beam/world/checkers/checker.ts";
import { Cell } from "#beam/world/checkers/memory/memory.ts";
import { SmallMap } from "#beam/world/checkers/memory/small-map.ts";
import type { Action, InputRecord } from "#beam/world/input.ts";
import type { LogEntry } from "../entry.ts";
import { entryAt } from "../log.ts";
import { DUPLICATE, refusalIn } from "../ordering.ts";
import { outcomeOf, type Replicated } from "../replicated.ts";
import { DEFERRED } from "../state-machine.ts";
import { CHANGE } from "./change-bits.ts";
import { raftChecker } from "./raft-checker.ts";

/** How the state differs from what the action has just been granted, as in "agent_01 is stopped"; undefined if it does not. */
export type WhyNotInEffect = (action: Action, machineState: Term) => string | undefined;

type Given = InputRecord & { readonly inputSeq: number };

export function lastRequestWins(whyNotInEffect: WhyNotInEffect): Checker {
  return raftChecker(
    {
      id: "last_request_wins",
      title:
        "The last request wins: users' requests take effect once, in the order in which they were given.",
      source: "Raft dissertation §6.3",
      changeBits: CHANGE.commit,
    },
    (world) => {
      /** Replicas agree on the log, so each entry is judged on the first that applies it. */
      const judged = new Cell(0);
      const newest = new SmallMap<string, Given>();
      return {
        memory: [judged, newest],
        countsItself: true,
        inspect({ after, server: { replicated } }, compared) {
          while (judged.value < replicated.index) {
            const index = ++judged.value;
            const request = concludedBy(entryAt(after.durable.log, index), replicated);
            const input = request && world.inputs?.[request.inputSeq - 1];
            if (request === undefined || input === undefined) continue;
            compared();
            const given = { ...input, inputSeq: request.inputSeq };
            const last = newest.get(request.stream);
            if (last !== undefined && (given.atUs - last.atUs || given.inputSeq - last.inputSeq) <= 0)
              return `entry ${index} applied ${nameOf(given)} after ${nameOf(last)}`;
            newest.set(request.stream, given);
            // A later entry of the same event may have changed the state again.
            if (request.isRefused || index < replicated.index) continue;
            const problem = whyNotInEffect(input.action, replicated.machineState);
            if (problem !== undefined) return `entry ${index} granted ${nameOf(given)}, but ${problem}`;
          }
          return undefined;
        },
      };
    },
  );
}

/** The user's request that this entry has carried out or refused, if any. */
function concludedBy(entry: LogEntry | undefined, replicated: Replicated) {
  if (entry?.kind !== "command" || entry.$order === undefined || entry.$order.inputSeq === 0)
    return undefined;
  const [kind, answer, index] = outcomeOf(replicated, entry) ?? [];
  if (kind !== "ok" || index !== entry.index || answer === DEFERRED || answer === DUPLICATE) return undefined;
  return { ...entry.$order, isRefused: refusalIn(answer) !== undefined };
}

function nameOf({ action: { kind, target }, atUs }: Given): string {
  return `the request of ${atUs / 1_000_000} s (${`${kind} ${target}`.trim()})`;
}
