/**
 * How agents use their memory. They store every trial and vote that they measure, and tell their teammates of trials.
 * They skip a trial whose near neighbours all failed, and pool their measurement with its near neighbours in a vote.
 *
 * Only trials of the training hyperparameters are stored. An agent that is unreachable when a trial is shared never gets it.
 */

import { type Context, type EventsOf, emit, isTagged, type Term } from "#beam/kernel/index.ts";
import { optionsOf, optionsWith, saveAgent } from "#mabeam/agents/core/index.ts";
import { localView } from "#mabeam/coordination/index.ts";
import type { AgentRole, AgentState } from "#mabeam/platform/index.ts";
import { agentsUp, type VariableValue } from "#mabeam/variables/index.ts";
import type { StepOptions } from "#ml/learning/index.ts";
import { EMPTY_MEMORY, MEMORY_STATE, type Memory, memoryIn, type Retrieval } from "./memory.ts";
import { LOST_ON_RESTART, MEMORY, SEARCHES_NEWEST_ONLY } from "./names.ts";
import {
  CAPACITY,
  type Entry,
  embed,
  GAIN_MAX,
  NEIGHBOURS,
  type Neighbour,
  nearest,
  type Outcome,
  pooled,
  RADIUS,
  type Setting,
  type Situation,
} from "./vector-store.ts";

export const MEMORY_EVENTS = {
  "memory.trial_skipped": {
    description: "An agent has skipped a trial because similar ones had failed.",
    importance: 1,
    measurements: ["value", "neighbours"],
    metadata: ["agent", "variable"],
  },
  "memory.vote_changed": {
    description: "Retrieved trials have changed an agent's vote.",
    importance: 2,
    measurements: ["number", "neighbours"],
    metadata: ["agent", "decision"],
  },
} as const;

declare module "#beam/kernel/events.ts" {
  interface DeclaredEvents extends EventsOf<typeof MEMORY_EVENTS, { value: Term }> {}
}

/** One failure may be bad luck. */
const FAILURES_TO_SKIP = 2;
const RETRIEVALS_KEPT = 8;
const MILLIONTHS = 1_000_000;

/** The baseline: it only counts trials. */
export const forgetfulRole: AgentRole = {
  afterTrial: (ctx, agent) => saved(ctx, counted(agent, "trialsRun")),
};

export function memoryRole(imported: readonly Entry[]): AgentRole {
  const first: Memory = { ...EMPTY_MEMORY, entries: imported, stored: imported.length };
  return {
    onStart(ctx, agent) {
      const isKept = MEMORY_STATE.saved(agent.learnt) !== undefined && !ctx.hasDefect(LOST_ON_RESTART);
      return isKept ? agent : MEMORY_STATE.withSaved(agent, first);
    },
    onMessage(ctx, message, agent) {
      if (!isTagged(message, MEMORY)) return undefined;
      if (message[1] === "forget") return saved(ctx, updated(agent, { entries: [] }));
      return message[1] === "store" ? saved(ctx, store(agent, message[2] as Entry)) : undefined;
    },
    beforeTrial,
    afterTrial,
    beforeVote,
  };
}

const beforeTrial: NonNullable<AgentRole["beforeTrial"]> = (ctx, before, candidate) => {
  const situation = situationOf(before, [candidate]);
  if (situation === undefined) return { agent: before, candidate };
  const { lookup, evidence } = retrieve(ctx, before, situation);
  const isSkipped =
    evidence.length >= FAILURES_TO_SKIP && evidence.every(({ gain, margin }) => gain <= margin);
  const agent = logged(before, { ...lookup, kind: "trial", isSkipped });
  // The situation waits in the process state: a new version may be applied while the trial runs.
  if (!isSkipped) return { agent: MEMORY_STATE.withLive(agent, situation), candidate };
  const { variable, value } = candidate;
  emit(ctx, "memory.trial_skipped", { agent: agent.spec.id, variable, value, neighbours: evidence.length });
  return { agent: saved(ctx, counted(agent, "trialsSkipped")), candidate: undefined };
};

const afterTrial: NonNullable<AgentRole["afterTrial"]> = (ctx, before, { candidate, comparison }) => {
  // A trial of a feature's variable may end while that of a hyperparameter, whose situation is kept, still waits.
  if (!isTrainingOption(before, candidate)) return before;
  const situation = MEMORY_STATE.live(before);
  const agent = counted(MEMORY_STATE.withLive(before, null), "trialsRun");
  if (situation == null || comparison.kind !== "scored") return agent;
  const outcome = bounded(comparison.score / MILLIONTHS, comparison.margin / MILLIONTHS);
  const [next, entry] = remember(agent, situation, outcome);
  for (const { agent: name, node } of agentsUp(localView(ctx)))
    if (name !== agent.spec.id) ctx.send({ name, node }, [MEMORY, "store", entry]);
  return saved(ctx, next);
};

