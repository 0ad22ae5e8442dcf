/** What the views of the three debts share: the running stage, and when it was last changed. */

import type { Run } from "../../../analysis/run/run.ts";
import { readStage } from "../../../platform/cluster/index.ts";
import type { DebtAssigns } from "./assigns.ts";

const CHANGES = ["apply_stage", "switch_flag", "switch_registry", "roll_back_registry"];

/** `read` gets the time of the last change, because results from before it say nothing about the system now. */
export function renderDebt<Data>(
  read: (run: Run, changedUs: number) => Data,
): (run: Run) => DebtAssigns<Data> {
  return (run) => {
    const running = readStage(run.world.nodes);
    const change = run.notes.findLast(({ record }) => CHANGES.includes(record.action.kind));
    return { data: running === undefined ? null : { ...read(run, change?.record.atUs ?? 0), running } };
  };
}
