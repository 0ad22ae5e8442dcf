/**
 * Runs one PBFT replica: gives it the network, timers and a disk.
 *
 * Invariant: its state is on disk before a message leaves, so a restarted replica never contradicts its earlier votes.
 *
 * A replica whose disk is wiped has forgotten its votes, and counts among the f faulty ones.
 */

import {
  type Context,
  emit,
  getDoubleWritten,
  isTagged,
  putDoubleWritten,
  type Term,
} from "#beam/kernel/index.ts";
import { defineServer, noreply, started } from "#beam/otp/index.ts";
import {
  type ClientRequest,
  createReplica,
  type Execution,
  type Fault,
  type Input,
  type Message,
  type Outgoing,
  type Replica,
  type Step,
  slotAt,
  stepWithFault,
  type Timer,
} from "#mabeam/pbft/index.ts";
import { REPLICA, type ReplicaBehaviour, SET_BEHAVIOUR, TRAINER } from "./names.ts";
import { CLIENT_LANE, laneOf, type Receipt, recordsReceipts, withReceipt } from "./receipts.ts";
import { describeOperation, MODEL_REGISTRY } from "./registry.ts";
import { groupOf, initialBehaviours, type Setup, trainerNode } from "./setup.ts";

/** Tag of `[ENVELOPE, lane, sentUs, content]`. Lane and time are for the chart; the protocol trusts only tags. */
export const ENVELOPE = "pbft";
export type Envelope = readonly [typeof ENVELOPE, lane: number, sentUs: number, content: Term];

const TIMER = "pbft_timer";
const RESTART = "restart";

export type ReplicaServer = {
  readonly replica: Replica;
  /** Of all replicas. Only a colluding one looks at the others', to find its coalition. */
  readonly behaviours: readonly ReplicaBehaviour[];
  readonly fault: Fault | null;
  /** In the last step. */
  readonly executed: readonly Execution[];
  readonly sent: SentCounts;
  readonly receipts: readonly Receipt[];
};

// What a replica's server measures beside the protocol: the messages that it has sent and received.

/** Pre-prepare, prepare and commit messages sent for the newest sequence numbers. */
export type SentCounts = readonly (readonly [sequence: number, messages: number])[];

const SEQUENCES_KEPT = 24;

function withSent(counts: SentCounts, messages: readonly Outgoing[]): SentCounts {
  let next = counts;
  for (const { to, message } of messages) {
    if (message.kind !== "pre-prepare" && message.kind !== "prepare" && message.kind !== "commit") continue;
    const before = next.find(([sequence]) => sequence === message.sequence);
    const others = next.filter((one) => one !== before).slice(1 - SEQUENCES_KEPT);
    next = [...others, [message.sequence, (before?.[1] ?? 0) + to.length]];
  }
  return next;
}

type Content = Pick<Receipt, "view" | "sequence" | "subject" | "votes">;

/** Undefined for the kinds that are not drawn. `replica` has handled the message. */
function contentOf(replica: Replica, message: Message): Content | undefined {
  switch (message.kind) {
    case "pre-prepare": {
      const { view, sequence, request } = message;
      return { view, sequence, subject: describeOperation(request?.operation), votes: 0 };
    }
    case "prepare":
    case "commit": {
      const { kind, view, sequence, digest } = message;
      return {
        view,
        sequence,
        subject: `digest ${digest.slice(0, 6)}`,
        votes: matchingVotes(replica, kind, sequence, view),
      };
    }
    case "view-change": {
      const votes = replica.viewChanges.filter(({ view }) => view === message.view).length;
      return {
        view: message.view,
        sequence: 0,
        subject: `${message.prepared.length} prepared certificates`,
        votes,
      };
    }
    case "new-view":
      return {
        view: message.view,
        sequence: 0,
        subject: `${message.proposals.length} proposals`,
        votes: message.viewChanges.length,
      };
    case "state-transfer":
      return {
        view: 0,
        sequence: message.decided[0]?.sequence ?? 0,
        subject: `${message.decided.length} commit certificates`,
        votes: 0,
      };
    default:
      return undefined;
  }
}

/** The pre-prepare counts as the primary's prepare. */
function matchingVotes(replica: Replica, kind: "prepare" | "commit", sequence: number, view: number): number {
  const slot = slotAt(replica, sequence);
  if (slot?.proposal?.view !== view) return 0;
  const { digest } = slot.proposal;
  const votes = kind === "prepare" ? slot.prepares : slot.commits;
  return (
    votes.filter((vote) => vote.view === view && vote.digest === digest).length + (kind === "prepare" ? 1 : 0)
  );
}

