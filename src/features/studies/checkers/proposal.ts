/** H3: what a study proposes, and what the agents then use of it, is what its best trial was trained with. */

import { firstProblem, variablesChecker } from "../../../platform/mabeam/checkers/index.ts";
import { changeOf, findProposal } from "../../../platform/mabeam/variables/index.ts";
import { resultOf, STUDY } from "../model/index.ts";
import { readStudy } from "../readings/study.ts";

/** A study that is down is believed; it is asked again with the next change. */
export const proposesBest = variablesChecker(
  {
    id: "study_proposes_best",
    title: "What a study proposes is what its best trial was trained with: every setting, and exactly.",
    source: "The agents vote on what was measured",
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
      if (result === null) return "a study has proposed something before its end";
      const { trial, point } = result;
      return (
        firstProblem(proposed, (proposal) =>
          firstProblem(Object.entries(point), ([name, value]) => {
            const wanted = changeOf(proposal, name)?.value;
            if (wanted === value) return undefined;
            return `proposal ${proposal.number} wants ${name} = ${String(wanted ?? "nothing new")}; trial ${trial + 1}, the best, had ${String(value)}`;
          }),
        ) ??
        firstProblem(used, ({ name, value }) =>
          point[name] === value
            ? undefined
            : `${name} has become ${String(value)}; trial ${trial + 1}, the best, had ${String(point[name])}`,
        )
      );
    },
  }),
);
