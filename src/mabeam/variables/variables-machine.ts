/**
 * The state machine `variables`: how a set of agents agrees on universal variables, entry by entry of a replicated log.
 *
 * Two quorums are at work and must not be confused. The servers' majority puts entries into the log and makes them
 * durable; the agents' rule, a pure function of the log prefix, decides what the entries mean.
 *
 * Invariants
 * - Pure and total: any term is answered, nothing but the log decides.
 * - Versions of a variable are 1, 2, 3 … without gap; version k + 1 was proposed against version k, or takes it back.
 */

import { unreachable } from "#beam/base/index.ts";
import type { AppliedEntry, StateMachine } from "#foundation/consensus/index.ts";
import { applyActivate, applyRollback } from "./apply-activation.ts";
import { applyExpire, applyWithdraw } from "./apply-closing.ts";
import { applyDeclare, applyFreeze, applyOpen } from "./apply-open.ts";
import { applyVote } from "./apply-vote.ts";
import { type MachineBug, machineNameOf } from "./bugs.ts";
import type {
  AckCommand,
  AgentDownCommand,
  AgentUpCommand,
  BatchCommand,
  ConcludeCommand,
  VariablesCommand,
} from "./command.ts";
import {
  done,
  type Notice,
  type NoticeEvent,
  type Outcome,
  type Place,
  refuse,
  unchanged,
} from "./outcome.ts";
import { parseCommand } from "./parse-command.ts";
import { type Change, moved, type Proposal } from "./proposal.ts";
import {
  type AgentRecord,
  agentOf,
  agentsUp,
  findProposal,
  NO_VARIABLES,
  type VariablesState,
  variableOf,
  withAgent,
  withProposal,
} from "./replicated-state.ts";
import { hasReached, settle } from "./settle.ts";
import { checkValue } from "./variable-spec.ts";

/** One step of the machine. */
export function applyEntry(
  state: VariablesState,
  entry: AppliedEntry,
  seededBug?: MachineBug,
  { functions, review }: Pick<Place, "functions" | "review"> = {},
): Outcome {
  const command = parseCommand(entry.command);
  if (!command.ok) return refuse(state, "malformed", command.error);
  return applyCommand(state, command.value, {
    index: entry.index,
    seededBug,
    functions,
    review,
    hasDefect: entry.hasDefect,
  });
}

function applyCommand(state: VariablesState, command: VariablesCommand, place: Place): Outcome {
  switch (command.kind) {
    case "batch":
      return applyBatch(state, command, place);
    case "declare":
      return applyDeclare(state, command, place);
    case "open":
      return applyOpen(state, command, place);
    case "vote":
      return applyVote(state, command, place);
    case "conclude":
      return applyConclude(state, command, place);
    case "expire":
      return applyExpire(state, command, place);
    case "withdraw":
      return applyWithdraw(state, command, place);
    case "activate":
      return applyActivate(state, command, place);
    case "ack":
      return applyAck(state, command, place);
    case "rollback":
      return applyRollback(state, command, place);
    case "freeze":
      return applyFreeze(state, command);
    case "agent_up":
      return applyAgentUp(state, command, place);
    case "agent_down":
      return applyAgentDown(state, command, place);
    default:
      return unreachable(command);
  }
}

/** Per-agent notices, which come by the hundred in a large team. Consecutive ones are sent as one batch. */
const PER_AGENT: readonly NoticeEvent[] = ["voted", "acked", "agent_up", "agent_down", "evidence"];

function applyBatch(before: VariablesState, { commands }: BatchCommand, place: Place): Outcome {
  let state = before;
  const notices: Notice[] = [];
  for (const term of commands) {
    const command = parseCommand(term);
    if (!command.ok || command.value.kind === "batch") continue;
    const outcome = applyCommand(state, command.value, place);
    state = outcome.state;
    for (const notice of outcome.notices) {
      if (!PER_AGENT.includes(notice.event)) notices.push(notice);
      else {
        const earlier = notices.at(-1)?.event === "batch" ? notices.pop()?.notices : undefined;
        notices.push({ event: "batch", notices: [...(earlier ?? []), notice], agents: state.agents });
      }
    }
  }
  return done(state, notices);
}

/** Creates the machine, optionally with one seeded bug. */
export function createVariablesMachine(
  seededBug?: MachineBug,
  added?: Pick<Place, "functions" | "review">,
): StateMachine<VariablesState> {
  return {
    name: machineNameOf(seededBug),
    initial: NO_VARIABLES,
    apply: (state, entry) => applyEntry(state, entry, seededBug, added),
  };
}

// Applying `conclude`: a protocol session has decided a proposal. Of several sessions on one proposal, as after a change
// of leader, the first in log order binds.

function applyConclude(state: VariablesState, command: ConcludeCommand, place: Place): Outcome {
  const proposal = findProposal(state, command.proposal);
  if (proposal === undefined) return refuse(state, "unknown_proposal", `no proposal ${command.proposal}`);
  const { id, number, protocol } = proposal;
  if (protocol === undefined) return refuse(state, "not_permitted", `proposal ${number} is decided by votes`);
  if (proposal.state !== "open") return unchanged(state, ["ok", id]);
  if (!areElectors(proposal, command.votes))
    return refuse(state, "not_elector", `only the electors of proposal ${number} may vote, each once`);
  const reviewed = place.review?.(proposal, command, place.hasDefect ?? (() => false));
  if (reviewed?.ok === false) return refuse(state, "uncertified", reviewed.error);
  return concluded(state, proposal, reviewed?.value ?? command, place);
}

