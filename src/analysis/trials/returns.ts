/** What pages and the summary say about a return to earlier values. */

import type { Node } from "#beam/kernel/index.ts";
import { readAlertHistory, readObjectives } from "#mabeam/platform/index.ts";

/** It follows the sentence about the decision. */
export const RETURN_NOTE = "This is a return to an earlier setting.";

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
