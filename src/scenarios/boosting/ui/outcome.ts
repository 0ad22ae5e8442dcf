/** What the training has come to, in one sentence, and what to try next. */

import { listed } from "#beam/base/index.ts";
import type { TopicOutcome } from "#dashboard/parts/picture/topic.tsx";
import { counted } from "#dashboard/parts/widgets/words.ts";
import { metricText } from "#ml/scoring/index.ts";
import type { InvariantLight } from "#worker/assigns/views.ts";
import type { Action } from "#worker/protocol.ts";
import type { BoostingData, Takeover } from "../view/boosting-view.ts";

/** What the invariant has found that grows the committed rounds again, with one learner that has all rows. */
export type Comparison = "none" | "same" | "different";

export function comparisonOf(light: InvariantLight | undefined): Comparison {
  if (light === undefined || light.applicable === false) return "none";
  return light.violation === null ? "same" : "different";
}

const NAMES_MAX = 3;

function named(agents: readonly string[]): string {
  const distinct = [...new Set(agents)];
  return distinct.length > NAMES_MAX ? counted(distinct.length, "agent") : listed(distinct);
}

function takeoverOutcome(
  { moves, rounds }: Takeover,
  { shards }: BoostingData,
  comparison: Comparison,
): TopicOutcome {
  const [helpers, lost] = [named(moves.map(({ to }) => to)), named(moves.map(({ from }) => from))];
  const isBack = moves.every(({ shard, from }) => shards[shard - 1]?.holder === from);
  const cause = isBack
    ? `${helpers} stood in until ${lost} came back`
    : `${helpers} took over the rows of ${lost}`;
  return rounds === 0 || comparison === "none"
    ? { tone: "warning", text: `${cause}, and training goes on.` }
    : {
        tone: "good",
        text: `${cause}, and the model is still exactly the one that a single machine would train.`,
      };
}

export function outcomeOf(data: BoostingData, comparison: Comparison): TopicOutcome {
  const { phase, shards, takeover, coordinator, isStalled, progress, report } = data;
  if (comparison === "different")
    return { tone: "bad", text: "The committed model is not the one that one learner trains on all rows." };
  if (phase === "done") {
    if (report === null)
      return { tone: "neutral", text: `Training has ended after ${counted(progress.done, "round")}.` };
    const score = `${report.metric === "r2" ? "R²" : "accuracy"} ${metricText(report.metric, report.score.value)}`;
    return { tone: report.verdict.tone, text: `Test ${score}. ${report.verdict.text}` };
  }
  if (shards.every(({ holder }) => holder === null) && data.trials.length + progress.done === 0)
    return { tone: "pending", text: "The agents are starting." };
  if (coordinator === null)
    return {
      tone: "warning",
      text: "The cluster has no leader. Training will go on from the last committed round.",
    };
  if (isStalled) return { tone: "bad", text: "Training has stalled, because no step is being completed." };
  const lost = shards.filter(({ isLost }) => isLost);
  if (lost.length > 0) {
    const who = named(lost.map(({ holder }) => holder ?? ""));
    return {
      tone: "warning",
      text: `Lost ${who}: training waits until ${counted(lost.length, "shard is", "shards are")} taken over.`,
    };
  }
  if (takeover === null) return phaseOutcome(data);
  const outcome = takeoverOutcome(takeover, data, comparison);
  const down = data.nodes.flatMap(({ name, isUp }) => (isUp ? [] : name));
  return down.length === 0 ? outcome : { ...outcome, text: `${listed(down)} crashed; ${outcome.text}` };
}

function phaseOutcome({ phase, progress, shards, target, bestRounds }: BoostingData): TopicOutcome {
  const agents = new Set(shards.map(({ holder }) => holder)).size;
  const verb = (word: string): string => `${counted(agents, "agent")} ${agents === 1 ? "is" : "are"} ${word}`;
  if (phase === "tune")
    return { tone: "pending", text: `${verb("trying")} hyperparameters, and voting on the better ones.` };
  if (phase === "test")
    return {
      tone: "pending",
      text: `${verb("scoring")} the best ${counted(bestRounds, "round")} on the test rows.`,
    };
  const text =
    phase === "fit"
      ? `${verb("growing")} trees that predict ${target}, from histograms alone: ${counted(progress.done, "round")} so far.`
      : `The model is tested. ${verb("fitting")} it again on all rows: ${progress.done} of ${counted(progress.total, "round")}.`;
  return { tone: "neutral", text };
}

export interface NextStep {
  readonly label: string;
  /** Undefined while there is nothing to break. */
  readonly action: Action | undefined;
}

/** A node is crashed only if the others keep a majority, and not the leader's, so that the takeover is all that happens. */
export function nextStepOf({ phase, nodes, shards, coordinator }: BoostingData): NextStep {
  const down = nodes.find(({ isUp }) => !isUp)?.name;
  if (down !== undefined) return { label: `Restart ${down}`, action: { kind: "restart_node", target: down } };
  if (phase === "done") return { label: "Train again", action: { kind: "train_again", target: "world" } };
  const held = shards.filter(({ holder, isLost }) => holder !== null && !isLost);
  const target = held.findLast(({ holderNode }) => holderNode !== coordinator)?.holderNode;
  if (nodes.length >= 3 && target)
    return { label: `Crash ${target} and its agents`, action: { kind: "crash_node", target } };
  const last = held.at(-1);
  return { label: `Kill ${last?.holder ?? "an agent"}`, action: last && killHolder(last.shard) };
}

export function killHolder(shard: number): Action {
  return { kind: "kill_shard_holder", target: "world", shard: shard + 1 };
}
