/** The short-lived process that carries out an operator's command on a node, and reports its outcome. */

import { nodeName } from "#beam/base/index.ts";
import {
  type Blocking,
  type Context,
  type EventsOf,
  type Module,
  receiveWithin,
} from "#beam/kernel/index.ts";
import { reportDone, reportRefused } from "#beam/world/outcomes.ts";
import { elected, resign, subscribeLeader } from "#foundation/election/index.ts";
import { leave, subscribeMembers } from "#foundation/membership/index.ts";
import { type Catalogue, record } from "#foundation/telemetry/index.ts";
import { OPERATOR } from "../actions.ts";

export const OPERATOR_EVENTS = {
  "election.handed_over": {
    description: "A leader that resigned has learnt of its successor.",
    importance: 3,
    measurements: ["leader", "tookUs"],
    metadata: [],
  },
} as const satisfies Catalogue;

declare module "#beam/kernel/events.ts" {
  interface DeclaredEvents extends EventsOf<typeof OPERATOR_EVENTS> {}
}

const WAIT_US = 3_000_000;

function* resignLeadership(ctx: Context, inputSeq: number): Blocking<void> {
  const startUs = ctx.now();
  const [verdict, why] = yield* resign(ctx);
  if (verdict === "error") {
    const [known, leader] = why === "not_leader" ? yield* elected(ctx, 0) : ["error"];
    const instead = known === "ok" ? `; ${nodeName(Number(leader))} is` : "";
    const reason =
      why === "not_leader"
        ? `${ctx.nodeName} is not the leader${instead}`
        : "the election server does not answer";
    return reportRefused(ctx, inputSeq, reason);
  }
  reportDone(ctx, inputSeq);
  subscribeLeader(ctx);
  const news = yield* receiveWithin(
    WAIT_US,
    (message) => Array.isArray(message) && typeof message[2] === "number" && message[2] !== ctx.node,
  );
  if (Array.isArray(news))
    record(ctx, "election.handed_over", { leader: news[2], tookUs: ctx.now() - startUs });
}

function* leaveMembership(ctx: Context, inputSeq: number): Blocking<void> {
  subscribeMembers(ctx);
  const state = yield* receiveWithin(WAIT_US, Array.isArray);
  const members = (Array.isArray(state) ? state[2] : []) as readonly { node: number; status: string }[];
  if (members.some(({ node, status }) => node === ctx.node && status === "left"))
    return reportRefused(ctx, inputSeq, `${ctx.nodeName} has left already`);
  if (members.length > 0 && (yield* leave(ctx)).ok) reportDone(ctx, inputSeq);
  else reportRefused(ctx, inputSeq, "the membership server does not answer");
}

export const operatorModule: Module = {
  name: OPERATOR,
  functions: {
    start_link: (ctx: Context, command: string, inputSeq: number) => [
      "ok",
      ctx.spawn([OPERATOR, command, [inputSeq]], { link: true, label: OPERATOR }),
    ],
    resign_leadership: resignLeadership,
    leave_membership: leaveMembership,
  },
};
