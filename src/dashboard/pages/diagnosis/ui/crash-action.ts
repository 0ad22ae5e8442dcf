/** The primary button of a diagnosis: it kills each unsupervised process in turn, or else a supervised one. */

import type { Moment, UnsupervisedProcess } from "#elixir/diagnosis/report.ts";
import type { Action, InputRecord } from "#worker/protocol.ts";
import { ELIXIR_APPLICATION, TESTS_SCENARIO } from "#worker/user-code.ts";
import type { TopicAction, TopicInput } from "../../../parts/picture/contract.ts";
import type { Crash, Report } from "./report.ts";

export const CRASH_LABEL = "Crash an unsupervised process";

type Input = TopicInput<"diagnosis">;

/** Opens the run of a moment at that time, with these inputs to come. */
export type OpenMoment = (moment: Moment, inputs: readonly InputRecord[]) => void;

export const scenarioOf = ({ run }: Moment): string => (run === "test" ? TESTS_SCENARIO : ELIXIR_APPLICATION);

const kill = (target: string): Action => ({ kind: "kill_process", target, reason: "kill" });

/** Whether the live run is the one in which the diagnosis saw this process, with no input before it was started. */
export function isInLiveRun({ moment }: UnsupervisedProcess, { run, assigns }: Input): boolean {
  return (
    run.scenario === scenarioOf(moment) &&
    run.seed === moment.seed &&
    Object.entries(moment.parameters).every(([name, value]) => run.parameters[name] === value) &&
    (assigns.firstInputUs ?? Number.POSITIVE_INFINITY) >= moment.atUs
  );
}

/** Without `open`, as in a figure, it cannot leave the live run's scenario. */
export function crashAction(
  report: Report,
  last: Crash | undefined,
  input: Input,
  open?: OpenMoment,
): TopicAction {
  const { assigns, act, plan, rerun, run } = input;
  const candidates = report.unsupervised.flatMap(({ observed }, index) =>
    observed && (open || scenarioOf(observed.moment) === run.scenario) ? { ...observed, index } : [],
  );
  const victim = candidates.find(({ index }) => index > (last?.unsupervised ?? -1)) ?? candidates[0];
  if (victim === undefined) {
    const { worker } = assigns;
    if (report.tree.length === 0) return { label: "No process to crash", onPress: undefined };
    return {
      label: "Crash a supervised process",
      onPress: worker === null ? undefined : () => act(kill(worker)),
    };
  }
  const { pid, moment } = victim;
  const isHere = isInLiveRun(victim, input);
  const inputs = [{ atUs: moment.atUs + 1, action: kill(pid) }];
  const onPress = (): void => {
    if (isHere && run.nowUs >= moment.atUs && assigns.outside.includes(pid)) act(kill(pid));
    // A figure would keep its later kills, whose outcome would replace this one's.
    else if (isHere && (open !== undefined || assigns.firstInputUs === null)) plan(inputs);
    else if (open === undefined) rerun(moment.parameters, { inputs });
    else open(moment, inputs);
  };
  return { label: CRASH_LABEL, onPress, leavesClock: !isHere };
}
