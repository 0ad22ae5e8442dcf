/** Checks that the values that a study proposes, and that the agents then use, are those of its best trial. */

import { firstProblem, variablesChecker } from "#mabeam/checkers/index.ts";
import { changeOf, findProposal } from "#mabeam/variables/index.ts";
import { resultOf, STUDY } from "../model/index.ts";
import { readStudy } from "../readings/study.ts";

/** The check is skipped while the study server is down, and runs again on the next change. */
export const proposesBest = variablesChecker(
  {
    id: "study_proposes_best",
    title: "Faithful proposal: a study proposes exactly the hyperparameters of its best trial.",
    source: "The agents vote on what was measured",
    appliesTo: ({ proposals }) => proposals.some(({ proposer }) => proposer === STUDY),
  },
  ({ nodes }) => ({
    memory: [],
    ofChange({ after, proposals, variables }) {
      const isOfStudy = (id: string | null): boolean =>
        id !== null && findProposal(after, id)?.proposer === STUDY;
      const proposed = proposals.filter(({ id }) => isOfStudy(id));
      const used = variables.flatMap(({ spec, value, history }) => {
        const { proposal = null, rollback = null } = history.at(-1) ?? {};
        return isOfStudy(proposal) && rollback === null ? [{ name: spec.name, value }] : [];
      });
      if (proposed.length + used.length === 0) return undefined;
      const study = readStudy(nodes);
      if (study === undefined) return undefined;
      const result = resultOf(study);
      if (result === null) return "a study made a proposal before it finished";
      const { trial, point } = result;
      return (
        firstProblem(proposed, (proposal) =>
          firstProblem(Object.entries(point), ([name, value]) => {
            const wanted = changeOf(proposal, name)?.value;
            if (wanted === value) return undefined;
            return `proposal ${proposal.number} sets ${name} = ${String(wanted ?? "nothing new")}, but the best trial, ${trial + 1}, used ${String(value)}`;
          }),
        ) ??
        firstProblem(used, ({ name, value }) =>
          point[name] === value
            ? undefined
            : `${name} was set to ${String(value)}, but the best trial, ${trial + 1}, used ${String(point[name])}`,
        )
      );
    },
  }),
);
