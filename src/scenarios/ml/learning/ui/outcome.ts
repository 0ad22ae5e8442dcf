/** What became of the proposal in view, and what to propose next. */

import { percentText } from "../../../../engine/base/index.ts";
import type { Action } from "../../../../host/protocol.ts";
import type { StoryStep, TopicOutcome } from "../../../../web/picture/contract.ts";
import { counted, secondsText, spelled } from "../../../../web/widgets/words.ts";
import type { RolloutAssigns, ShownProposal } from "../view/rollout-view.ts";

const VARIABLE = "learning_rate";
/** In the few steps of a vote this looks better than a small rate. Then the momentum builds up, and training diverges. */
const RISKY = { kind: "propose", target: VARIABLE, value: 0.3, also: ["momentum=0.999"] } as const;
const MODERATE_RATE = 0.02;

export function valueText(value: number | string | boolean | undefined): string {
  return typeof value === "number" ? `${Number(value.toPrecision(3))}` : `${value}`;
}

function changeText({ changes }: ShownProposal): string {
  return changes.map(({ variable, to }) => `${spelled(variable)} ${valueText(to)}`).join(" with ");
}

function successorText({ successor, replacedBy }: ShownProposal): string {
  if (successor?.rollback) return `a rollback of the ${successor.rollback.reason}`;
  return replacedBy === undefined ? "a later proposal" : `a later proposal of the ${spelled(replacedBy)}`;
}

export function votesFor({ votes }: ShownProposal, wanted: "accept" | "reject"): number {
  return votes.filter(({ decision }) => decision === wanted).length;
}

/** The agents whose loss has been over the guard's limit. */
export function complainersIn({ watch }: ShownProposal): readonly string[] {
  if (watch === null) return [];
  return Object.keys(watch.agents).filter((agent) => watch.agents[agent]?.some((rise) => rise > watch.limit));
}

/** What the accuracy says about this proposal alone. */
export function accuracyOf({ accuracy, successor, sharesGain }: ShownProposal): ShownProposal["accuracy"] {
  if (accuracy === null || successor !== null) return null;
  return sharesGain ? { ...accuracy, before: null } : accuracy;
}

export function outcomeOf({ shown, learningRate, agents, study }: RolloutAssigns): TopicOutcome {
  if (learningRate === null) return { tone: "pending", text: "The cluster is electing a leader." };
  if (shown === null) {
    const meanwhile = study
      ? `A study looks for a better one: ${study.text}.`
      : "They learn slowly. Would much larger steps be better?";
    return {
      tone: "neutral",
      text: `${counted(agents.length, "agent")} train with learning rate ${valueText(learningRate.value)}. ${meanwhile}`,
    };
  }
  const { status, versions, successor, votes } = shown;
  const change = changeText(shown).replace(/^./, (first) => first.toUpperCase());
  switch (status) {
    case "open":
    case "accepted":
      return { tone: "pending", text: `${change} is put to the vote: each agent tries it for a few steps.` };
    case "active":
      return {
        tone: "pending",
        text: `${change} won the vote, and the guard now watches each agent's loss.`,
      };
    case "settled": {
      if (successor !== null)
        return {
          tone: "neutral",
          text: `${change} won the vote and passed its probation. It was replaced by ${successorText(shown)}, and ${valueText(successor.value)} has been in force since ${secondsText(successor.atUs)}.`,
        };
      const accuracy = accuracyOf(shown);
      const gain =
        accuracy &&
        ` Accuracy ${accuracy.before === null ? "is" : `went from ${percentText(accuracy.before)} to`} ${percentText(accuracy.now)}.`;
      return {
        tone: "good",
        text: `${change} won the vote and passed its probation, so it stays.${gain ?? ""}`,
      };
    }
    case "rejected":
      return {
        tone: "neutral",
        text: `${change} was rejected: ${votesFor(shown, "reject")} of ${counted(votes.length, "agent")} measured no gain.`,
      };
    case "rolled_back": {
      const restored = versions.at(-1);
      const back = `rolled it back to ${valueText(restored?.value)}`;
      return restored?.rollback?.reason === "guard"
        ? {
            tone: "warning",
            text: `${change} won the vote, but then the loss of ${counted(complainersIn(shown).length, "agent")} rose, so the guard ${back}.`,
          }
        : { tone: "neutral", text: `${change} won the vote, and an operator ${back}.` };
    }
    default:
      return { tone: "warning", text: `${change} was not decided: the proposal is ${status}.` };
  }
}

export function stepsOf({ shown }: RolloutAssigns): readonly StoryStep[] | undefined {
  if (shown === null) return undefined;
  const switches = shown.versions.map(({ atUs, value, rollback }) => ({
    atUs,
    caption: rollback
      ? `The ${rollback.reason} rolls it back to ${valueText(value)}.`
      : "It wins the vote, and the agents switch.",
  }));
  return [{ atUs: shown.openedAtUs, caption: `The agents vote on ${changeText(shown)}.` }, ...switches];
}

export interface NextStep {
  readonly label: string;
  /** Undefined while there is nothing to propose. */
  readonly action: Action | undefined;
}

export function nextStep({ shown, learningRate, study }: RolloutAssigns): NextStep {
  if (learningRate?.canRollBack)
    return { label: "Roll back by hand", action: { kind: "rollback", target: VARIABLE } };
  if (study !== undefined) {
    const { [VARIABLE]: value, ...others } = study.best ?? {};
    const also = Object.entries(others).map(([name, other]) => `${name}=${other}`);
    const action =
      value === undefined ? undefined : ({ kind: "propose", target: VARIABLE, value, also } as const);
    return { label: "Propose the best trial so far", action };
  }
  if (Number(shown?.changes[0]?.to ?? 0) < RISKY.value)
    return { label: "Propose a risky change", action: RISKY };
  return {
    label: `Propose learning rate ${MODERATE_RATE}`,
    action: { kind: "propose", target: VARIABLE, value: MODERATE_RATE },
  };
}
