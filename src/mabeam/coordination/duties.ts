/**
 * Duties are the commands that a variables server still needs to get into the log. They are pure functions of its state.
 *
 * Duties are level-triggered: each is derived from the difference between local and replicated state, so a lost command (a leader
 * with uncommitted votes, a crash between decision and Activate) is simply derived again. All these commands are idempotent.
 */

import { memoizeByObject } from "#beam/base/index.ts";
import type { Term } from "#beam/kernel/index.ts";
import {
  type AgentRecord,
  agentOf,
  agentsUp,
  awaitsProbation,
  isTerminal,
  type Proposal,
  type VariablesCommand,
  type VariablesState,
  variableOf,
} from "../variables/index.ts";
import { switchTick } from "./alignment.ts";
import { type CoordinatorState, revised, SILENCE_TICKS } from "./coordinator-state.ts";
import { type LocalAgent, sessionOf } from "./local-agent.ts";

/** A command that is wanted, under a key that names the purpose; `agent` when it goes into an agent's session. */
export type Duty = {
  readonly key: string;
  readonly agent: string | null;
  readonly command: VariablesCommand;
};

/** Everything this server wants to bring into the log now. `clockUs`: time of day on the node. */
export function dutiesOf(state: CoordinatorState, node: number, clockUs = 0): readonly Duty[] {
  const running = state.view.proposals.filter((proposal) => !isTerminal(proposal.state));
  const ofAgents: Duty[] = [];
  for (const local of state.locals) ofAgents.push(...agentDuties(state, local, running));
  return [...ofAgents, ...serverDuties(state, node, clockUs)];
}

/** The duties that go into the server's own session. */
export function serverDuties(state: CoordinatorState, node: number, clockUs: number): readonly Duty[] {
  return [...vanishedHere(state, node), ...(state.isLeader ? leaderDuties(state, clockUs) : [])];
}

/** The server's own duties and those of all its agents as one. One batch is under way at a time. */
export function batched(duties: readonly Duty[]): readonly Duty[] {
  const rest = duties.filter(({ agent }) => agent === null);
  if (rest.length === duties.length) return rest;
  const commands = duties.filter(({ agent }) => agent !== null).map(({ command }) => command);
  return [...rest, own("batch", { kind: "batch", commands })];
}

function agentDuties(
  { view }: CoordinatorState,
  local: LocalAgent,
  running: readonly Proposal[],
): readonly Duty[] {
  const { agent, incarnation, weight, pid } = local;
  const known = agentOf(view, agent);
  if (known !== undefined && known.incarnation > incarnation) return [];
  const duty = (key: string, command: VariablesCommand): Duty => ({ key: `${key}:${agent}`, agent, command });
  if (local.isAway === true) {
    if (known?.isUp !== true) return [];
    return [duty(`away:${incarnation}`, { kind: "agent_down", agent, incarnation: known.incarnation })];
  }
  if (known === undefined || known.incarnation < incarnation || !known.isUp) {
    const up = { kind: "agent_up", agent, incarnation, weight, node: pid.node } as const;
    return [duty(`up:${incarnation}`, up)];
  }
  const duties: Duty[] = [];
  for (const proposal of running) {
    const { id } = proposal;
    const vote = local.votes.find((cast) => cast.proposal === id);
    if (vote !== undefined && mayStillVote(proposal, local)) {
      duties.push(duty(`vote:${id}`, { kind: "vote", ...vote }));
    }
  }
  if (isAcknowledged(known, local)) return duties;
  const versions = unacknowledged(known, local);
  const names = Object.entries(versions).map(([name, version]) => `${name}=${version}`);
  duties.push(duty(`ack:${names.join()}`, { kind: "ack", agent, incarnation, versions }));
  return duties;
}

/** True when the agent is an elector of an open proposal and the log holds no vote of it. */
export function mayStillVote(proposal: Proposal, { agent, incarnation }: LocalAgent): boolean {
  const { state, electorate, votes } = proposal;
  if (state !== "open" || byAgent(votes).has(agent)) return false;
  return byAgent(electorate).get(agent)?.incarnation === incarnation;
}

