/** The parts that all actions share which ask a server to commit a change. */

import { isTagged, type Node, type Pid, type Term } from "../../kernel/index.ts";
import type { Destination } from "../requests.ts";
import type { Affected } from "./action-spec.ts";

/** Whether a node can take a message for this server now. */
export function runsServer(server: string): (node: Node) => boolean {
  return (node) => node.up && !node.paused && node.names.has(server);
}

/**
 * Spread `action` into a definition, and call `send` from its `apply`. The request goes to the first node that runs the server,
 * which gets it as a `UserRequest`. `noun` names the server for the user: "an agent manager".
 */
export function requestsTo(to: Destination, noun: string) {
  const canTake = runsServer(to.server);
  const whySkipped = ({ nodes }: Affected): string | undefined =>
    nodes.some(canTake) ? undefined : `no running node has ${noun} to take the request`;
  return {
    action: { reportsOutcome: true, whySkipped },
    send(world: Affected, message: Term, inputSeq: number): void {
      const taker = world.nodes.find(canTake);
      if (taker !== undefined) world.requests.give(taker, to, message, inputSeq);
    },
  } as const;
}

type RequestId = readonly [tag: string, inputSeq: number];

/** Whether a process has yet to handle a request that was sent straight to it, as `[tag, argument, inputSeq]`. */
export function holdsRequest(node: Node, pid: Pid | undefined, [tag, inputSeq]: RequestId): boolean {
  const isRequest = (body: unknown): boolean =>
    isTagged(body as Term, tag) && (body as Term[])[2] === inputSeq;
  const process = pid === undefined || !node.up ? undefined : node.find(pid);
  if (process === undefined || process.isHung) return false;
  return (process.mailbox?.find(isRequest) ?? -1) >= 0 || node.arrivals.toArray().some(isRequest);
}

/** The `whyLost` of such a request to a registered process. */
export function whyLostBy({ nodes }: Affected, server: string, request: RequestId): string | undefined {
  const isHeld = nodes.some((node) => holdsRequest(node, node.names.get(server), request));
  return isHeld ? undefined : `${server} hung, exited or dropped the request before it answered`;
}
