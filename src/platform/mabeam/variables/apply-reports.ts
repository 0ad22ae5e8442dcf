/** Applies `ack` and `health`: agents' reports on the versions that they use. */

import type { AckCommand, HealthCommand } from "./command.ts";
import { done, type Notice, type Outcome, type Place, refuse, unchanged } from "./outcome.ts";
import type { Proposal } from "./proposal.ts";
import { agentOf, type VariablesState, variableOf, withAgent, withProposal } from "./replicated-state.ts";
import { hasReached, settle } from "./settle.ts";

/** Records the versions that this incarnation uses. The ack counts for every active proposal whose versions it has reached. */
export function applyAck(state: VariablesState, command: AckCommand, place: Place): Outcome {
  const { agent, incarnation, versions } = command;
  const known = agentOf(state, agent);
  if (known?.incarnation !== incarnation) {
    return refuse(state, "not_permitted", `${agent} is not running as incarnation ${incarnation}`);
  }
  for (const [variable, version] of Object.entries(versions)) {
    if (version > (variableOf(state, variable)?.version ?? 0)) {
      return refuse(state, "stale_version", `${variable} has no version ${version} yet`);
    }
  }
  const isNews = Object.entries(versions).some(([name, version]) => (known.applied[name] ?? 0) < version);
  if (!isNews) return unchanged(state);
  const record = { ...known, applied: { ...known.applied, ...versions } };
  const ack = { agent, incarnation, index: place.index };
  const isMeant = (proposal: Proposal): boolean =>
    proposal.state === "active" &&
    hasReached(record, proposal) &&
    !proposal.acks.some((one) => one.agent === agent && one.incarnation === incarnation);
  const changed = state.proposals
    .filter(isMeant)
    .map((proposal) => ({ ...proposal, acks: [...proposal.acks, ack] }));
  let next = withAgent(state, record);
  for (const proposal of changed) next = withProposal(next, proposal);
  const notices: Notice[] = [
    { event: "acked", agent: record },
    ...changed.map((proposal): Notice => ({ event: "acked", proposal })),
  ];
  return settle(done(next, notices), place);
}

/** Records a health report on a guarded version. Reports from non-electors, or after the guard has ended, are refused. */
export function applyHealth(state: VariablesState, command: HealthCommand, place: Place): Outcome {
  const { agent, incarnation, variable, version, report, metric } = command;
  const proposal = state.proposals.findLast(({ changes }) =>
    changes.some((change) => change.variable === variable && change.version === version),
  );
  if (proposal === undefined || proposal.guard === null || proposal.state !== "active") {
    return refuse(state, "late", `nobody watches version ${version} of ${variable}`);
  }
  const { electorate, health, number } = proposal;
  if (!electorate.some((elector) => elector.agent === agent && elector.incarnation === incarnation)) {
    const message = `${agent} as incarnation ${incarnation} has no say in proposal ${number}`;
    return refuse(state, "not_elector", message);
  }
  if (report > proposal.guard.reports || health.some((one) => one.agent === agent && one.report === report))
    return unchanged(state);
  const heard = { agent, incarnation, report, metric, index: place.index };
  const next = { ...proposal, health: [...health, heard] };
  return settle(done(withProposal(state, next), [{ event: "reported", proposal: next }]), place);
}
