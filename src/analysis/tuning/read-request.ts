/** What has followed the user's newest change of the traffic or of a variable. The former wording of the Overview is made from it. */

import type { Action } from "../../engine/world/input.ts";
import {
  hasLoop,
  type ProposalReading,
  readEvidence,
  readProposals,
  readTuning,
} from "../../platform/cluster/index.ts";
import { holdsLease } from "../../platform/tuning/model/index.ts";
import { changesOf, readTimedProposals } from "../incident/decisions.ts";
import type { Change } from "../incident/incident.ts";
import { readIncidentOf } from "../incident/read-incident.ts";
import { findOwnProposal } from "../incident/tuning-responses.ts";
import { isScripted } from "../narration/outcome.ts";
import type { Run } from "../run/run.ts";
import { isAccepted } from "./vote-wording.ts";

export interface TuningRequest {
  readonly action: Action;
  /** Whether clients were harmed afterwards, or the agents began to cure a missed objective. */
  readonly hasMissedObjective: boolean;
  /** The changes of each trial that is running as one of several. */
  readonly parallelTrials: readonly (readonly Change[])[];
  readonly decision: RequestedDecision | null;
}

export interface RequestedDecision {
  readonly proposal: ProposalReading;
  readonly changes: readonly Change[];
  /** What its last trial has measured with the old and with the new values. */
  readonly measured: {
    readonly name: string;
    readonly unit: string;
    readonly before: number;
    readonly after: number;
    readonly isProbation: boolean;
  } | null;
}

/** A proposal that the agents open later than this is no response to the traffic. */
const RESPONSE_WITHIN_US = 40_000_000;

export function readRequest(run: Run): TuningRequest | null {
  const { nodes, parameters, actions } = run.world;
  const isTraffic = ({ kind }: Action): boolean => actions.find(kind)?.retunes === "live";
  const note = run.notes.findLast(
    ({ record: { action } }) => isTraffic(action) || action.kind === "propose" || action.kind === "force",
  );
  if (!hasLoop(parameters) || note === undefined || isScripted(run.world, note)) return null;
  if (run.reports.about(note.number)?.refusal !== undefined) return null;
  const { action, atUs } = note.record;
  const proposals = readTimedProposals(run);
  const responses = proposals.filter(
    ({ isUsers, source, openedUs }) =>
      !isUsers && source === "live" && openedUs >= atUs && openedUs < atUs + RESPONSE_WITHIN_US,
  );
  const chosen = isTraffic(action)
    ? (responses.findLast(({ proposal }) => isAccepted(proposal)) ?? responses.at(-1))
    : findOwnProposal(proposals, action, atUs);
  const [proposal] = chosen ? readProposals(nodes, 1, chosen.proposal.id) : [];
  const wide = readTuning(nodes).trials.filter(
    ({ isWide, startedUs }) => isWide && (startedUs ?? -1) >= atUs,
  );
  return {
    action,
    hasMissedObjective: wide.length > 0 || (readIncidentOf(run, note.number)?.impact?.harmedSeconds ?? 0) > 0,
    parallelTrials: wide.filter(holdsLease).map((trial) => changesOf(run, trial)),
    decision: proposal
      ? { proposal, changes: changesOf(run, proposal), measured: readMeasured(run, proposal.id) }
      : null,
  };
}

function readMeasured({ world: { nodes } }: Run, id: string): RequestedDecision["measured"] {
  const trial = readTuning(nodes).trials.findLast(({ proposal }) => proposal === id);
  if (trial === undefined) return null;
  const { quantity, pooled } = readEvidence(nodes, trial);
  const { name, unit } = quantity;
  const isProbation = trial.purpose === "probation";
  return pooled && { name, unit, before: pooled.before, after: pooled.after, isProbation };
}
