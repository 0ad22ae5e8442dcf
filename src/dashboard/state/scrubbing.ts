/** Keeps commands and readers on the exact state while the page shows a recorded frame (shell/scrubber.ts). */

import type { Client } from "#worker/client.ts";
import type { Reply, Transport } from "#worker/protocol.ts";
import type { RunState, RunStore } from "./run-store.ts";

/** The time that a command given now would apply to. */
export function exactNowUs({ scrub, assigns }: RunState): number | undefined {
  return scrub?.us ?? assigns.run?.nowUs;
}

/** Calls `use` at once, or when the worker has arrived at the pointer. It is dropped if the worker never does. */
export function whenExact(runStore: RunStore, use: () => void): void {
  const { scrub } = runStore.getState();
  if (scrub === undefined) use();
  else void scrub.settle().then((hasArrived) => hasArrived && use());
}

const NOT_ARRIVED = "The seek was interrupted, so the command was not applied.";
/** Commands that mean the same at any moment. */
const SETTINGS: readonly Transport["kind"][] = ["speed", "slow_motion", "holds", "hash_seconds"];

/** Wraps the client so that a request that reads or changes the run waits until the worker has arrived at the pointer. */
export function afterScrub(client: Client, runStore: RunStore): Client {
  const exactly = <T>(ask: () => Promise<Reply<T>>, isReplaced = false): Promise<Reply<T>> =>
    runStore
      .getState()
      .scrub?.settle(isReplaced)
      .then((hasArrived) => (hasArrived ? ask() : { ok: false, error: NOT_ARRIVED })) ?? ask();
  return {
    ...client,
    transport(command) {
      const { kind } = command;
      const isScrubbers = kind === "seek" && command.id !== undefined;
      if (isScrubbers || SETTINGS.includes(kind)) return client.transport(command);
      return exactly(() => client.transport(command), kind === "seek");
    },
    act: (action, forUs) => exactly(() => client.act(action, forUs)),
    plan: (coming) => exactly(() => client.plan(coming)),
    journal: () => exactly(() => client.journal()),
    exportRun: (...request) => exactly(() => client.exportRun(...request)),
    completeEntry: (node, text) => exactly(() => client.completeEntry(node, text)),
    stepToAnswer: (node) => exactly(() => client.stepToAnswer(node)),
  };
}
