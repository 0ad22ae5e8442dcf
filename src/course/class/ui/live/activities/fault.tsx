/** Inject a fault: students break nodes while the presenter allows it. */

import type { ReactNode } from "react";
import { Button } from "#dashboard/parts/widgets/button.tsx";
import { FAULT_SECONDS, FAULT_TITLES } from "../../../model/activities/fault.ts";
import { type ActivityContext, defineActivity } from "../activity.ts";
import {
  allowFaults,
  COOLDOWN_SECONDS,
  type FaultsState,
  NO_FAULTS,
  ownOfFaults,
  parseFault,
  receiveFault,
  runFaults,
  sharedOfFaults,
} from "./fault-state.ts";
import "./activities.css";

interface PanelProps {
  readonly state: FaultsState;
  readonly context: ActivityContext<FaultsState>;
}

function FaultPanel({ state, context }: PanelProps): ReactNode {
  const { isOpen, injections } = state;
  const nameOf = (student: number): string =>
    context.students().find(({ number }) => number === student)?.nickname || `Student ${student}`;
  return (
    <div className="activity">
      <p>{`Students can crash, cut off, pause or slow down a node for ${FAULT_SECONDS} s.`}</p>
      <Button
        variant={isOpen ? "plain" : "primary"}
        onPress={() => context.update((now) => allowFaults(now, !isOpen))}
      >
        {isOpen ? "Stop allowing faults" : "Allow faults"}
      </Button>
      <p className="hint">
        {sharedOfFaults(state)?.blockedBy ??
          `One fault every ${COOLDOWN_SECONDS.class} s, and every ${COOLDOWN_SECONDS.student} s for each student.`}
      </p>
      {injections.length === 0 ? null : (
        <ol className="fault-log" aria-label="Students' faults">
          {injections.map(({ student, fault, node, stage, outcome }) => (
            <li key={`${student} ${stage}`}>
              <b>{`${FAULT_TITLES[fault]} ${node}`}</b> by <bdi>{nameOf(student)}</bdi>
              <p className="hint">{outcome}</p>
            </li>
          ))}
        </ol>
      )}
    </div>
  );
}

export const faultActivity = defineActivity({
  id: "fault",
  title: "Faults",
  initial: NO_FAULTS,
  parse: parseFault,
  receive: receiveFault,
  remove: (state, student) => ({
    ...state,
    injections: state.injections.filter((one) => one.student !== student || one.stage !== "queued"),
  }),
  shared: sharedOfFaults,
  own: ownOfFaults,
  start: runFaults,
  Panel: FaultPanel,
});