function concluded(
  state: VariablesState,
  proposal: Proposal,
  command: ConcludeCommand,
  { index, functions }: Place,
): Outcome {
  const changes: Change[] = [];
  for (const [at, change] of proposal.changes.entries()) {
    const spec = variableOf(state, change.variable)?.spec;
    // A rejected offer changes nothing, so it need not pass the validator.
    const validate = command.verdict === "accepted" ? functions?.get(change.variable)?.validate : undefined;
    const value = spec && checkValue(spec, command.values[at], validate);
    if (value?.ok !== true) return refuse(state, "invalid_value", value?.error ?? change.variable);
    const isAmended = value.value !== change.value;
    changes.push(isAmended ? { ...change, value: value.value, proposedValue: change.value } : change);
  }
  const votes = command.votes.map(({ agent, incarnation, decision, score, reason }) => {
    return { agent, incarnation, decision, score, reason, index };
  });
  const next = moved({ ...proposal, changes, votes, result: command.result }, command.verdict, index);
  const voted = votes.map((vote): Notice => ({ event: "voted", proposal: next, vote }));
  const notices: Notice[] = [
    { event: "batch", notices: voted },
    { event: "decided", proposal: next },
  ];
  return done(withProposal(state, next), notices, ["ok", proposal.id]);
}

function areElectors({ electorate }: Proposal, votes: ConcludeCommand["votes"]): boolean {
  const unused = new Map(electorate.map(({ agent, incarnation }) => [agent, incarnation]));
  return votes.every(({ agent, incarnation }) => unused.get(agent) === incarnation && unused.delete(agent));
}

// Applies `ack`: agents' reports on the versions that they use.

/** Records the versions that this incarnation uses. The ack counts for every active proposal whose versions it has reached. */
function applyAck(state: VariablesState, command: AckCommand, place: Place): Outcome {
  const { agent, incarnation, versions } = command;
  const known = agentOf(state, agent);
  if (known?.incarnation !== incarnation) {
    return refuse(state, "not_permitted", `${agent} is not running as incarnation ${incarnation}`);
  }
  for (const [variable, version] of Object.entries(versions)) {
    if (version > (variableOf(state, variable)?.version ?? 0)) {
      return refuse(state, "stale_version", `${variable} has no version ${version} yet`);
    }
  }
  const isNews = Object.entries(versions).some(([name, version]) => (known.applied[name] ?? 0) < version);
  if (!isNews) return unchanged(state);
  const record = { ...known, applied: { ...known.applied, ...versions } };
  const ack = { agent, incarnation, index: place.index };
  const isMeant = (proposal: Proposal): boolean =>
    proposal.state === "active" &&
    hasReached(record, proposal) &&
    !proposal.acks.some((one) => one.agent === agent && one.incarnation === incarnation);
  const changed = state.proposals
    .filter(isMeant)
    .map((proposal) => ({ ...proposal, acks: [...proposal.acks, ack] }));
  let next = withAgent(state, record);
  for (const proposal of changed) next = withProposal(next, proposal);
  const notices: Notice[] = [
    { event: "acked", agent: record },
    ...changed.map((proposal): Notice => ({ event: "acked", proposal })),
  ];
  return settle(done(next, notices), place);
}

// Applying `agent_up` and `agent_down`: who may vote on the next proposal. Open proposals keep the electorate they
// were opened with.

/** The agent runs as this incarnation. An earlier incarnation cannot come back. */
function applyAgentUp(state: VariablesState, command: AgentUpCommand, place: Place): Outcome {
  const { agent, incarnation, weight, node } = command;
  const known = agentOf(state, agent);
  if (known !== undefined && known.incarnation > incarnation) {
    return refuse(state, "stale_version", `${agent} runs as incarnation ${known.incarnation} already`);
  }
  const isSame =
    known?.isUp === true &&
    known.incarnation === incarnation &&
    known.weight === weight &&
    known.node === node;
  if (isSame) return unchanged(state);
  // Acknowledgements carry over only within the same incarnation.
  const applied = known?.incarnation === incarnation ? known.applied : {};
  const record: AgentRecord = { agent, incarnation, weight, node, isUp: true, index: place.index, applied };
  return entered(state, record, place);
}

/** Marks the agent as down. A report about an earlier incarnation is ignored. */
function applyAgentDown(state: VariablesState, command: AgentDownCommand, place: Place): Outcome {
  const known = agentOf(state, command.agent);
  if (known === undefined || known.incarnation !== command.incarnation || !known.isUp)
    return unchanged(state);
  return entered(state, { ...known, isUp: false, index: place.index }, place);
}

function entered(state: VariablesState, agent: AgentRecord, place: Place): Outcome {
  const next = withAgent(state, agent);
  const event = agent.isUp ? "agent_up" : "agent_down";
  const outcome = settle(done(next, [{ event, agent }]), place);
  return place.seededBug === "electorate_not_frozen" ? thawed(outcome) : outcome;
}

/** A seeded bug: replaces the frozen electorate of open proposals with the agents that are up now. */
function thawed(outcome: Outcome): Outcome {
  let { state } = outcome;
  const electorate = agentsUp(state).map(({ agent, incarnation, weight, node }) => ({
    agent,
    incarnation,
    weight,
    node,
  }));
  const open = state.proposals.filter((proposal) => proposal.state === "open");
  const notices = open.map((proposal) => ({
    event: "electorate_changed" as const,
    proposal: { ...proposal, electorate },
  }));
  for (const { proposal } of notices) state = withProposal(state, proposal);
  return { ...outcome, state, notices: [...outcome.notices, ...notices] };
}
