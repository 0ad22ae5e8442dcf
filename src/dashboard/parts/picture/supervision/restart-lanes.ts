/** A restart as one lifeline per process, with numbered marks and the reason for each, and as one sentence. */

import { formatExactSeconds } from "#analysis/figures/numbers.ts";
import { listed, pluralize } from "#beam/base/index.ts";
import type { Restart, RestartStep } from "#worker/assigns/supervision.ts";
import { formatDuration } from "../../widgets/format.ts";
import type { TopicOutcome } from "../topic.tsx";

/** A parent is listed before its children. */
export interface TreeProcess {
  readonly id: string;
  readonly parent: string | null;
  readonly label: string;
  readonly kind: "node" | "supervisor" | "worker";
  readonly strategy: string | null;
  readonly restart: string | null;
  /** It has a process, or is about to get one. */
  readonly isRunning: boolean;
}

export interface Lane extends TreeProcess {
  /** Steps are numbered from 1. A process that follows its supervisor has that one's number. */
  readonly end: { readonly step: number; readonly word: string; readonly isOwn: boolean } | null;
  readonly startStep: number | null;
  readonly caption: string;
  /** The same for less room, longest first. */
  readonly shorterCaptions?: readonly string[];
}

const RULES: Readonly<Record<string, string>> = {
  one_for_all: "restarts all its children",
  rest_for_one: "restarts the crashed child and those started after it",
};

/** A supervisor's rule, longest first. It loses its period, then its count of restarts, and then some words. */
export function ruleCaptions(
  strategy: string | null,
  budget?: RestartStep["budget"],
): readonly [string, ...string[]] {
  const rule = `${strategy} ${RULES[strategy ?? ""] ?? "restarts only the crashed child"}`;
  const bare =
    strategy === "rest_for_one"
      ? ([rule, `${strategy} restarts it and later ones`] as const)
      : ([rule] as const);
  if (!budget) return bare;
  const count = `restart ${budget.used} of ${budget.max}`;
  return [`${rule} (${count} allowed in ${budget.periodS} s)`, `${rule} (${count})`, ...bare];
}

const isEnd = ({ kind }: RestartStep): boolean => kind !== "restarted" && kind !== "start_failed";

export function lanesOf(processes: readonly TreeProcess[], restart: Restart | null): readonly Lane[] {
  const steps = restart?.steps ?? [];
  const byRow = Map.groupBy(steps, ({ row }) => row);
  // A process that is restarted several times shows its first end and its last start.
  const marks = steps.filter((step) => {
    const own = byRow.get(step.row) ?? [];
    return step === own.find(isEnd) || (step.kind === "restarted" && step === own.at(-1));
  });
  const lanes = new Map<string | null, Lane>();
  for (const process of processes) {
    const parent = lanes.get(process.parent);
    const own = byRow.get(process.id) ?? [];
    const ended = own.find(isEnd);
    const inherited = parent?.end && { step: parent.end.step, word: "stopped", isOwn: false };
    const end = ended
      ? { step: marks.indexOf(ended) + 1, word: wordOf(ended), isOwn: ended.kind !== "stopped" }
      : (inherited ?? null);
    const started = marks.findIndex(({ row, kind }) => row === process.id && kind === "restarted") + 1;
    const startStep = started || (process.isRunning ? (parent?.startStep ?? null) : null);
    const lane = { ...process, end, startStep };
    const children = processes.filter(({ parent }) => parent === process.id);
    const budget = children.flatMap(({ id }) => byRow.get(id)?.findLast(isRestart)?.budget ?? []).at(0);
    const [caption, ...shorterCaptions] =
      end === null && budget
        ? ruleCaptions(process.strategy, budget)
        : [restart ? captionOf(lane, parent, own) : ""];
    lanes.set(process.id, { ...lane, caption, shorterCaptions });
  }
  return [...lanes.values()];
}

