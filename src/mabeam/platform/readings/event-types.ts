/** The types of the events that agents and their manager store. */

const TYPES = [
  "agent.started",
  "agent.stopped",
  "agent.suspended",
  "agent.resumed",
  "agent.evaluated",
  "agent.trial_finished",
  "agent.voted",
  "agent.applied",
  "variables.proposal_opened",
  "variables.proposal_decided",
  "variables.version_created",
  "variables.snapshot",
  "roster.snapshot",
  "roster.changed",
  "roster.request_refused",
] as const;

export type AgentEventType = (typeof TYPES)[number];

export function isDescribedAgentEvent(type: string): type is AgentEventType {
  return (TYPES as readonly string[]).includes(type);
}
