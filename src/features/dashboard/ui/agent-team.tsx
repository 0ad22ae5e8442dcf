/** The agents, grouped by what they want, each with what it does now and how it last voted. */
import type { ReactNode } from "react";
import { nodeName, pluralize } from "../../../engine/base/index.ts";
import type { AgentReading } from "../../../platform/cluster/index.ts";
import type { AgentsData } from "../view/assigns.ts";
import { METRICS } from "../view/messages.ts";
import "./agent-team.css";

const BALLOTS = { accept: "voted for", reject: "voted against", abstain: "abstained" } as const;

function activityOf({ status, node, vote }: AgentReading, { nodesOnTrial, showsModel }: AgentsData): string {
  if (status !== "running") return status;
  if (nodesOnTrial.includes(node)) return "measuring";
  if (vote?.stage === "evaluating") return "voting";
  return showsModel ? "training" : status;
}

/** A late ballot is in no tally, so it must not read like a counted one. */
function ballotText({ vote }: AgentReading): string {
  if (!vote?.decision) return "";
  return vote.stage === "late" ? "voted late" : BALLOTS[vote.decision];
}

interface AgentTeamProps {
  readonly data: AgentsData;
  readonly onChoose: (agent: string) => void;
}

export function AgentTeam({ data, onChoose }: AgentTeamProps): ReactNode {
  const { agents, interests, metric, detail, showsModel } = data;
  const groups =
    interests.length === 0
      ? [{ id: "", title: showsModel ? "A better model" : "Better settings", members: agents }]
      : interests.map((one) => ({
          ...one,
          members: agents.filter(({ agent }) => one.agents.includes(agent)),
        }));
  return (
    <div className="agent-team">
      {groups.map(({ id, title, members }) => (
        <div key={id}>
          <h4>{`Goal: ${title}`}</h4>
          <ul aria-label={title}>
            {members.map((one) => (
              <li key={one.agent}>
                <button
                  type="button"
                  aria-pressed={one.agent === detail?.agent.agent}
                  data-status={one.status}
                  onClick={() => onChoose(one.agent)}
                >
                  <b>{one.agent}</b>{" "}
                  {showsModel ? (
                    <span title={`Validation ${METRICS[metric].name}`}>
                      {METRICS[metric].text(one.accuracy)}
                    </span>
                  ) : (
                    <span />
                  )}{" "}
                  <span className="agent-activity">{`${activityOf(one, data)} on ${nodeName(one.node)}`}</span>{" "}
                  <span data-ballot={one.vote?.decision}>{ballotText(one)}</span>{" "}
                  <span>{one.restarts > 0 ? pluralize(one.restarts, "restart") : ""}</span>
                </button>
              </li>
            ))}
          </ul>
        </div>
      ))}
    </div>
  );
}
