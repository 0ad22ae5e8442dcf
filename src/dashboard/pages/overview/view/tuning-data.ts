/** What the Overview draws of the tuning loop at one moment: trials, ballots and a change of the data. */

import { type Dip, findResponse, type Incident } from "#analysis/incident/incident.ts";
import { readIncident } from "#analysis/incident/read-incident.ts";
import { type VariableWords, variableTitle, variableWords } from "#analysis/narration/variable-wording.ts";
import { eventsOfNames } from "#analysis/run/event-index.ts";
import type { Run } from "#analysis/run/run.ts";
import { isBackground } from "#analysis/trials/in-play.ts";
import { readLeasedTrials } from "#analysis/trials/observed-trials.ts";
import { listed } from "#beam/base/index.ts";
import { readObservations } from "#beam/kernel/index.ts";
import {
  CAST_VOTES,
  type CastVote,
  type InterestRow,
  type ProposalReading,
  readDriftedDigits,
  readInterests,
  readProposals,
  readTeam,
  type VoteReading,
} from "#mabeam/platform/index.ts";
import type { Trial } from "#mabeam/tuning/model/index.ts";
import type { Proposal } from "#mabeam/variables/index.ts";

export interface TuningData {
  /** The newest proposal, while it is voted on. */
  readonly vote: VoteData | null;
  /** The newest vote that has ended. */
  readonly lastVote: VoteData | null;
  /** Present while the cards tell of trials or of a change, with the vote that they tell, if any. */
  readonly told: { readonly vote: VoteData | null } | null;
  /** The trials that some nodes run beside the others. There are several only while an objective is missed. */
  readonly leases: readonly (ChangeData & Pick<Trial, "purpose" | "leased">)[];
  readonly interests: readonly Pick<InterestRow, "title" | "agents">[];
  /** Null on a user's table. While it has changed, `digits` has a few, with one hexadecimal digit of ink for each pixel. */
  readonly handwriting: { readonly digits: readonly DriftedDigit[] } | null;
  /** That of the present incident. */
  readonly dip: Dip | null;
  readonly hasCrashLoop: boolean;
  /** During a dip: the step that an agent has just tried on copies of its own model. */
  readonly agentTrial: { readonly node: number; readonly title: string; readonly value: string } | null;
}

export interface DriftedDigit {
  readonly label: number;
  readonly before: string;
  readonly after: string;
}

/** Several variables that change together, and their values, are joined with commas. */
export interface ChangeData {
  readonly variable: string;
  readonly words: VariableWords;
  readonly current: string;
  readonly candidate: string;
}

interface VoteData
  extends ChangeData,
    Pick<ProposalReading, "id" | "state" | "for" | "against" | "byInterest" | "decidedUs"> {
  /** `sent`: cast, and not counted yet. */
  readonly votes: readonly (Pick<VoteReading, "agent" | "decision"> & {
    readonly stage: VoteReading["stage"] | "sent";
  })[];
}

/** How long an agent's own trial stays marked. */
const MARKED_US = 1_500_000;

export function readTuningData(run: Run): TuningData {
  const { nodes, parameters } = run.world;
  const incident = readIncident(run);
  const decision = incident && findResponse(incident, "decision");
  const findVote = (isWanted: (proposal: Proposal) => boolean): VoteData | null => {
    const found = readTeam(nodes).proposals.findLast((one) => one.electorate.length > 0 && isWanted(one));
    const [proposal] = found ? readProposals(nodes, 1, found.id) : [];
    return proposal ? readVote(run, proposal) : null;
  };
  const newestVote = (isOpen: boolean): VoteData | null =>
    findVote((one) => (one.state === "open") === isOpen && !isBackground(nodes, one));
  const digits = readDriftedDigits(nodes, parameters);
  const dip = incident?.dip ?? null;
  return {
    vote: newestVote(true),
    lastVote: newestVote(false),
    told:
      incident && tellsTuning(incident)
        ? { vote: findVote(({ number }) => number === decision?.proposal) }
        : null,
    leases: readLeasedTrials(run).map((trial) => ({
      ...joinChanges(run, trial),
      purpose: trial.purpose,
      leased: trial.leased,
    })),
    interests: readInterests(nodes).map(({ title, agents }) => ({ title, agents })),
    handwriting: digits ? { digits } : null,
    dip,
    hasCrashLoop:
      incident?.responses.some(({ kind, atUs }) => kind === "crash_loop" && atUs === null) ?? false,
    agentTrial: dip?.fell && dip.recovered === null ? readAgentTrial(run, dip.fell.atUs) : null,
  };
}

function tellsTuning({ cause, responses }: Incident): boolean {
  return (
    /^(trial|change|warning)$/.test(cause.kind) ||
    (cause.kind === "action" && /^(propose|force)$/.test(cause.action.kind)) ||
    responses.some(({ kind }) => /^(trials|decision|probation|rollback)$/.test(kind))
  );
}

function joinChanges({ world }: Run, { changes }: Pick<Trial, "changes">): ChangeData {
  const joined = (field: "variable" | "baseValue" | "value"): string =>
    changes.map((one) => one[field]).join(", ");
  const variable = joined("variable");
  const title = listed(changes.map((one) => variableTitle(variableWords(world.scenario, one.variable))));
  // Several variables together have no one unit.
  const { unit } = variableWords(world.scenario, variable);
  return {
    variable,
    words: { name: variable, title, ...(unit && { unit }) },
    current: joined("baseValue"),
    candidate: joined("value"),
  };
}

function readVote(run: Run, proposal: ProposalReading): VoteData {
  const { id, number, state, against, decidedUs, byInterest } = proposal;
  const cast = readObservations<CastVote>(run.world.nodes, CAST_VOTES, number);
  return {
    ...joinChanges(run, proposal),
    id,
    state,
    for: proposal.for,
    against,
    decidedUs,
    ...(byInterest && { byInterest }),
    votes: proposal.votes.map(({ agent, stage, decision }) => {
      const sent = stage === "evaluating" ? cast.find((one) => one.agent === agent) : undefined;
      return sent ? { agent, stage: "sent", decision: sent.decision } : { agent, stage, decision };
    }),
  };
}

function readAgentTrial({ world, domain }: Run, sinceUs: number): TuningData["agentTrial"] {
  const event = eventsOfNames(domain, "agent.trial_finished").at(-1);
  if (event === undefined || event.atUs < Math.max(sinceUs, world.nowUs - MARKED_US)) return null;
  const title = variableTitle(variableWords(world.scenario, String(event.data.variable)));
  return { node: event.node, title, value: String(event.data.value) };
}
