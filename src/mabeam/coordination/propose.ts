/** Bringing a proposal into the log: for an agent in the agent's session, for anybody else in the server's own. */

import type { Context, Term } from "#beam/kernel/index.ts";
import type { From } from "#beam/otp/index.ts";
import type { Order } from "#foundation/consensus/index.ts";
import { type OpenCommand, variableOf } from "../variables/index.ts";
import { type CoordinatorState, DEADLINE_TICKS } from "./coordinator-state.ts";
import { named } from "./duties.ts";
import { begin } from "./submissions.ts";

/** One variable to be changed. */
export type RequestedChange = {
  readonly variable: string;
  readonly value: Term;
  /** The version on which the proposal is based. Default: the newest known on this node. */
  readonly baseVersion?: number;
};

export type ProposeRequest = {
  /** All of them become versions together, or none. */
  readonly changes: readonly RequestedChange[];
  /** Who proposes: an agent's id, or a text such as "person". */
  readonly proposer: string;
  /** The id of an earlier attempt whose outcome is unknown. It ensures that the proposal is opened at most once. */
  readonly retryOf?: { readonly session: string; readonly sequence: number };
  /** It takes effect without a vote. */
  readonly isForced?: true;
  readonly $order?: Order;
};

/** A person's proposal is `["propose" or "force", variable, value]`, and maybe a list of [variable, value] to change with it. */
export function proposalIn([kind, variable, value, others = []]: readonly Term[]): ProposeRequest {
  const changes = [[String(variable), value] as const, ...(others as (readonly [string, Term])[])];
  return {
    changes: changes.map(([name, wanted]) => ({ variable: name, value: wanted })),
    proposer: "person",
    ...(kind === "force" && { isForced: true }),
  };
}

export function beginProposal(
  ctx: Context,
  state: CoordinatorState,
  request: ProposeRequest,
  from: From | null,
): CoordinatorState {
  const { changes, proposer, retryOf, isForced, $order } = request;
  const isAgent = state.locals.some(({ agent }) => agent === proposer);
  const [session, sequence, taken] =
    retryOf === undefined
      ? named(state, isAgent ? proposer : null)
      : ([retryOf.session, retryOf.sequence, state] as const);
  const id = `${session}:${sequence}`;
  const command: OpenCommand = {
    kind: "open",
    id,
    changes: changes.map(({ variable, value, baseVersion }) => ({
      variable,
      // A variable unknown here may be known elsewhere; the log is who decides.
      baseVersion: baseVersion ?? variableOf(state.view, variable)?.version ?? 1,
      value,
    })),
    rule: state.args.rule ?? "majority",
    ...(state.args.protocol !== undefined && { protocol: state.args.protocol }),
    deadlineTicks: state.args.deadlineTicks ?? DEADLINE_TICKS,
    proposer,
    session,
    ...(isForced && { isForced }),
  };
  return begin(ctx, taken, {
    key: `open:${id}`,
    session,
    sequence,
    command: command as unknown as Term,
    from,
    ...($order && { $order }),
  });
}
