/** Says why the agents rejected a proposal from the console. The result of the call is hashed, so the reason is a note beside it. */

import type { Node } from "#beam/kernel/index.ts";
import { REJECTION_LOG } from "#beam/world/console.ts";
import { describeMeasurement, readProposals, type VoteReading } from "#mabeam/platform/index.ts";

const REASONS_MAX = 3;

/** Adds the mean of what the voters measured, unless the reason has its figures already. */
function describeReason(reason: string, votes: readonly VoteReading[]): string {
  const measured = /\d/.test(reason) ? [] : votes.flatMap(({ evaluation }) => evaluation ?? []);
  const mean = (key: "currentLoss" | "proposedLoss"): number =>
    measured.reduce((sum, one) => sum + one[key], 0) / measured.length;
  const [first] = measured;
  const means = first && { ...first, currentLoss: mean("currentLoss"), proposedLoss: mean("proposedLoss") };
  return `Reason: ${reason}${means ? ` (mean ${describeMeasurement(means)})` : ""}.`;
}

/** Undefined once the platform has forgotten the proposal. */
function describeRejection(nodes: readonly Node[], id: string): string | undefined {
  const [proposal] = readProposals(nodes, 1, id);
  if (proposal === undefined) return undefined;
  const against = proposal.votes.filter(
    ({ stage, decision }) => stage === "counted" && decision === "reject",
  );
  const reasons = [...new Set(against.map(({ reason }) => reason ?? ""))].slice(0, REASONS_MAX);
  return [
    `The agents rejected it, ${proposal.for} for and ${proposal.against} against.`,
    ...reasons.map((reason) =>
      describeReason(
        reason,
        against.filter((one) => one.reason === reason),
      ),
    ),
  ].join(" ");
}

export function listRejectionNotes(
  nodes: readonly Node[],
  own: Node,
): readonly (readonly [atUs: number, text: string])[] {
  return [...(own.observations.read()[REJECTION_LOG.name] ?? [])].flatMap(([atUs, ids]) =>
    ids.flatMap((id) => {
      const text = describeRejection(nodes, String(id));
      return text === undefined ? [] : [[atUs, text] as const];
    }),
  );
}
