/**
 * An agent's part as a PBFT replica. Each session has a group of its own, in the order of the electorate.
 *
 * A replica needs no disk: an agent that restarts has no say in the proposals that were open before.
 */

import type { Context } from "#beam/kernel/index.ts";
import { createReplica, type Fault, type Replica, stepWithFault } from "../pbft/index.ts";
import type { Proposal } from "../variables/index.ts";
import { behaviourOf } from "./byzantine.ts";
import { TALLY_FACTS } from "./coordinator-lies.ts";
import { indexElectors } from "./electorate.ts";
import { COORDINATOR, type PbftInput, post, postTo, remind, type Sender } from "./messages.ts";
import { AGREEMENT } from "./pbft-session.ts";
import { groupOf, refusalIn, TRUSTING_TALLY, verifyingTally } from "./pbft-tally.ts";
import { hasSafeguards } from "./safeguards.ts";

export type Seat = { readonly proposal: Proposal; readonly replica: Replica };

function faultOf(ctx: Context, name: string, agents: readonly string[]): Fault | null {
  const behaviour = behaviourOf(ctx, name);
  if (behaviour === "correct") return null;
  const coalition = agents.flatMap((agent, replica) =>
    behaviourOf(ctx, agent) === "colluding" ? [replica] : [],
  );
  return { behaviour, coalition };
}

export function onPbftInput(
  ctx: Context,
  sender: Sender,
  seats: readonly Seat[],
  body: PbftInput,
): readonly Seat[] {
  const { proposal, name } = sender;
  const { group, client, input } = body;
  const { agents } = indexElectors(proposal.electorate);
  const seat = seats.find((one) => one.replica.group.id === group.id);
  const before = seat?.replica ?? createReplica(groupOf(group.id, proposal), agents.indexOf(name));
  const { state, messages, replies, timers } = stepWithFault(
    before,
    input,
    faultOf(ctx, name, agents),
    hasSafeguards(ctx) ? verifyingTally(ctx, proposal) : TRUSTING_TALLY,
  );
  for (const { to, message } of messages) {
    const peers = to.flatMap((replica) => agents[replica] ?? []);
    post(ctx, sender, peers, { kind: message.kind, body: { ...body, input: { kind: "message", message } } });
  }
  for (const reply of replies)
    postTo(ctx, sender, [COORDINATOR, client], {
      kind: "reply",
      body: {
        type: "answer",
        poll: AGREEMENT,
        ballots: [],
        reply,
      },
    });
  for (const reason of replies.flatMap(({ result }) => refusalIn(result) ?? []))
    ctx.observe(TALLY_FACTS, proposal.number, { refuser: name, reason });
  for (const { afterUs, timer } of timers)
    remind(ctx, sender, afterUs, { ...body, input: { kind: "timer", timer } });
  return [...seats.filter((one) => one !== seat), { proposal, replica: state }];
}