export const replicaModule = defineServer<ReplicaServer>(REPLICA, {
  init(ctx, setup: Setup) {
    const saved = getDoubleWritten(ctx, REPLICA) as ReplicaServer | undefined;
    if (saved !== undefined) {
      ctx.send(ctx.self, RESTART);
      return started(saved);
    }
    const behaviours = initialBehaviours(setup);
    const replica = createReplica(groupOf(ctx, setup), ctx.node);
    return started({
      replica,
      behaviours,
      fault: faultOf(behaviours, ctx.node),
      executed: [],
      sent: [],
      receipts: [],
    });
  },
  handleInfo: (ctx, message, server) => noreply(handle(ctx, message, server)),
});

function faultOf(behaviours: readonly ReplicaBehaviour[], self: number): Fault | null {
  const behaviour = behaviours[self] ?? "correct";
  if (behaviour === "correct") return null;
  return {
    behaviour,
    coalition: behaviours.flatMap((one, replica) => (one === "colluding" ? [replica] : [])),
  };
}

function handle(ctx: Context, message: Term, server: ReplicaServer): ReplicaServer {
  if (isTagged(message, ENVELOPE)) return receive(ctx, message as unknown as Envelope, server);
  if (isTagged(message, TIMER)) return run(ctx, server, { kind: "timer", timer: message[1] as Timer });
  if (message === RESTART) return run(ctx, server, { kind: "restart" });
  if (!isTagged(message, SET_BEHAVIOUR)) return server;
  const behaviours = server.behaviours.with(message[1] as number, message[2] as ReplicaBehaviour);
  const next = { ...server, behaviours, fault: faultOf(behaviours, ctx.node) };
  putDoubleWritten(ctx, REPLICA, next);
  return next;
}

function receive(ctx: Context, [, lane, sentUs, content]: Envelope, before: ReplicaServer): ReplicaServer {
  const isRequest = lane === CLIENT_LANE;
  const server = run(
    ctx,
    before,
    isRequest ? { kind: "request", request: content } : { kind: "message", message: content },
  );
  const { replica } = server;
  if (!recordsReceipts(ctx.node, replica.group.size) || typeof content !== "object" || content === null)
    return server;
  const shown = isRequest
    ? { view: 0, sequence: 0, subject: describeOperation((content as ClientRequest).operation), votes: 0 }
    : contentOf(replica, content as Message);
  if (shown === undefined) return server;
  const kind = isRequest ? "request" : (content as Message).kind;
  const isRejected = replica.rejected > before.replica.rejected;
  const receipt = { ...shown, lane, kind, isRejected, sentUs, receivedUs: ctx.now(), count: 1 };
  return { ...server, receipts: withReceipt(server.receipts, receipt) };
}

function run(ctx: Context, server: ReplicaServer, input: Input): ReplicaServer {
  const step = stepWithFault(server.replica, input, server.fault, MODEL_REGISTRY);
  const { state: replica, messages, replies, executed } = step;
  const next = { ...server, replica, executed, sent: withSent(server.sent, messages) };
  if (messages.length + replies.length + executed.length > 0) putDoubleWritten(ctx, REPLICA, next);
  perform(ctx, step);
  if (
    replica.newView?.from === ctx.node &&
    replica.newView !== server.replica.newView &&
    server.fault?.behaviour !== "silent"
  )
    emit(ctx, "pbft.view_started", { view: replica.view });
  if (replica.stateTransfers > server.replica.stateTransfers)
    emit(ctx, "pbft.state_transferred", { sequence: replica.stable.snapshot.sequence });
  return next;
}

function perform(ctx: Context, { state, messages, replies, timers }: Step): void {
  const seal = (content: Term): Envelope => [ENVELOPE, laneOf(ctx.node), ctx.now(), content];
  for (const { to, message } of messages) {
    const envelope = seal(message);
    for (const node of to) ctx.send({ name: REPLICA, node }, envelope);
  }
  for (const reply of replies) ctx.send({ name: TRAINER, node: trainerNode(state.group.size) }, seal(reply));
  for (const { afterUs, timer } of timers) ctx.sendAfter(afterUs, ctx.self, [TIMER, timer]);
}
