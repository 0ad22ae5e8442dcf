/** Tells a return to earlier values from a step to new ones. It reads the variables' histories. */

import type { Node } from "#beam/kernel/index.ts";
import { findProposal, variableOf } from "../../variables/index.ts";
import { readTeam } from "./team.ts";
import { readSource } from "./trials.ts";

/** Whether an accepted proposal of the agents puts live variables back to values that they had before. */
export function isReturn(nodes: readonly Node[], proposalId: string): boolean {
  const team = readTeam(nodes);
  const proposal = findProposal(team, proposalId);
  if (proposal === undefined || proposal.proposer === "person") return false;
  return proposal.changes.every(({ variable, value }) => {
    if (readSource(nodes, variable) !== "live") return false;
    const history = variableOf(team, variable)?.history ?? [];
    const own = history.find((one) => one.proposal === proposalId && !one.rollback);
    if (own === undefined && proposal.state !== "accepted") return false;
    return history.some((one) => one.version < (own?.version ?? Infinity) && one.value === value);
  });
}
