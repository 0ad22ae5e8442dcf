/** The forger's attack, the page's sentence about it, and the next thing to try. */

import { percentText, pluralize } from "#beam/base/index.ts";
import type { TopicOutcome } from "#dashboard/parts/picture/topic.tsx";
import type { Action } from "#worker/protocol.ts";
import { FORGER } from "../model/names.ts";
import type { ForgeryReading } from "../readings.ts";
import type { SecurityData } from "../view/security-view.ts";

/**
 * Together they make training diverge, also that of a model which is good already; a high rate alone speeds up a young one.
 * The second pair is for when the first is in force.
 */
const HARMFUL = [
  { rate: 1, batchSize: 4 },
  { rate: 0.95, batchSize: 5 },
] as const;

export function attackOf({ values }: SecurityData, kind: "forge_votes" | "tamper_votes"): Action {
  const { rate, batchSize } = HARMFUL[values["learning_rate"] === String(HARMFUL[0].rate) ? 1 : 0];
  return { kind, target: "learning_rate", value: rate, also: [`batch_size=${batchSize}`] };
}

export function switchSignatures({ signatures }: SecurityData): Action {
  return { kind: "set_signatures", target: "network", state: signatures === "on" ? "off" : "on" };
}

/** The latest attack that met the guard in this state. */
export function lastAttack(
  { forgeries }: SecurityData,
  signatures: "on" | "off",
): ForgeryReading | undefined {
  return forgeries.findLast(
    ({ forgedCounted, forgedDenied }) => (signatures === "on" ? forgedDenied : forgedCounted) > 0,
  );
}

/** The same attack, first against the guard and then without it. */
export function nextStep(data: SecurityData): {
  readonly label: string;
  readonly actions: readonly Action[];
} {
  const forge = attackOf(data, "forge_votes");
  if (lastAttack(data, data.signatures) === undefined) return { label: "Forge votes", actions: [forge] };
  const label = `Switch signatures ${data.signatures === "on" ? "off" : "on"} and forge`;
  return { label, actions: [switchSignatures(data), forge] };
}

export function formatScore(score: number, isRegression: boolean): string {
  return isRegression ? score.toFixed(2) : percentText(score);
}

function damageOf({ scores, isRegression }: SecurityData): string {
  const { beforeForgery: before, agents: now } = scores;
  if (before === null || now === null) return "";
  const [from, to] = [formatScore(before, isRegression), formatScore(now, isRegression)];
  return from === to
    ? ""
    : `: ${isRegression ? "R²" : "accuracy"} ${now < before ? "fell" : "went"} from ${from} to ${to}`;
}

export function outcomeOf(data: SecurityData): TopicOutcome {
  const attack = lastAttack(data, data.signatures);
  if (data.signatures === "off") {
    if (attack === undefined)
      return { tone: "warning", text: "Signatures are off, so the guard believes any name on a ballot." };
    const passed = {
      accepted: `and the proposal passed${damageOf(data)}`,
      rolled_back: `and the proposal passed. ${data.harmful.includes(attack.proposal) ? "It did harm, so it was" : "It was later"} rolled back`,
    };
    const result =
      attack.outcome === "accepted" || attack.outcome === "rolled_back"
        ? passed[attack.outcome]
        : `and the proposal is ${attack.outcome}`;
    return {
      tone: "bad",
      text: `With signatures off, ${pluralize(attack.forgedCounted, "forged ballot")} counted ${result}.`,
    };
  }
  const hasPassed = lastAttack(data, "off")?.outcome === "accepted";
  if (attack === undefined)
    return hasPassed
      ? { tone: "warning", text: `Signatures are on again, but that does not undo ${FORGER}'s forged vote.` }
      : {
          tone: "neutral",
          text: "Every ballot is signed by its agent, and the guard checks the signature before the vote counts.",
        };
  const denied = `The guard denied ${pluralize(attack.forgedDenied, "forged ballot")} for a wrong signature`;
  if (attack.outcome === "open") return { tone: "pending", text: `${denied}; the agents are still voting.` };
  if (hasPassed)
    return { tone: "warning", text: `${denied}, but that does not undo the earlier forged vote.` };
  if (attack.outcome === "accepted")
    return { tone: "neutral", text: `${denied}, but the agents' own votes accepted ${FORGER}'s proposal.` };
  const end =
    attack.outcome === "rejected"
      ? `the real votes rejected ${FORGER}'s proposal`
      : `${FORGER}'s proposal did not pass`;
  return { tone: "good", text: `${denied}, so ${end}.` };
}
