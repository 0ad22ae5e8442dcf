/** One node of the cluster: its Raft role, its agents with their accuracy and vote, and the health of its services. */
import { type CSSProperties, memo, type ReactNode } from "react";
import type { StageNode } from "../../../host/assigns/views.ts";
import type { Point } from "../../../web/pages/stage/plane.ts";
import type { AgentFigure, ClusterNode } from "../view/assigns.ts";
import { METRICS, VOTE_WORDS } from "../view/messages.ts";
import type { ClusterLayout } from "./cluster-layout.ts";

/** Smaller agents are too small to press; the Agents page lists them. */
const TARGET_MIN_PX = 24;
const TEXT_MIN_PX = 17;
const UNIT_MIN_PX = 36;

interface NodeCardProps extends Pick<StageNode, "id" | "status" | "role"> {
  readonly content: ClusterNode;
  readonly at: Point;
  readonly layout: ClusterLayout;
  readonly selection: string | null;
  readonly select: (target: string) => void;
  readonly onAgent: (agent: string) => void;
}

export const NodeCard = memo(function NodeCard(props: NodeCardProps): ReactNode {
  const { id, status, role, content, at, layout, selection, select, onAgent } = props;
  const { card, agentPx, columns, isCompact } = layout;
  const { services } = content;
  const state = status === "up" ? role : status;
  const isDegraded = services !== null && services.healthy < services.total;
  const noReport = content.extraTitle ?? "no health report";
  const health = services === null ? noReport : `${services.healthy}/${services.total} services`;
  const style = {
    ...card,
    left: Math.round(at.x - card.width / 2),
    top: Math.round(at.y - card.height / 2),
    "--agent": `${agentPx}px`,
    "--columns": Math.max(1, Math.min(columns, content.agents.length)),
  };
  return (
    <div className="team-node" data-state={state} data-compact={isCompact} style={style as CSSProperties}>
      <button
        type="button"
        className="team-title"
        data-entity={id}
        aria-pressed={selection === id}
        onClick={() => select(id)}
      >
        <b>{id}</b> {stateText(state, isCompact)}
        {isCompact && isDegraded ? <span className="team-degraded"> {health}</span> : null}
      </button>
      <div className="team-agents">
        {content.agents.map((agent) => (
          <Agent
            key={agent.agent}
            {...agent}
            sizePx={agentPx}
            isSelected={selection === agent.agent}
            onPress={onAgent}
          />
        ))}
      </div>
      {isCompact ? null : <p className={isDegraded ? "team-degraded" : undefined}>{health}</p>}
    </div>
  );
});

function stateText(state: StageNode["role"] | StageNode["status"], isCompact: boolean): string {
  if (state === "unknown" || (state === "follower" && isCompact)) return "";
  return state === "leader" && !isCompact ? "Raft leader" : state;
}

interface AgentProps extends AgentFigure {
  readonly sizePx: number;
  readonly isSelected: boolean;
  readonly onPress: (agent: string) => void;
}

const Agent = memo(function Agent({ sizePx, isSelected, onPress, ...figure }: AgentProps): ReactNode {
  const { agent, status, accuracy, metric, vote } = figure;
  const label = [
    agent,
    status,
    accuracy !== null && `${METRICS[metric].name} ${scoreText(accuracy, metric, true)}`,
    vote && VOTE_WORDS[vote],
  ]
    .filter(Boolean)
    .join(", ");
  const shared = { className: "team-agent", title: label, "data-status": status, "data-vote": vote };
  const picture = (
    <>
      <svg viewBox="0 0 24 24" aria-hidden="true">
        <path d="M12 .5l10.2 5.75v11.5L12 23.5 1.8 17.75V6.25z" />
      </svg>
      <span className="number">{sizePx < TEXT_MIN_PX ? "" : agentText(figure, sizePx >= UNIT_MIN_PX)}</span>
    </>
  );
  if (sizePx < TARGET_MIN_PX)
    return (
      <span {...shared} role="img" aria-label={label}>
        {picture}
      </span>
    );
  return (
    <button
      {...shared}
      type="button"
      aria-label={label}
      data-entity={agent}
      aria-pressed={isSelected}
      onClick={() => onPress(agent)}
    >
      {picture}
    </button>
  );
});

function agentText({ status, accuracy, metric }: AgentFigure, hasUnit: boolean): string {
  if (status === "failed") return "!";
  return accuracy === null ? "–" : scoreText(accuracy, metric, hasUnit);
}

function scoreText(percent: number, metric: AgentFigure["metric"], isFull: boolean): string {
  if (metric === "accuracy") return `${percent}${isFull ? "%" : ""}`;
  return (percent / 100).toFixed(2).replace(/^0|\.00$/, (part) => (isFull ? part : "")) || "0";
}