const beforeVote: NonNullable<AgentRole["beforeVote"]> = (
  ctx,
  before,
  { proposal, decision: without, evaluation },
) => {
  const situation = situationOf(before, proposal.changes);
  // Without two losses there was a divergence or nothing to measure, which no memory overrules.
  if (situation === undefined || evaluation === undefined) return undefined;
  const measured = bounded(evaluation.currentLoss - evaluation.proposedLoss, evaluation.margin);
  const { lookup, evidence } = retrieve(ctx, before, situation);
  const combined = pooled([measured, ...evidence]);
  const verdict = combined.gain > combined.margin ? "accept" : "reject";
  const decision = evidence.length === 0 ? without : verdict;
  const retrieval = { ...lookup, kind: "vote", measured, pooled: combined, without, decision } as const;
  // Not shared: the other voters' measurements must stay independent of this one.
  const [agent] = remember(logged(before, retrieval), situation, measured);
  if (decision === without) return { agent: saved(ctx, agent), decision };
  const neighbours = evidence.length;
  emit(ctx, "memory.vote_changed", { agent: agent.spec.id, number: proposal.number, decision, neighbours });
  const reason = decision === "accept" ? "better, with memory" : "no gain, with memory";
  return { agent: saved(ctx, counted(agent, "votesChanged")), decision, reason };
};

type Change = {
  readonly variable: string;
  readonly value: VariableValue;
  readonly baseValue?: VariableValue;
};

/** Undefined before the first validation, and for a variable that training cannot measure. */
function situationOf(agent: AgentState, changes: readonly Change[]): Situation | undefined {
  let from = optionsOf(agent);
  let to = from;
  for (const { variable, value, baseValue } of changes) {
    if (baseValue !== undefined) from = from && optionsWith(from, variable, baseValue);
    to = to && optionsWith(to, variable, value);
  }
  const loss = agent.learnt.validationLoss;
  return from && to && loss !== null ? { from: settingOf(from), to: settingOf(to), loss } : undefined;
}

function isTrainingOption(agent: AgentState, { variable, value }: Change): boolean {
  const options = optionsOf(agent);
  return options !== undefined && optionsWith(options, variable, value) !== undefined;
}

function settingOf({ learningRate, momentum, batchSize, optimiser, hiddenUnits }: StepOptions): Setting {
  return { learningRate, momentum, batchSize, ...(optimiser && { optimiser, hiddenUnits }) };
}

function bounded(gain: number, margin: number): Outcome {
  return { gain: Math.max(-GAIN_MAX, Math.min(GAIN_MAX, gain)), margin };
}

function retrieve(ctx: Context, agent: AgentState, situation: Situation) {
  const { entries, stored } = memoryIn(agent.learnt);
  const searched = ctx.hasDefect(SEARCHES_NEWEST_ONLY) ? entries.slice(-NEIGHBOURS) : entries;
  const neighbours: readonly Neighbour[] = nearest(searched, embed(situation));
  return {
    lookup: { id: nextId(agent), atUs: ctx.now(), situation, neighbours, stored },
    evidence: neighbours.filter(({ distance }) => distance <= RADIUS).map(({ entry }) => entry),
  };
}

/** With the incarnation, because a failover can take the sequence back. */
function nextId({ spec, incarnation, learnt }: AgentState): string {
  return `${spec.id}/${incarnation}.${memoryIn(learnt).sequence + 1}`;
}

function remember(agent: AgentState, situation: Situation, outcome: Outcome): [AgentState, Entry] {
  const entry = { id: nextId(agent), ...situation, ...outcome, vector: embed(situation) };
  return [store(counted(agent, "sequence"), entry), entry];
}

function store(agent: AgentState, entry: Entry): AgentState {
  const { entries, stored } = memoryIn(agent.learnt);
  if (entries.some(({ id }) => id === entry.id)) return agent;
  return updated(agent, { entries: [...entries, entry].slice(-CAPACITY), stored: stored + 1 });
}

function logged(agent: AgentState, retrieval: Retrieval): AgentState {
  const { retrievals, sequence } = memoryIn(agent.learnt);
  const dropped = retrievals.filter(({ kind }) => kind === retrieval.kind).at(-RETRIEVALS_KEPT);
  const kept = retrievals.filter((one) => one !== dropped);
  return updated(agent, { retrievals: [...kept, retrieval], sequence: sequence + 1 });
}

function counted(
  agent: AgentState,
  counter: "sequence" | "trialsRun" | "trialsSkipped" | "votesChanged",
): AgentState {
  return updated(agent, { [counter]: memoryIn(agent.learnt)[counter] + 1 });
}

function updated(agent: AgentState, changes: Partial<Memory>): AgentState {
  return MEMORY_STATE.withSaved(agent, { ...memoryIn(agent.learnt), ...changes });
}

/** At once, so that a crash before the end of the next task loses no entry. */
function saved(ctx: Context, agent: AgentState): AgentState {
  saveAgent(ctx, agent.learnt);
  return agent;
}
