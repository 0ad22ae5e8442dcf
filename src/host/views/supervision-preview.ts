/** What the exit of a row's process would do, as tried on a copy of the run: in words, and as a mark on each affected row. */

import type { Exit } from "../../analysis/crash/crash.ts";
import { crashLines, forecastText } from "../../analysis/crash/crash-words.ts";
import { isOrderly } from "../../analysis/crash/exit-cause.ts";
import { forecastExit } from "../../analysis/crash/forecast.ts";
import { formatNumber, formatSeconds } from "../../analysis/figures/numbers.ts";
import type { Run } from "../../analysis/run/run.ts";
import { SECOND_US } from "../../engine/base/index.ts";
import { formatTerm, type Process } from "../../engine/kernel/index.ts";
import { parseExitReason } from "../../engine/world/exit-reason.ts";
import type { ExitPreview, PreviewMark, SupervisionAssigns, SupervisionRow } from "../assigns/supervision.ts";
import type { Driving } from "../live-view.ts";
import { explainReason } from "./exit-reasons.ts";
import { momentOf } from "./moment.ts";
import { rowsByPid, tellingOf } from "./supervision-crash.ts";

interface Question {
  readonly rows: SupervisionAssigns["rows"];
  readonly row: SupervisionRow;
  readonly process: Process;
  /** The user's choice: `killed`, or an exit reason as typed. Anything unparsable counts as `killed`. */
  readonly reason: string;
}

type Answer = Pick<ExitPreview, "summary" | "basis" | "lines" | "marks">;

/** A playing run handles this many times the events of a trial before it repeats the trial for no other reason than time. */
const REPEAT_FACTOR = 30;

/** A paused run shows the trial of its moment. A playing run keeps one, with its time, until something that bears on it changes. */
export function createPreviews(): (run: Run, driving: Driving, question: Question) => ExitPreview | null {
  let last:
    | { key: string; moment: string; atUs: number; dueEvents: number; preview: ExitPreview }
    | undefined;
  return (run, { playing, seekPercent }, question) => {
    if (typeof seekPercent === "number") return null;
    const { world } = run;
    const [key, moment] = [keyOf(run, question), momentOf(run)];
    if (
      last?.key === key &&
      (playing ? world.nowUs >= last.atUs && world.events < last.dueEvents : last.moment === moment)
    )
      return last.preview;
    const parsed = parseExitReason(question.reason);
    const reason = parsed.ok ? parsed.value : "killed";
    const { events, ...answer } = answerOf(run, {
      ...question,
      reason: parsed.ok ? question.reason : "killed",
    });
    const preview = {
      ...answer,
      row: question.row.id,
      problem: parsed.ok ? null : parsed.error,
      reason: formatTerm(reason),
      orderly: isOrderly(reason),
      explanation: explainReason(reason),
    };
    last = { key, moment, atUs: world.nowUs, dueEvents: world.events + REPEAT_FACTOR * events, preview };
    return preview;
  };
}

function keyOf({ world }: Run, { rows, row, process, reason }: Question): string {
  const budgets: unknown[] = [];
  for (let above = rows[row.parent ?? ""]; above !== undefined; above = rows[above.parent ?? ""])
    budgets.push(above.budget?.used);
  // Tasks come and go too fast to follow, so only links to servers count.
  const links = process.linkedPids().filter((pid) => world.nodes[pid.node]?.find(pid)?.loop !== undefined);
  return [row.id, row.pid, reason, world.applied, links.length, ...budgets].join(" ");
}

function answerOf({ world }: Run, { rows, process, reason }: Question): Answer & { readonly events: number } {
  const none = (summary: string): ReturnType<typeof answerOf> => ({
    summary,
    basis: null,
    lines: [summary],
    marks: {},
    events: Number.POSITIVE_INFINITY,
  });
  const node = world.nodes[process.pid.node];
  if (node?.paused) return none(`Nothing on ${node.name} responds to a crash while the node is paused.`);
  let forecast: ReturnType<typeof forecastExit>;
  try {
    forecast = forecastExit(world, process.pid, reason);
  } catch (error) {
    // A mistake in a user's code that only the copy has reached must not halt the run itself.
    return none(
      `The copy of the run stopped with an error: ${error instanceof Error ? error.message : error}`,
    );
  }
  if (forecast === undefined) return none("This run is too large to try a crash on a copy.");
  const { exits, copy } = forecast;
  if (exits.length === 0) return none("It is about to exit.");
  const telling = tellingOf(copy, exits);
  const living = rowsByPid(rows);
  const marks = exits.flatMap((exit, place) => {
    const id = living.get(exit.pid.toString());
    return id === undefined ? [] : [[id, markOf(exit, place === 0)] as const];
  });
  return {
    summary: forecastText(telling),
    basis: `Tried on a copy at ${formatSeconds(world.nowUs / SECOND_US)}, for ${formatNumber(copy.nowUs - world.nowUs, "µs")}.`,
    lines: crashLines(telling),
    marks: Object.fromEntries(marks),
    events: copy.events - world.events + living.size,
  };
}

function markOf({ cause, successor }: Exit, isFirst: boolean): PreviewMark {
  if (cause === "gave_up") return successor === undefined ? "gives_up" : "gives_up_restarts";
  if (successor !== undefined) return "restarts";
  return isFirst ? "ends" : "stops";
}
