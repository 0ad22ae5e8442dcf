/** The invariants of the Comms hub. They look after each of its turns. */

import type { Node, Pid, Process } from "#beam/kernel/index.ts";
import { serverStateOf } from "#beam/otp/index.ts";
import type { Checker } from "#beam/world/checkers/checker.ts";
import { SmallMap } from "#beam/world/checkers/memory/small-map.ts";
import type { Subscription } from "#beam/world/checkers/subscriptions.ts";
import { watch } from "#beam/world/checkers/watch.ts";
import type { HubState } from "./hub.ts";
import { COMMS } from "./protocol.ts";

const HUB_TURNS: readonly Subscription[] = [
  { detector: { after: { server: COMMS }, lookAt: () => 1 }, changeBits: 1 },
];

/** The hub's state, if it has just had a turn. */
function hubAfterTurn({ ran }: Node): HubState | undefined {
  return ran?.name === COMMS && ran.alive ? (serverStateOf(ran)?.state as HubState | undefined) : undefined;
}

function problemOf({ jobs, received, answered, runningMax, queuedMax }: HubState): string | undefined {
  const missing = received - answered - jobs.reduce((sum, { callers }) => sum + callers.length, 0);
  if (missing !== 0) return `has neither answered nor kept ${missing} of ${received} requests`;
  const running = jobs.filter(({ helper }) => helper !== null).length;
  if (running > runningMax || jobs.length > runningMax + queuedMax)
    return `runs ${running} requests and queues ${jobs.length - running}, beyond its limits`;
  if (jobs.length < 2) return undefined;
  const keys = jobs.map(({ key }) => key).filter((key) => key != null);
  return new Set(keys).size < keys.length ? "runs two requests with the same key" : undefined;
}

export const commsAnswersAll: Checker = {
  id: "comms_answers_all",
  title: "Comms has answered every request or still holds it, once and within its limits.",
  source: "Request-reply with backpressure",
  create: () =>
    watch({
      memory: [],
      subscriptions: HUB_TURNS,
      appliesTo: (node) => (hubAfterTurn(node)?.received ?? 0) > 0,
      look(node, compared) {
        const hub = hubAfterTurn(node);
        if (hub === undefined) return undefined;
        compared();
        const problem = problemOf(hub);
        return problem && `Comms on ${node.name} ${problem}`;
      },
    }),
};

/** A dead subscriber may stay listed until the hub has emptied its mailbox at a later instant. */
export const subscribersAreAlive: Checker = {
  id: "comms_subscribers_alive",
  title: "Comms removes the subscriptions of a process that has ended.",
  source: "Publish/subscribe",
  create() {
    const noticed = new SmallMap<number, { readonly pid: Pid; readonly atUs: number } | undefined>();
    return watch({
      memory: [noticed],
      subscriptions: HUB_TURNS,
      appliesTo: (node) => (hubAfterTurn(node)?.subscriptions.length ?? 0) > 0,
      look(node, compared) {
        const hub = hubAfterTurn(node);
        if (hub === undefined) return undefined;
        compared();
        const pid = hub.subscriptions.find((one) => node.find(one.pid) === undefined)?.pid;
        const known = noticed.get(node.index);
        if (known?.pid !== pid) noticed.set(node.index, pid && { pid, atUs: node.nowUs });
        if (known === undefined || known.pid !== pid || known.atUs === node.nowUs) return undefined;
        // While a handler is under way, the state is still that from before its message.
        const { mailboxLength, isHandling } = node.ran as Process;
        if (mailboxLength > 0 || isHandling) return undefined;
        return `Comms on ${node.name} still lists the subscriber ${known.pid.toString()}, which has ended`;
      },
    });
  },
};
