/** The invariants of the Python bridge. */

import type { Checker } from "../../engine/world/checkers/checker.ts";
import { watch } from "../../engine/world/checkers/watch.ts";
import { type CallLog, readCallLog } from "./model/call-log.ts";

const FAILURES_IN_ROW_MAX = 5;

function overCallLog(look: (log: CallLog, compared: () => void) => string | undefined): Checker["create"] {
  return () =>
    watch({
      memory: [],
      look(node, compared) {
        const log = readCallLog(node);
        return log === undefined || log.calls === 0 ? undefined : look(log, compared);
      },
    });
}

const stateCarriedOver: Checker = {
  id: "python_state_carried_over",
  title: "A Python call gets the state that the previous call of its process returned",
  source: "the contract of the Python bridge",
  create: overCallLog(({ recent }, compared) => {
    const last = recent.at(-1);
    const previous = recent.findLast((call) => call !== last && call.pid === last?.pid)?.outcome;
    if (last === undefined || previous?.ok !== true) return undefined;
    compared();
    if (previous.state === last.state) return undefined;
    return `${last.caller} passed the state ${last.state} after its previous call had returned ${previous.state}`;
  }),
};

/** Supervisors hide failures, so without it a function that always fails would look healthy. */
const callsSucceed: Checker = {
  id: "python_calls_succeed",
  title: `At most ${FAILURES_IN_ROW_MAX} Python calls in a row fail on a node`,
  source: "liveness of the Python bridge",
  create: overCallLog(({ failuresInRow, lastFailure }, compared) => {
    compared();
    if (lastFailure === null || failuresInRow <= FAILURES_IN_ROW_MAX) return undefined;
    const { line, error } = lastFailure;
    return `${failuresInRow} calls in a row failed, the last ${line === null ? "" : `at line ${line} `}with ${error}`;
  }),
};

export const PYTHON_CHECKERS: readonly Checker[] = [stateCarriedOver, callsSucceed];
