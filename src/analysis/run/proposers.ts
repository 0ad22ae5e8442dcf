/** Tells a user's proposals from a script's. The variables server calls the proposer of both "person". */

import { field } from "../narration/facts.ts";
import { type Answer, answersTo } from "../narration/request-tracking.ts";
import type { InputNote } from "./input-note.ts";
import { isScripted } from "./input-note.ts";
import { type InputOutcome, outcomesOf } from "./input-outcomes.ts";
import type { Run } from "./run.ts";

/** The input that asked for the proposal which this event opens or refuses; undefined for an agent's own. */
export function requestBehind({ notes }: Run, answer: Answer): InputNote | undefined {
  if (field(answer, "proposer") !== "person") return undefined;
  const earlier = notes.filter(({ record }) => record.atUs <= answer.atUs);
  const variables = String(field(answer, "variable")).split(", ");
  return (
    earlier.findLast((note) => answersTo(note, [answer]).length > 0) ??
    earlier.findLast(({ record }) => variables.includes(record.action.target))
  );
}

/** Whether the person at the dashboard made the proposal with this id. */
export function isYourProposal(run: Run, id: string): boolean {
  const opened = run.scoreboard.proposals.get(id)?.opened;
  const request = opened && requestBehind(run, opened);
  if (request !== undefined) return !isScripted(run.world, request);
  // A change of leader can leave a proposal without its event, and features have their own actions that propose.
  const isOutside = opened === undefined || field(opened, "proposer") === "person";
  const untilUs = opened?.atUs ?? run.world.nowUs;
  return isOutside && run.notes.some((note) => note.record.atUs <= untilUs && !isScripted(run.world, note));
}

interface OpenedProposal {
  readonly by: string;
  readonly changes: readonly { readonly variable: string }[];
  readonly openedUs: number | null;
}

/** The user's newest request for a proposal, with the proposal that it has opened, if any. */
export function findYourRequest<P extends OpenedProposal>(
  run: Run,
  proposals: readonly P[],
): { readonly input: InputOutcome; readonly opened: P | undefined } | undefined {
  const input = outcomesOf(run).findLast(
    (one) => one.action.kind === "propose" && !isScripted(run.world, one),
  );
  if (input === undefined) return undefined;
  const opened = proposals.findLast(
    ({ by, changes, openedUs }) =>
      by === "user" && changes[0]?.variable === input.action.target && (openedUs ?? 0) >= input.atUs,
  );
  return { input, opened };
}

/** The proposal with "the script" as its author, where it came from outside the cluster but not from the user. */
export function withAuthor<P extends { readonly id: string; readonly by: string }>(run: Run, proposal: P): P {
  return proposal.by === "user" && !isYourProposal(run, proposal.id)
    ? { ...proposal, by: "the script" }
    : proposal;
}
