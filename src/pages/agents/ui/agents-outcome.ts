/** The sentence above an agent's predictions: how well it predicts. */

import type { TableBaselines } from "../../../platform/mabeam/scoring/index.ts";
import { baselinesText } from "../../../web/picture/score.ts";
import type { TopicOutcome } from "../../../web/picture/topic.tsx";
import { METRICS } from "../../shared/view/messages.ts";
import type { AgentsData } from "../view/assigns.ts";

export function agentsOutcome({ detail, metric }: AgentsData, baselines?: TableBaselines): TopicOutcome {
  if (detail === null) return { tone: "pending", text: "No agent has started yet." };
  const { agent, status, accuracy } = detail.agent;
  if (detail.predictions === null || accuracy === null)
    return status === "failed" || status === "stopped"
      ? { tone: "warning", text: `${agent} has ${status}, so it predicts nothing.` }
      : { tone: "pending", text: `${agent} has not validated its model yet.` };
  const { target } = detail.predictions;
  const score = METRICS[metric].text(accuracy);
  const beside = baselines === undefined ? "" : ` (${baselinesText(baselines)})`;
  if (metric === "r2")
    return {
      tone: "neutral",
      text: `${agent} predicts ${target} with an R² of ${score}${beside}; 1 would be perfect.`,
    };
  const what = target === null ? "digits" : "rows";
  return {
    tone: "neutral",
    text: `${agent} gets ${score} of the validation ${what} right${beside}.`,
  };
}
