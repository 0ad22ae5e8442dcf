/** What the participants of a session send each other. Every message is traced at both ends. */

import { type Context, isTagged, type Pid, type RemoteName, type Term } from "#beam/kernel/index.ts";
import { defineHook } from "#foundation/hooks/index.ts";
import { localView, traceReceived, traceSent } from "../coordination/index.ts";
import type { Group, Input, Reply } from "../pbft/index.ts";
import { findProposal, type Proposal, type VariableValue, type Vote } from "../variables/index.ts";

export const PROTOCOL = "$protocol";

/** The session's process, as the sender and receiver of messages. */
export const COORDINATOR = "coordinator";

/** Offered each message that an agent is about to send in a session. One that returns true has taken over its delivery. */
export const SESSION_TRANSPORTS =
  defineHook<(ctx: Context, to: Pid | RemoteName, message: Term) => boolean>("session_transports");

/** One value for each change of a proposal. */
export type Values = readonly VariableValue[];

/** An agent's vote on some values, with what it measured. */
export type Ballot = Omit<Vote, "index"> & {
  /** Half-width of the 95% confidence interval of the score. */
  readonly margin: number;
  /** The share of its validation loss that the values save. */
  readonly gain: number;
  /** It is against them for a reason other than seeing no difference. */
  readonly objects: boolean;
};

/** What an agent reports about its own training. Both shares are from 0 to 1, and null before it has measured them. */
export type Profile = {
  readonly accuracy: number | null;
  /** How close its training loss and its validation loss are. */
  readonly consistency: number | null;
  readonly tasks: number;
};

/** A cluster: agents, or the clusters of the level below. */
export type Cluster = readonly (string | Cluster)[];

/** An answer repeats the `poll` of its request, and is traced as `answerKind`. */
export type Request = { readonly poll: string; readonly answerKind: string } & (
  | { readonly type: "measure"; readonly candidates: readonly Values[] }
  | { readonly type: "profile" }
  | { readonly type: "delegate"; readonly cluster: Cluster; readonly attempt: number }
);

export type Answer = {
  readonly type: "answer";
  readonly poll: string;
  readonly ballots: readonly Ballot[];
  /** Under PBFT with safeguards: the agent's authenticator on its ballot. */
  readonly tag?: string;
  readonly profile?: Profile;
  readonly reply?: Reply;
};

export type PbftInput = {
  readonly type: "pbft";
  readonly group: Group;
  readonly client: Pid;
  readonly input: Input;
};

/** A representative's patience with the members of its cluster is over. */
type AskAgain = { readonly type: "ask_again"; readonly poll: string };

/** A representative's timer for its next keep-alive. */
type KeepAlive = { readonly type: "keep_alive"; readonly poll: string };

export type Body = Request | Answer | PbftInput | AskAgain | KeepAlive;

export type Envelope<B extends Body = Body> = {
  readonly proposal: Proposal;
  readonly from: string;
  readonly replyTo: Pid;
  readonly kind: string;
  readonly sentUs: number;
  readonly body: B;
  /** A delayed agent has held it back already. */
  readonly isLate?: true;
};

/** `kind` is what the trace calls it. */
type Message = { readonly kind: string; readonly body: Body };

export type Sender = { readonly proposal: Proposal; readonly name: string };

/** Sends to electors, on the nodes where they lived when the electorate was frozen. */
export function post(ctx: Context, sender: Sender, agents: readonly string[], message: Message): void {
  const sealed = seal(ctx, sender, agents, message);
  const receivers = new Set(agents);
  for (const { agent, node } of sender.proposal.electorate)
    if (receivers.has(agent)) transmit(ctx, sender, { name: agent, node }, sealed);
}

export function postTo(
  ctx: Context,
  sender: Sender,
  [name, pid]: readonly [string, Pid],
  message: Message,
): void {
  transmit(ctx, sender, pid, seal(ctx, sender, [name], message));
}

function transmit(ctx: Context, { name }: Sender, to: Pid | RemoteName, message: Term): void {
  const isTaken =
    name !== COORDINATOR && SESSION_TRANSPORTS.valuesIn(ctx).some((take) => take(ctx, to, message));
  if (!isTaken) ctx.send(to, message);
}

/** A timer, as a message from the sender to itself. */
export function remind(ctx: Context, sender: Sender, afterUs: number, body: Body): void {
  ctx.sendAfter(afterUs, ctx.self, seal(ctx, sender, [], { kind: body.type, body }));
}

export function answer(
  ctx: Context,
  name: string,
  { proposal, from, replyTo, body }: Envelope<Request>,
  content: Pick<Answer, "ballots" | "tag" | "profile">,
): void {
  const reply: Answer = { type: "answer", poll: body.poll, ...content };
  postTo(ctx, { proposal, name }, [from, replyTo], { kind: body.answerKind, body: reply });
}

function seal(
  ctx: Context,
  { proposal, name }: Sender,
  to: readonly string[],
  { kind, body }: Message,
): Term {
  const others = to.filter((receiver) => receiver !== name);
  if (others.length > 0)
    traceSent(ctx, proposal.number, { from: name, to: others, kind, detail: detailOf(body) });
  const envelope: Envelope = { proposal, from: name, replyTo: ctx.self, kind, sentUs: ctx.now(), body };
  return [PROTOCOL, envelope];
}

function detailOf(body: Body): string | undefined {
  if (body.type === "measure") return `measure ${body.candidates.map(keyOfValues).join(" and ")}`;
  if (body.type !== "answer" || body.ballots.length === 0) return undefined;
  return body.ballots.map(({ decision }) => decision).join(", ");
}

/** The envelope, if the message is one. */
export function unseal(ctx: Context, receiver: string, message: Term): Envelope | undefined {
  if (!isTagged(message, PROTOCOL)) return undefined;
  const envelope = message[1] as Envelope;
  const { proposal, from, kind, sentUs, isLate } = envelope;
  if (from !== receiver && isLate === undefined)
    traceReceived(ctx, proposal.number, { from, to: receiver, kind, sentUs });
  return envelope;
}

export function valuesOf({ changes }: Proposal): Values {
  return changes.map(({ value }) => value);
}

export function keyOfValues(values: Values): string {
  return values.join(", ");
}

/** As far as this node knows. A proposal that has not reached it yet is open. */
export function stateOf(ctx: Context, { id, number }: Pick<Proposal, "id" | "number">): Proposal["state"] {
  const view = localView(ctx);
  return findProposal(view, id)?.state ?? (number > view.opened ? "open" : "expired");
}