function isRestart({ kind }: RestartStep): boolean {
  return kind === "restarted";
}

function wordOf({ kind, reason }: RestartStep): string {
  if (kind === "gave_up") return "gave up";
  if (kind === "stopped") return "stopped";
  return /^(normal|shutdown|dependency_down|\{shutdown,.*)$/.test(reason ?? "") ? "exited" : "crashed";
}

function captionOf(
  { end, startStep, restart, isRunning }: Omit<Lane, "caption">,
  parent: Lane | undefined,
  own: readonly RestartStep[],
): string {
  if (end === null) return isRunning ? "" : "not running";
  const cause = causeOf(own, parent);
  if (startStep !== null) return cause;
  if (isRunning) return `${cause}; starting again`;
  const outcome = restart === "temporary" ? "temporary, so its supervisor leaves it down" : "not restarted";
  return `${cause}; ${outcome}`;
}

function causeOf(own: readonly RestartStep[], parent: Lane | undefined): string {
  const { kind = "stopped", reason, budget, cause } = own.find(isEnd) ?? {};
  if (budget)
    return `${pluralize(budget.used, "restart")} in ${budget.periodS} s ${budget.used === 1 ? "exceeds" : "exceed"} its limit of ${budget.max}`;
  if (cause !== undefined) return cause;
  if (kind === "stopped")
    return parent?.end ? `goes down with ${parent.label}` : `stopped by its supervisor, ${parent?.label}`;
  const failed = own.some((step) => step.kind === "start_failed") ? ", and it failed to start again" : "";
  if (reason === "dependency_down") return `a process that it depends on went down${failed}`;
  if (reason?.includes("simulated_crash")) return `crashed by itself${failed}`;
  return `${reason === "killed" ? "killed from outside" : `exit reason: ${reason}`}${failed}`;
}

/** The longest list of names in a sentence. The picture has them all. */
const NAMES_MAX = 3;

function namesOf(lanes: readonly Lane[]): string {
  if (lanes.length > NAMES_MAX) return `${lanes.length} other processes`;
  return listed(lanes.map(({ label }) => label));
}

export function restartOutcome(lanes: readonly Lane[], restart: Restart): TopicOutcome {
  const laneOf = (id: string | null | undefined): Lane | undefined => lanes.find((lane) => lane.id === id);
  const first = laneOf(restart.steps[0]?.row);
  const crash = `${first?.label} ${first?.end?.word} at ${formatExactSeconds(restart.atUs)}`;
  const chief = laneOf(first?.parent)?.label;
  const others = lanes.filter((lane) => lane.end !== null && lane !== first);
  const lost = others.filter(({ startStep, isRunning }) => startStep === null && !isRunning);
  const loss = lost.length === 0 ? "" : ` Not restarted: ${namesOf(lost)}.`;
  const gaveUp = laneOf(restart.steps.findLast(({ kind }) => kind === "gave_up")?.row);
  if (gaveUp !== undefined) {
    const limit = `${crash}. ${gaveUp.label} exceeded its restart limit and gave up`;
    if (!gaveUp.isRunning) return { tone: "bad", text: `${limit}, so all its processes are down.` };
    const above = laneOf(gaveUp.parent)?.label;
    return { tone: "warning", text: `${limit}, so ${above} restarted that whole branch.${loss}` };
  }
  if (first?.startStep === null)
    return first.isRunning
      ? { tone: "pending", text: `${crash}, and ${chief} is starting it again.` }
      : { tone: "warning", text: `${crash}, and ${chief} has not restarted it.${loss}` };
  const back = others.filter(({ startStep }) => startStep !== null);
  const whom = back.length === 0 ? "only it" : `it together with ${namesOf(back)}`;
  return {
    tone: lost.length === 0 ? "good" : "warning",
    text: `${crash}, and ${chief} restarted ${whom} within ${formatDuration(restart.tookUs)}.${loss}`,
  };
}
