/**
 * The helper processes of the variables server, in scenarios with feature flags. Elsewhere the server does all this itself.
 *
 * A carrier brings one command into the log. Supervised or not, it runs the same code; the server takes over from a
 * supervised one that is late. A courier repeats a message until it has had its effect, and exists only unsupervised:
 * the cure is to leave its job to the server.
 */

import { type Context, isTagged, type Module, type Pid, type Term } from "#beam/kernel/index.ts";
import { CONSENSUS, submitAsync } from "#foundation/consensus/index.ts";
import { shouldBypass } from "#foundation/service/index.ts";
import {
  defineHelper,
  HELPER_SUPERVISOR,
  isUnsupervised,
  RUN,
  startHelper,
} from "#foundation/spawn-sites/index.ts";
import { agentOf, findProposal, type VariablesState } from "../variables/index.ts";
import { localView } from "./client.ts";
import {
  type CoordinatorState,
  GIVE_UP_TICKS,
  type Outstanding,
  RESUBMIT_TICKS,
  revised,
  TICK_US,
} from "./coordinator-state.ts";
import type { AppliedValue } from "./local-agent.ts";

const ENROLMENT_CARRIER = "enrolment_carrier";

/** By the first word of a command's key. */
const CARRIERS = new Map([
  ["declare", "leader_announcer"],
  ["down", "leader_announcer"],
  ["open", "proposal_carrier"],
  ["vote", "vote_carrier"],
  ["batch", "vote_carrier"],
  ["activate", "commit_carrier"],
  ["up", ENROLMENT_CARRIER],
]);

export const EVALUATION_COURIER = "evaluation_courier";
export const VERSION_COURIER = "version_courier";
const PROPOSAL_RUNNER = "proposal_runner";

/** The runner's message to the server. */
export const DEADLINE = "deadline";

export type Submission = Pick<
  Outstanding,
  "key" | "session" | "sequence" | "command" | "issuedUs" | "$order"
>;

export function submit(
  ctx: Context,
  { key, session, sequence, command, issuedUs, $order }: Submission,
): void {
  // The consensus server lets go of it a tick before it would be submitted again.
  const timeoutUs = (RESUBMIT_TICKS - 1) * TICK_US;
  submitAsync(ctx, { session, sequence, command, tag: key, timeoutUs, issuedUs, order: $order });
}

/** Whether the log's answer ends a submission; otherwise it has to be repeated. */
export function isFinal(result: Term): boolean {
  const [kind, said] = result as readonly Term[];
  return kind === "ok" || said === "stale_sequence" || said === "session_expired";
}

type Carrier = Submission & { readonly owner: Pid; readonly untilUs: number };

/** Hands the command to a carrier, and returns its kind; undefined if the server has to submit it itself. */
export function startCarrier(ctx: Context, submission: Submission): string | undefined {
  const { key, session, sequence, command, issuedUs, $order } = submission;
  const [word = ""] = key.split(":", 1);
  const kind = CARRIERS.get(word);
  if (kind === undefined || (kind === ENROLMENT_CARRIER && !isUnsupervised(ctx, kind))) return undefined;
  // Waiting for a carrier that a hung supervisor never starts would delay every step of every vote.
  if (shouldBypass(ctx, HELPER_SUPERVISOR) && !isUnsupervised(ctx, kind)) return undefined;
  const untilUs = word === "open" ? ctx.now() + GIVE_UP_TICKS * TICK_US : Number.MAX_SAFE_INTEGER;
  const carrier: Carrier = { key, session, sequence, command, issuedUs, owner: ctx.self, untilUs };
  return startHelper(ctx, kind, $order === undefined ? carrier : { ...carrier, $order }) ? kind : undefined;
}

function carry(ctx: Context, message: Term, carrier: Carrier): Carrier | undefined {
  if (isTagged(message, CONSENSUS) && message[1] === "answer" && isFinal(message[3])) {
    ctx.send(carrier.owner, message);
    return undefined;
  }
  if (message !== RUN) return carrier;
  if (!ctx.isAlive(carrier.owner) || ctx.now() >= carrier.untilUs) return undefined;
  submit(ctx, carrier);
  ctx.sendAfter(RESUBMIT_TICKS * TICK_US, ctx.self, RUN);
  return carrier;
}

type Courier = {
  readonly to: Pid;
  readonly message: readonly Term[];
  /** The proposal or the agent that it is about. */
  readonly subject: string;
  readonly ticksLeft: number;
  readonly againTicks: number;
};

/** Sends the message now, or has a courier send and repeat it. */
export function deliver(ctx: Context, kind: string, courier: Omit<Courier, "ticksLeft">): void {
  if (isUnsupervised(ctx, kind)) startHelper(ctx, kind, { ...courier, ticksLeft: 0 });
  else ctx.send(courier.to, courier.message);
}

function defineCourier(kind: string, isDone: (view: VariablesState, courier: Courier) => boolean): Module {
  return defineHelper<Courier>(kind, (ctx, message, courier) => {
    if (message !== RUN) return courier;
    const { to, ticksLeft, againTicks } = courier;
    if (ticksLeft === 0) ctx.send(to, courier.message);
    if (!ctx.isAlive(to) || !isUnsupervised(ctx, kind) || isDone(localView(ctx), courier)) return undefined;
    ctx.sendAfter(TICK_US, ctx.self, RUN);
    return { ...courier, ticksLeft: (ticksLeft === 0 ? againTicks : ticksLeft) - 1 };
  });
}

function isClosed(view: VariablesState, { subject }: Courier): boolean {
  return findProposal(view, subject)?.state !== "open";
}

function isAcknowledged(view: VariablesState, { subject, message }: Courier): boolean {
  const applied = agentOf(view, subject)?.applied ?? {};
  const values = message[2] as readonly AppliedValue[];
  return values.every(({ variable, version }) => (applied[variable] ?? 1) >= version);
}

/** Unsupervised, a runner watches the deadline of each open proposal, and the leader's own count stays at 0. */
export function withRunners(
  ctx: Context,
  before: CoordinatorState,
  counted: CoordinatorState,
): CoordinatorState {
  const open = Object.entries(counted.openTicks);
  if (open.length === 0 || !isUnsupervised(ctx, PROPOSAL_RUNNER)) return counted;
  const openTicks = open.map(([id, ticks]) => {
    const ticksLeft = (findProposal(counted.view, id)?.deadlineTicks ?? 0) - ticks;
    if (before.openTicks[id] === 0) return [id, 0];
    if (ticksLeft <= 0) return [id, ticks];
    const runner: Courier = { to: ctx.self, message: [DEADLINE, id], subject: id, ticksLeft, againTicks: 1 };
    startHelper(ctx, PROPOSAL_RUNNER, runner);
    return [id, 0];
  });
  return revised(counted, { openTicks: Object.fromEntries(openTicks) });
}

export function pastDeadline(state: CoordinatorState, id: string): CoordinatorState {
  const proposal = findProposal(state.view, id);
  if (proposal === undefined || state.openTicks[id] === undefined) return state;
  return revised(state, { openTicks: { ...state.openTicks, [id]: proposal.deadlineTicks } });
}

export const COORDINATION_HELPERS: readonly Module[] = [
  ...[...new Set(CARRIERS.values())].map((kind) => defineHelper<Carrier>(kind, carry)),
  defineCourier(EVALUATION_COURIER, isClosed),
  defineCourier(VERSION_COURIER, isAcknowledged),
  defineCourier(PROPOSAL_RUNNER, isClosed),
];
