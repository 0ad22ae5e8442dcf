/** The invariants of a run with a user's function. */

import type { Checker } from "#beam/world/checkers/checker.ts";
import { watch } from "#beam/world/checkers/watch.ts";
import { type CallLog, readCallLog } from "./model/call-log.ts";
import { type Language, stateText } from "./model/contract.ts";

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

const stateCarriedOver = ({ id, name }: Language): Checker => ({
  id: `${id}_state_carried_over`,
  title: `${id === "elixir" ? "An" : "A"} ${name} call gets the state that the previous call of its process returned`,
  source: `the contract of the ${name} bridge`,
  create: overCallLog(({ recent }, compared) => {
    const last = recent.at(-1);
    const previous = recent.findLast((call) => call !== last && call.pid === last?.pid)?.outcome;
    if (last === undefined || previous?.ok !== true) return undefined;
    compared();
    const [passed, returned] = [stateText(last.state), stateText(previous.state)];
    if (passed === returned) return undefined;
    return `${last.caller} passed the state ${passed} after its previous call had returned ${returned}`;
  }),
});

/** Supervisors hide failures, so without it a function that always fails would look healthy. */
const callsSucceed = ({ id, name }: Language): Checker => ({
  id: `${id}_calls_succeed`,
  title: `At most ${FAILURES_IN_ROW_MAX} ${name} calls in a row fail on a node`,
  source: `liveness of the ${name} bridge`,
  create: overCallLog(({ failuresInRow, lastFailure }, compared) => {
    compared();
    if (lastFailure === null || failuresInRow <= FAILURES_IN_ROW_MAX) return undefined;
    const { line, error } = lastFailure;
    return `${failuresInRow} calls in a row failed, the last ${line === null ? "" : `at line ${line} `}with ${error}`;
  }),
});

export function callCheckers(language: Language): readonly Checker[] {
  return [stateCarriedOver(language), callsSucceed(language)];
}
