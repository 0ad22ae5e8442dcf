/** The causes of proposals, votes and new versions of a variable, and of requests about an agent. */

import type { DomainEvent, EventWith } from "../../engine/world/domain-log.ts";
import { numberOf, textOf } from "../narration/facts.ts";
import { requestBehind } from "../run/proposers.ts";
import { lastOf, type Past, type Rule, type RuleOn, type Rules } from "./past.ts";
import { driftBehind, evidenceFor, overrulingOf } from "./rules-tuning.ts";
import { faultBehind } from "./silence.ts";

/** The newest earlier event about the same proposal, of the first of these kinds that has one. */
function after(...names: readonly EventWith<"proposal">["name"][]): RuleOn<"proposal"> {
  return (event, past) => {
    const proposal = textOf(event, "proposal");
    const found = names.map((name) => lastOf(past, name, { proposal })).find((one) => one !== undefined);
    const opened = past.run.scoreboard.proposals.get(proposal)?.opened;
    return found ?? opened ?? "forgotten";
  };
}

/** The newest input with this target before the event. */
function requestFor(target: string, { atUs }: DomainEvent, { run }: Past, kinds = /./): number | undefined {
  return run.notes.findLast(
    ({ record }) => record.atUs <= atUs && record.action.target === target && kinds.test(record.action.kind),
  )?.number;
}

const opened: Rule<"variables.proposal_opened" | "variables.proposal_refused"> = (event, past) => {
  const request = requestBehind(past.run, event);
  const agent = textOf(event, "proposer");
  const trial = lastOf(past, "agent.trial_finished", { agent }) ?? lastOf(past, "agent.tried", { agent });
  const won = evidenceFor(event, past);
  const isWinner = won?.name === "tuning.trial_ended" && won.data.purpose === "search";
  return request?.number ?? (isWinner ? won : trial);
};

const suspected: Rule<"coordination.participant_suspected"> = (event, past) => {
  const agent = textOf(event, "agent");
  const openedUs = past.run.scoreboard.proposals.get(textOf(event, "proposal"))?.openedAtUs ?? event.atUs;
  const atOpening = { ...past, events: past.events.filter(({ atUs }) => atUs <= openedUs) };
  const silent = lastOf(atOpening, "agent.started", { agent })?.node;
  const fault =
    silent === undefined
      ? undefined
      : faultBehind(past, { silent, observer: event.node, atUs: event.atUs, process: agent });
  return fault ?? requestFor(agent, event, past, /set_agent_behaviour/) ?? "no_fault";
};

const decided: Rule<"variables.proposal_decided"> = (event, past) =>
  textOf(event, "state") === "expired"
    ? after("coordination.participant_suspected")(event, past)
    : (overrulingOf(event, past) ?? evidenceFor(event, past) ?? after("variables.vote_cast")(event, past));

const rolledBack: Rule<"variables.rolled_back"> = (event, past) => {
  const reason = textOf(event, "reason");
  if (reason === "probation") return lastOf(past, "tuning.trial_ended", { verdict: "harmful" });
  return reason === "guard"
    ? after("variables.activated")(event, past)
    : requestFor(textOf(event, "variable"), event, past, /rollback/);
};

export const PROPOSAL_RULES: Rules = {
  "agent.trial_finished": (event, past) => driftBehind(event, past) ?? "timer",
  "agent.tried": () => "timer",
  "variables.proposal_opened": opened,
  "variables.proposal_refused": opened,
  "variables.vote_cast": after(),
  "variables.proposal_decided": decided,
  "variables.activated": after("variables.proposal_decided"),
  "variables.settled": after("variables.activated"),
  "variables.health_reported": after("variables.activated"),
  "variables.rolled_back": rolledBack,
  "variables.frozen": (event, past) => requestFor(textOf(event, "variable"), event, past, /freeze|release/),
  "agent.applied": (event, past) =>
    lastOf(past, ["variables.activated", "variables.rolled_back"], {
      variable: textOf(event, "variable"),
      version: numberOf(event, "version"),
    }),
  "protocol.session_started": after(),
  "protocol.session_ended": after(),
  "coordination.participant_suspected": suspected,
  "roster.changed": (event, past) =>
    requestFor(textOf(event, "agent"), event, past, new RegExp(textOf(event, "verb"))),
};
