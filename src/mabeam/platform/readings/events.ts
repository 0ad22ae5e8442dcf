/** The agents' stored events as sentences. */

import type { StoreEvent } from "#foundation/event-store/index.ts";
import type { Evaluation } from "../../agents/agent-state.ts";
import type { Version } from "../model/variable-events.ts";
import { type AgentEventType, isDescribedAgentEvent } from "./event-types.ts";
import { proposerName } from "./proposals.ts";

type Data = Readonly<Record<string, unknown>>;

const DECISIONS: Data = { accept: "votes for", reject: "votes against", abstain: "abstains on" };

function fixed(value: unknown, digits: number): string {
  return Number(value).toFixed(digits);
}

/** Writes what a change sets. */
type Settings = (changes: readonly Pick<Version, "variable" | "value">[]) => string;

const AS_IN_PLANS: Settings = (changes) =>
  changes.map(({ variable, value }) => `${variable} = ${value}`).join(" and ");

/** "hit rate 0.812 → 0.874": what an agent measured for its vote. A feature's metric has the sign that the feature gave it. */
export function describeMeasurement({ metric, currentLoss, proposedLoss }: Evaluation): string {
  if (metric === undefined) return `validation loss ${fixed(currentLoss, 2)} → ${fixed(proposedLoss, 2)}`;
  const text = (loss: number): number => Number((metric.isMaximized ? -loss : loss).toPrecision(4));
  return `${metric.name} ${text(currentLoss)} → ${text(proposedLoss)}`;
}

const SENTENCES: Readonly<
  Record<AgentEventType, (source: string, data: Data, change: () => string) => string>
> = {
  "agent.started": (agent, { node, from, tasks }) =>
    from === null
      ? `${agent} started on ${node}`
      : `${agent} restarted on ${node} at task ${tasks} (from ${from})`,
  "agent.stopped": (agent, { node }) => `${agent} stopped on ${node} and saved its state`,
  "agent.suspended": (agent) => `${agent} is suspended`,
  "agent.resumed": (agent) => `${agent} resumed`,
  "agent.evaluated": (agent, { accuracy, controlAccuracy, metric }) =>
    metric === "r2"
      ? `${agent} has a validation R² of ${fixed(Number(accuracy), 3)} (control ${fixed(Number(controlAccuracy), 3)})`
      : `${agent} has ${fixed(100 * Number(accuracy), 1)}% validation accuracy (control ${fixed(100 * Number(controlAccuracy), 1)}%)`,
  "agent.trial_finished": (agent, { verdict }, change) =>
    `${agent} tried ${change()}: ${String(verdict).replace("_", " ")}`,
  "agent.voted": (agent, data, change) => {
    const { decision, reason, currentLoss, proposedLoss } = data;
    const isWithinNoise = decision === "reject" && Number(proposedLoss) < Number(currentLoss);
    const why =
      currentLoss === undefined
        ? reason
        : `${describeMeasurement(data as Evaluation)}${isWithinNoise ? ", no measurable gain" : ""}`;
    return `${agent} ${DECISIONS[String(decision)]} ${change()} (${why})`;
  },
  "agent.applied": (agent, { version }, change) => `${agent} applied ${change()} (version ${version})`,
  "variables.proposal_opened": (_, data, change) => {
    const by = proposerName(String(data["proposer"]));
    return `${by === "user" ? "You" : by} proposed ${change()}`;
  },
  "variables.proposal_decided": (_, data, change) =>
    `${change()} ${data["state"]}: ${data["rule"] ?? `${data["for"]} for, ${data["against"]} against`}`,
  "variables.version_created": (_, { version }, change) => `${change()} committed as version ${version}`,
  "variables.snapshot": () => "Snapshot of the variables' history stored",
  "roster.snapshot": () => "Snapshot of the stopped agents stored",
  "roster.changed": (_, { verb, agent, home }) => `Request committed: ${verb} ${agent} on ${home}`,
  "roster.request_refused": (_, { reason }) => `Request refused: ${reason}`,
};

/** Undefined for an event that is not from an agent or the agent manager. */
export function describeAgentEvent(
  { type, source, data }: StoreEvent,
  settings: Settings = AS_IN_PLANS,
): string | undefined {
  const change = (): string => settings(((data as Data)["changes"] ?? [data]) as readonly Version[]);
  return isDescribedAgentEvent(type) ? SENTENCES[type](source, data as Data, change) : undefined;
}
