/** The inspector's pages of a variable and of a proposal. */

import { formatDuration, formatTime, formatVariableValue } from "#analysis/figures/numbers.ts";
import { tellEvent } from "#analysis/narration/narrate.ts";
import { eventsOfNames } from "#analysis/run/event-index.ts";
import { isYourProposal } from "#analysis/run/proposers.ts";
import type { Run } from "#analysis/run/run.ts";
import { pluralize } from "#beam/base/index.ts";
import { readControl, readRangeName } from "#mabeam/platform/index.ts";
import {
  type Change,
  changeOf,
  findProposal,
  metricOf,
  type Priority,
  type Proposal,
  readVariables,
  type VariableMetric,
  variableOf,
  whyWithoutVote,
} from "#mabeam/variables/index.ts";
import type { InspectorAssigns, InspectorSection } from "../assigns/views.ts";
import { type WhyContext, whyOf } from "./why-rows.ts";
import { newsAbout } from "./why-subject.ts";

export function inspectVariable(context: WhyContext, target: string): InspectorAssigns | undefined {
  const { run } = context;
  const state = readVariables(run.world.nodes);
  const variable = variableOf(state, target);
  if (variable === undefined) return undefined;
  const { spec, value, version, token } = variable;
  const controlled = readControl(run.world.nodes, target)?.value;
  const range = readRangeName(run.world.nodes, target);
  const textOf = (one: unknown): string => (range && one === spec.initial ? "no range" : String(one));
  const news = newsAbout(run, ["variable"], target);
  const proposals = state.proposals.filter((proposal) => changeOf(proposal, target) !== undefined).reverse();
  return {
    target,
    kind: "variable",
    title: target,
    subtitle: `${range ? `bound of the pre-approved range of ${range.variable}` : `${spec.type} variable`}, version ${version}`,
    gone: null,
    facts: [
      ...(controlled == null
        ? [{ name: "Value", value: textOf(value), target: null }]
        : [
            { name: "Value", value: `${controlled}, set by the controller`, target: null },
            { name: "Agreed value", value: String(value), target: null },
          ]),
      { name: "Initial value", value: textOf(spec.initial), target: null },
      { name: "Version", value: String(version), target: null },
      { name: "Fencing token", value: `log entry ${token}`, target: null },
    ],
    sections: [
      {
        title: "Versions",
        rows: variable.history.toReversed().map((entry) => ({
          text: `${entry.version}: ${textOf(entry.value)}`,
          detail: `${entry.rollback === null ? "" : `restores version ${entry.rollback.to}, `}log entry ${entry.index}`,
          target: entry.proposal,
        })),
        empty: "Only the initial value.",
      },
      {
        title: "Proposals",
        rows: proposals.map((proposal) => ({
          text: `${proposal.changes.map(changeText).join(", ")} by ${proposerText(run, proposal)}`,
          detail: stateText(proposal.state),
          target: proposal.id,
        })),
        empty: "No proposals yet.",
      },
    ],
    actions: [],
    why: news === undefined ? null : whyOf(context, news),
  };
}

export function inspectProposal(context: WhyContext, target: string): InspectorAssigns | undefined {
  const { run } = context;
  const proposal = findProposal(readVariables(run.world.nodes), target);
  if (proposal === undefined) return undefined;
  const times = run.scoreboard.proposals.get(target);
  const opened = times === undefined ? "before the retained events" : formatTime(times.openedAtUs);
  const news = newsAbout(run, ["proposal"], target) ?? times?.opened;
  const withoutVote = whyWithoutVote(readVariables(run.world.nodes), proposal);
  const isMeasured =
    !proposal.isInForce &&
    proposal.changes.every(({ variable }) => !readRangeName(run.world.nodes, variable));
  const took =
    times?.decidedAtUs === undefined ? "not decided" : formatDuration(times.decidedAtUs - times.openedAtUs);
  return {
    target,
    kind: "proposal",
    title: `Proposal ${proposal.number}: ${proposal.changes.map(({ variable, value }) => `${variable} = ${formatVariableValue(value)}`).join(", ")}`,
    subtitle: stateText(proposal.state),
    gone: null,
    facts: [
      ...proposal.changes.map((change) => ({
        name: change.variable,
        value: `${changeText(change)} (on version ${change.baseVersion})`,
        target: change.variable,
      })),
      { name: "Proposer", value: proposerText(run, proposal), target: null },
      {
        name: "Voting rule",
        value: withoutVote ?? ruleText(proposal),
        target: null,
      },
      { name: "Opened", value: opened, target: null },
      ...(withoutVote === null ? [{ name: "Decided after", value: took, target: null }] : []),
      ...rollbackFacts(run, proposal, times?.openedAtUs),
    ],
    sections: [
      votesOf(proposal, metricOf(readVariables(run.world.nodes), proposal), isMeasured),
      transitionsOf(proposal),
    ],
    actions: [],
    why: news === undefined ? null : whyOf(context, news),
  };
}

