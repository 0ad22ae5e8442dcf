/** The steps from a study's best trial to the proposal, the votes and the agents' gain. Each step links to its details. */

import type { VariablesAssigns } from "../../../../host/assigns/views.ts";
import {
  appliedCount,
  proposalStages,
  votesSentence,
} from "../../../../web/pages/variables/proposal-messages.ts";
import { Stage } from "../../../../web/pages/variables/stage.tsx";
import { Button } from "../../../../web/widgets/button.tsx";
import type { StudyRow } from "../view/study-assigns.ts";
import { accuracyText, errorText, parameterText, rankedTrials, valueText } from "./study-messages.ts";

interface StudyPathProps {
  readonly assigns: VariablesAssigns;
  readonly study: StudyRow;
  /** Whether the trials are shown below, as opposed to the agreed variables. */
  readonly isSearch: boolean;
  readonly onSwitch: () => void;
  readonly onTrial: (number: number) => void;
  readonly onProposal: (id: string) => void;
}

const NOTHING = { voted: "pending", applied: "pending" } as const;

export function StudyPath({ assigns, study, isSearch, onSwitch, onTrial, onProposal }: StudyPathProps) {
  const [best] = rankedTrials(study);
  const proposal = assigns.proposals.find(({ id }) => id === study.proposal);
  const stages = proposal === undefined ? NOTHING : proposalStages(proposal.status);
  const { applied, agents } = proposal === undefined ? { applied: 0, agents: 0 } : appliedCount(proposal);
  return (
    <section className="study-path" aria-label="Rollout of the best trial">
      <ol className="proposal-stages">
        <Stage title="Best trial" progress={proposal === undefined ? "now" : "done"}>
          {best === undefined ? (
            "no finished trial yet"
          ) : (
            <span>
              <button type="button" className="study-link" onClick={() => onTrial(best.number)}>
                Trial {best.number}
              </button>
              {`, validation error ${errorText(best.error)}`}
            </span>
          )}
        </Stage>
        <Stage title="Proposed" progress={proposal === undefined ? "pending" : "done"}>
          {proposal === undefined ? (
            "when the study finishes"
          ) : (
            <span>
              <button type="button" className="study-link" onClick={() => onProposal(proposal.id)}>
                Hyperparameters
              </button>
              {`: ${proposal.changes.map(({ variable, to }) => `${parameterText(variable)} ${valueText(Number(to))}`).join(", ")}`}
            </span>
          )}
        </Stage>
        <Stage title="Voted" progress={stages.voted}>
          {proposal === undefined ? "not reached" : votesSentence(proposal)}
        </Stage>
        <Stage title="Applied" progress={stages.applied}>
          {proposal === undefined || stages.applied === "pending" ? (
            "not reached"
          ) : (
            <>
              <span>{stages.applied === "failed" ? "rolled back" : `by ${applied} of ${agents} agents`}</span>
              <span>{accuracyText(assigns.accuracy, proposal.decidedAtUs ?? 0)}</span>
            </>
          )}
        </Stage>
      </ol>
      <Button onPress={onSwitch}>{isSearch ? "Show variables" : "Show trials"}</Button>
    </section>
  );
}
