/** A child's specification and a supervisor's restart intensity, in sentences. The terms are those of OTP. */

import { pluralize, SECOND_US } from "../../../engine/base/index.ts";
import type { RestartBudget, StoryStep, SupervisionRow } from "../../../host/assigns/views.ts";
import { formatTime } from "../../../web/widgets/format.ts";

const MEANINGS: Readonly<Record<string, string>> = {
  one_for_one: "only the child that exited is restarted",
  one_for_all: "all children are restarted with the one that exited",
  rest_for_one: "the child that exited and those started after it are restarted",
  simple_one_for_one: "children of one specification are added at run time, and restarted one by one",
  permanent: "it is always restarted",
  transient: "it is restarted only after an abnormal exit",
  temporary: "its supervisor never restarts it",
  brutal_kill: "its supervisor stops it with exit(pid, kill)",
  infinity: "its supervisor waits until it has exited",
  any_significant: "it shuts down when any significant child exits and is not restarted",
  all_significant: "it shuts down when the last significant child exits and is not restarted",
};

export function describeChildSpec(
  row: SupervisionRow,
  parent: SupervisionRow | undefined,
): readonly string[] {
  const explain = (field: string, value: string | null | undefined, otherwise = ""): readonly string[] =>
    value == null ? [] : [`${field} ${value}: ${MEANINGS[value] ?? otherwise}.`];
  return [
    ...(parent?.kind === "supervisor" ? [] : ["It has no supervisor."]),
    ...explain("Restart", row.restart),
    ...explain(
      "Shutdown",
      row.shutdown,
      "its supervisor sends exit(pid, shutdown), and kills it after that time",
    ),
    ...(row.significant ? ["It is significant: its exit can shut down its supervisor."] : []),
    ...explain(`Its supervisor ${parent?.label} is`, parent?.strategy),
    ...explain("Its own strategy is", row.strategy),
    ...explain("auto_shutdown", row.autoShutdown),
  ];
}

export function describeBudget({ used, max, periodS }: RestartBudget, name: string): string {
  const next =
    used < max
      ? `${name} would give up at restart ${max + 1}.`
      : `At the next restart ${name} gives up: it stops its children and exits with reason shutdown.`;
  return `${used} of ${pluralize(max, "restart")} used within ${periodS} s. ${next}`;
}

/** OTP compares whole seconds, so a restart counts until the end of the second in which its period ends. */
export function listCountedRestarts({ restartsUs, periodS }: RestartBudget): readonly StoryStep[] {
  return restartsUs.map((atUs, place) => ({
    atUs,
    text: `Restart ${place + 1} counts until ${formatTime((Math.floor(atUs / SECOND_US) + periodS + 1) * SECOND_US)}.`,
    event: null,
  }));
}
