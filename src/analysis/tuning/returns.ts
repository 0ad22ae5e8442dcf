/** Tells a return to earlier values from a step to new ones. It reads the variables' histories, so it holds in every edition. */

import type { Node } from "../../engine/kernel/index.ts";
import { readAlertHistory, readObjectives, readSource, readTeam } from "../../platform/cluster/index.ts";
import { type Proposal, variableOf } from "../../platform/mabeam/variables/index.ts";

/** Whether a proposal has put live variables back to values that they had before. False until it is in force. */
export function isReturn(
  nodes: readonly Node[],
  { id, changes }: Pick<Proposal, "id"> & { readonly changes: readonly { readonly variable: string }[] },
): boolean {
  return changes.every(({ variable }) => {
    if (readSource(nodes, variable) !== "live") return false;
    const history = variableOf(readTeam(nodes), variable)?.history ?? [];
    const own = history.find(({ proposal, rollback }) => proposal === id && !rollback);
    return (
      own !== undefined && history.some(({ version, value }) => version < own.version && value === own.value)
    );
  });
}

/** An alert needs its windows to fill, so the agents can react this long before it fires. */
const ALERT_DELAY_US = 3_000_000;

/** The titles of the objectives that were missed at that time, by their alerts. */
export function missedAt(nodes: readonly Node[], atUs: number): readonly string[] {
  const firing = readAlertHistory(nodes).filter(
    ({ firedAtUs, resolvedAtUs }) => firedAtUs - ALERT_DELAY_US <= atUs && atUs <= (resolvedAtUs ?? Infinity),
  );
  return readObjectives(nodes, []).flatMap(({ id, title }) =>
    firing.some(({ rule }) => rule === id) ? title : [],
  );
}
