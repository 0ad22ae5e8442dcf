/** The invariant of students' votes. It compares what the agents were told with what the Raft log has counted. */

import { readObservations } from "#beam/kernel/index.ts";
import type { Checker } from "#beam/world/checkers/checker.ts";
import { firstProblem, variablesChecker } from "#mabeam/checkers/index.ts";
import type { Proposal, Vote } from "#mabeam/variables/index.ts";
import { majorityOf } from "./model/names.ts";
import { STUDENT_BALLOTS, type StudentBallot } from "./model/student-votes.ts";

/** A Byzantine agent lies to its students too, and one that cannot measure an amended value abstains. */
function isBound({ decision, reason }: Vote): boolean {
  return decision !== "abstain" && !reason.startsWith("Byzantine");
}

export const studentsDecide: Checker = variablesChecker(
  {
    id: "classroom_students_decide",
    title:
      "Students decide: the counted vote of a correct agent is the majority of its students who voted in time.",
    source: "Live class",
    appliesTo: ({ proposals }) =>
      proposals.some(({ votes }) => votes.some(({ reason }) => reason.startsWith("students"))),
  },
  ({ nodes }) => {
    const problemWith = ({ number, votes }: Proposal): string | undefined =>
      firstProblem(readObservations<StudentBallot>(nodes, STUDENT_BALLOTS, number), (ballot) => {
        const { agent, incarnation, accept, reject } = ballot;
        const vote = votes.find((one) => one.agent === agent && one.incarnation === incarnation);
        if (vote === undefined || !isBound(vote) || (majorityOf(ballot) ?? vote.decision) === vote.decision)
          return undefined;
        return `${agent} voted to ${vote.decision} proposal ${number}, but its students voted ${accept.length} for and ${reject.length} against`;
      });
    return { memory: [], ofChange: ({ proposals }) => firstProblem(proposals, problemWith) };
  },
);