const PRIORITY_TEXTS: Readonly<Record<Priority, string>> = {
  slo: "; a missed service-level objective comes before their interests",
  harm: "; harm in the trial rules the change out",
  veto: "; a veto overrules it",
  limit: "; a change that restores a limit needs no majority",
  protocol: ", among those whose interest is affected",
};

function ruleText({ protocol, rule, electorate, stakes }: Proposal): string {
  return `${protocol ?? rule} of ${pluralize(electorate.length, "agent")}${stakes ? PRIORITY_TEXTS[stakes.priority] : ""}`;
}

function stateText(state: string): string {
  return state.replace("_", " ");
}

/** What the trial that ended a failed probation has measured. */
function rollbackFacts(
  run: Run,
  { state, probation, changes }: Proposal,
  openedUs: number | undefined,
): InspectorAssigns["facts"] {
  if (state !== "rolled_back" || probation !== "failed" || openedUs === undefined) return [];
  const settings = changes.map(({ variable, value }) => `${variable} = ${String(value).slice(0, 60)}`);
  const ended = eventsOfNames(run.domain, "tuning.trial_ended").find(
    ({ atUs, data: { verdict, purpose, change } }) =>
      atUs >= openedUs &&
      verdict === "harmful" &&
      (purpose === "probation" || purpose === "holdback") &&
      String(change)
        .split(" with ")
        .some((one) => settings.includes(one)),
  );
  return ended === undefined
    ? []
    : [
        {
          name: "Rolled back",
          value: tellEvent(ended, String, "operator", run.world),
          target: null,
        },
      ];
}

function proposerText(run: Run, { proposer, id }: Proposal): string {
  return proposer !== "person" ? proposer : isYourProposal(run, id) ? "you" : "the script";
}

function changeText({ baseValue, value }: Change): string {
  return `${String(baseValue)} → ${String(value)}`;
}

function scoreText(score: number, metric: VariableMetric | undefined): string {
  if (metric === undefined)
    return `loss ${score < 0 ? "higher" : "lower"} by ${formatVariableValue(Math.abs(score) * 1e-6)} nats`;
  return `${metric.name} ${score < 0 ? "worse" : "better"} by ${formatVariableValue(Math.abs(score) * 1e-4)}%`;
}

function votesOf(
  proposal: Proposal,
  metric: VariableMetric | undefined,
  isMeasured: boolean,
): InspectorSection {
  return {
    title: "Votes counted before the decision, in log order",
    rows: proposal.votes.map((vote) => ({
      text: `${vote.agent}: ${vote.decision}`,
      detail: `${proposal.stakes || !isMeasured ? vote.reason : scoreText(vote.score, metric)}, log entry ${vote.index}`,
      target: null,
    })),
    empty: proposal.state === "open" && isMeasured ? "None yet: the agents are measuring." : "None.",
  };
}

function transitionsOf(proposal: Proposal): InspectorSection {
  return {
    title: "History",
    rows: proposal.transitions.map(({ state, index }) => ({
      text: stateText(state),
      detail: `log entry ${index}`,
      target: null,
    })),
    empty: "Nothing yet.",
  };
}