const byAgent = memoizeByObject(
  (list: readonly Pick<AgentRecord, "agent" | "incarnation">[]) =>
    new Map(list.map((one) => [one.agent, one])),
);

/** Whether the log has all versions that the agent uses. This is nearly always true, so the check avoids building any commands. */
function isAcknowledged(known: AgentRecord, { applied }: LocalAgent): boolean {
  return !Object.keys(applied).some((name) => isNews(known, name, applied[name] ?? 0));
}

function unacknowledged(
  known: AgentRecord,
  { applied }: LocalAgent,
): { readonly [variable: string]: number } {
  return Object.fromEntries(
    Object.entries(applied).filter(([name, version]) => isNews(known, name, version)),
  );
}

/** Whether the log does not know that the agent uses this version. Everybody begins with version 1. */
function isNews(known: AgentRecord, variable: string, version: number): boolean {
  return version > 1 && version > (known.applied[variable] ?? 0);
}

/** Agents the log believes to be up on this node although they are not. */
function vanishedHere({ view, locals, tick }: CoordinatorState, node: number): readonly Duty[] {
  if (tick < SILENCE_TICKS) return [];
  const here = byNode(agentsUp(view))[node] ?? [];
  return downDuties(here.filter(({ agent }) => !locals.some((local) => local.agent === agent)));
}

const byNode = memoizeByObject((agents: readonly AgentRecord[]) => {
  const lists: AgentRecord[][] = [];
  for (const agent of agents) lists[agent.node] = [...(lists[agent.node] ?? []), agent];
  return lists;
});

function leaderDuties(state: CoordinatorState, clockUs: number): readonly Duty[] {
  const tick = switchTick(state, clockUs);
  const { view, args, openTicks, silentTicks, term } = state;
  const duties: Duty[] = args.specs
    .filter(({ name }) => variableOf(view, name) === undefined)
    .map((spec) => own(`declare:${spec.name}`, { kind: "declare", spec: spec as Term }));
  for (const proposal of view.proposals) {
    const { id, state: is, deadlineTicks } = proposal;
    if (is === "accepted" && !awaitsProbation(view, proposal))
      duties.push(own(`activate:${id}`, { kind: "activate", proposal: id, tick }));
    if (is === "active" && isCurrent(view, proposal) && proposal.probation === "failed") {
      duties.push(own(`rollback:${id}`, { kind: "rollback", proposal: id, reason: "guard", tick }));
    }
    if (is === "open" && (openTicks[id] ?? 0) >= deadlineTicks) {
      duties.push(own(`expire:${id}`, { kind: "expire", proposal: id, term }));
    }
  }
  return [
    ...duties,
    ...downDuties(agentsUp(view).filter(({ node }) => (silentTicks[node] ?? 0) >= SILENCE_TICKS)),
  ];
}

/** True while no newer version has superseded any of the proposal's changes. */
function isCurrent(view: VariablesState, { changes }: Proposal): boolean {
  return changes.every(({ variable, version }) => variableOf(view, variable)?.version === version);
}

function downDuties(gone: readonly AgentRecord[]): readonly Duty[] {
  return gone.map(({ agent, incarnation }) => {
    return own(`down:${agent}:${incarnation}`, { kind: "agent_down", agent, incarnation });
  });
}

function own(key: string, command: VariablesCommand): Duty {
  return { key, agent: null, command };
}

/** Assigns a session and sequence number to a duty, and returns them with the updated state. */
export function named(
  state: CoordinatorState,
  agent: string | null,
): readonly [session: string, sequence: number, state: CoordinatorState] {
  const local = state.locals.find((candidate) => candidate.agent === agent);
  if (local === undefined) {
    const { session, nextSequence } = state;
    return [session, nextSequence, revised(state, { nextSequence: nextSequence + 1 })];
  }
  const { nextSequence } = local;
  const locals = state.locals.map((one) =>
    one === local ? { ...one, nextSequence: nextSequence + 1 } : one,
  );
  return [sessionOf(local), nextSequence, revised(state, { locals })];
}
