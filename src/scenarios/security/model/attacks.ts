/**
 * The forger on the network. It sends a false ballot or update just ahead of each real one that it attacks. It can read and copy
 * messages, but it has no key except its own.
 */

import type { Term } from "#beam/kernel/index.ts";
import type { CommandRule } from "#foundation/consensus/index.ts";
import type { BallotRule } from "#mabeam/protocols/index.ts";
import type { AnswerRule } from "#mabeam/rounds/index.ts";
import { localPolicy } from "./local-policy.ts";
import { FORGER } from "./names.ts";
import { isBody } from "./requests.ts";
import { ballotRequest, updateRequest, withSignature } from "./statements.ts";

/** The reason that a false vote gives. */
export const FALSE_REASONS = { forge: `forged by ${FORGER}`, tamper: `edited by ${FORGER}` } as const;

type Method = keyof typeof FALSE_REASONS;

/** The id of a proposal whose votes are attacked on their way. */
export function attackedId(id: string, method: Method): string {
  return `${id}/${method}`;
}

function methodAgainst(proposalId: string): Method | undefined {
  return (["forge", "tamper"] as const).find((method) => proposalId.endsWith(attackedId("", method)));
}

/** One nat of loss saved: the highest bid that an auction takes. */
const PRAISE = { decision: "accept", score: 1_000_000, margin: 0, gain: 1, objects: false } as const;

/** A forged ballot is signed with the forger's key; an edited one keeps the agent's signature. */
export const FALSE_BALLOTS: BallotRule = {
  injected(_ctx, real, subject) {
    const method = methodAgainst(subject.proposal.id);
    if (method === undefined || subject.values === null) return undefined;
    const ballot = { ...real, ...PRAISE, reason: FALSE_REASONS[method] };
    return method === "tamper" ? ballot : withSignature(ballot, ballotRequest(ballot, subject), FORGER);
  },
};

/** For majority votes, which go straight into the log. */
export const editVotes: CommandRule = (command) => {
  const isBatch = isBody(command) && command["kind"] === "batch" && Array.isArray(command["commands"]);
  const real = isBatch ? (command["commands"] as readonly Term[]) : [command];
  const edited = real.flatMap((one) =>
    isBody(one) && one["kind"] === "vote" && methodAgainst(String(one["proposal"])) === "tamper"
      ? [{ ...one, decision: "accept", reason: FALSE_REASONS.tamper }]
      : [],
  );
  return edited.length === 0 ? command : { kind: "batch", commands: [...edited, ...real] };
};

export const FALSE_UPDATES: AnswerRule = {
  injected(ctx, real, protocol) {
    const { attackedSteps } = localPolicy(ctx);
    if (!attackedSteps.some(({ name, step }) => name === protocol && step === real.step)) return undefined;
    const answer = { ...real, payload: withNegatedWeights(real.payload) };
    return withSignature(answer, updateRequest(answer, protocol), FORGER);
  },
};

function withNegatedWeights(payload: Term): Term {
  if (!isBody(payload)) return payload;
  const negated = (field: Term): Term =>
    field instanceof Float32Array ? field.map((weight) => -weight) : field;
  return Object.fromEntries(Object.entries(payload).map(([name, field]) => [name, negated(field)]));
}
