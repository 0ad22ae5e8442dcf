/** The tuning loop's events in plain words. They record text with identifiers, so their facts are read from the trials. */

import { PROPOSAL_DECIDED } from "#analysis/narration/english/agents.ts";
import type { WorldMessage } from "#analysis/narration/narrate.ts";
import { variableNames, withCapitalArticle, withTitles } from "#analysis/narration/variable-wording.ts";
import { countedBallots, decidingRule } from "#analysis/narration/vote-wording.ts";
import { figureText } from "#analysis/trials/wording.ts";
import type { DomainEvent } from "#beam/world/domain-log.ts";
import type { World } from "#beam/world/world.ts";
import {
  readEvidence,
  readInterestQuantities,
  readInterests,
  readInterestVote,
  readTeam,
  readTrialResult,
  readTuning,
  TUNING_MESSAGES,
} from "#mabeam/platform/index.ts";
import { findProposal } from "#mabeam/variables/index.ts";

type TrialEvent = DomainEvent<
  "tuning.trial_started" | "tuning.trial_ended" | "tuning.vote_overruled" | "tuning.probation_waits"
>;

/** The loop keeps its newest trials. An older one stays in the notation of plans. */
function changeIn({ nodes, scenario }: World, { data }: TrialEvent): string {
  const trial = readTuning(nodes).trials.find(({ number }) => number === data.trial);
  return trial === undefined ? String(data.change) : variableNames(scenario).settings(trial.changes);
}

function leadingChange(world: World, event: TrialEvent): { readonly change: string } {
  return { change: withCapitalArticle(changeIn(world, event)) };
}

/** The same trade-off is better for one interest and worse for another, and of several repairs the metric picks one. */
function verdictIn(
  world: World,
  event: DomainEvent<"tuning.trial_ended">,
): Record<"change" | "result", string> {
  const { nodes } = world;
  const trial = readTuning(nodes).trials.find(({ number }) => number === event.data.trial);
  const judge = trial?.purpose === "search" && readInterests(nodes).find(({ id }) => id === trial.interest);
  const repair = trial?.isWide && trial.finding?.kind === "slo" ? readEvidence(nodes, trial) : undefined;
  const rank = repair?.pooled
    ? `. Its ${repair.quantity.name} was ${figureText(repair.pooled.after, repair.quantity.unit)}`
    : "";
  return {
    change: judge ? `For “${judge.title}”, ${changeIn(world, event)}` : leadingChange(world, event).change,
    result: withTitles(world.scenario, readTrialResult(nodes, event.data)) + rank,
  };
}

function studyIn(
  { scenario }: World,
  { data }: DomainEvent<"tuning.conditions_changed" | "tuning.slow_effect">,
): { readonly study: string } {
  return { study: variableNames(scenario).subject(String(data.study)) };
}

function overrulingIn(
  world: World,
  event: DomainEvent<"tuning.vote_overruled">,
): Record<"change" | "reason", string> {
  const trial = readTuning(world.nodes).trials.find(({ number }) => number === event.data.trial);
  const side = readInterestVote(world.nodes, trial?.proposal)?.sides.find(
    ({ ballot }) => ballot.interest === event.data.interest,
  );
  return { ...leadingChange(world, event), reason: side?.reason ?? String(event.data.reason) };
}

/** The event has the undone values as text, and their rollback has them as data. */
function undoneIn(
  { nodes, scenario }: World,
  { data, atUs }: DomainEvent<"tuning.guard_warned">,
): { readonly change: string } {
  const undone = readTuning(nodes).rollbacks.findLast(
    (one) => one.cause === data.warning && one.atUs <= atUs,
  );
  return { change: undone ? variableNames(scenario).settings(undone.changes) : String(data.change) };
}

/** The search goes on all the time. A harmful change and a missed objective are news. */
function isRoutine(event: DomainEvent): boolean {
  if (event.name === "tuning.trial_started") return event.data.purpose !== "holdback";
  if (event.name === "tuning.trial_ended")
    return event.data.purpose === "search" || event.data.verdict !== "harmful";
  return event.name === "tuning.conditions_changed" && event.data.cause !== "slo";
}

type Name = keyof typeof TUNING_MESSAGES;

const FIELDS: { readonly [N in Name]?: NonNullable<WorldMessage<DomainEvent<N>>["fieldsIn"]> } = {
  "tuning.trial_started": (world, event) =>
    event.data.purpose === "probation"
      ? leadingChange(world, event)
      : { change: changeIn(world, event), nodes: event.data.nodes || "the agents" },
  "tuning.trial_ended": verdictIn,
  "tuning.vote_overruled": overrulingIn,
  "tuning.probation_waits": leadingChange,
  "tuning.conditions_changed": studyIn,
  "tuning.slow_effect": studyIn,
  "tuning.controller_moved": ({ scenario }, { data }) => ({
    variable: variableNames(scenario).subject(String(data.variable)),
  }),
  "tuning.guard_warned": undoneIn,
};

const LIMIT_CROSSED: WorldMessage<DomainEvent<"tuning.limit_crossed">> = {
  importance: TUNING_MESSAGES["tuning.limit_crossed"].importance,
  isRoutine: () => true,
  operator: "The interest “{interest}” is {side} its limit of {limit}.",
  fieldsIn({ nodes }, { data: { interest, side } }) {
    const interests = readInterests(nodes);
    const at = interests.findIndex(({ id }) => id === interest);
    const quantity = readInterestQuantities(nodes)[at];
    const [within, past] = quantity?.isMaximized ? ["above", "below"] : ["below", "above"];
    return {
      interest: interests[at]?.title ?? interest,
      side: side === "past" ? past : `back ${within}`,
    };
  },
};

/** A tally that decided nothing gives way to the rule that did. The event has only the ballots that were cast. */
const DECIDED_BY_RULE: WorldMessage<DomainEvent<"variables.proposal_decided">> = {
  ...PROPOSAL_DECIDED,
  fieldsIn({ nodes }, { data: { proposal, state } }) {
    const vote = readInterestVote(nodes, proposal);
    const rule = (state === "accepted" || state === "rejected") && decidingRule(vote, state);
    const counted = countedBallots(vote);
    const tally = counted && { accepts: counted.accept, rejects: counted.reject };
    if (state === "accepted" && findProposal(readTeam(nodes), String(proposal))?.isInForce)
      return { state: "in_force" };
    return rule ? { state: "by_rule", verdict: state, rule } : { ...tally };
  },
};

export const PLAIN_TUNING_MESSAGES: Readonly<Record<string, WorldMessage>> = {
  ...Object.fromEntries(
    Object.entries(FIELDS).map(([name, fieldsIn]) => [
      name,
      { ...TUNING_MESSAGES[name as Name], fieldsIn, isRoutine } as WorldMessage,
    ]),
  ),
  "tuning.limit_crossed": LIMIT_CROSSED as WorldMessage,
  "variables.proposal_decided": DECIDED_BY_RULE as WorldMessage,
};
