/** What the exit of a row's process would do, as tried on a copy of the run: in words, and as a mark on each affected row. */

import type { Exit } from "#analysis/crash/crash.ts";
import { crashLines, forecastHeadline, forecastText } from "#analysis/crash/crash-words.ts";
import { isOrderly } from "#analysis/crash/exit-cause.ts";
import { type Forecast, forecastExit, isTooLargeToCopy, type Origin } from "#analysis/crash/forecast.ts";
import { formatNumber, formatSeconds } from "#analysis/figures/numbers.ts";
import type { Run } from "#analysis/run/run.ts";
import { SECOND_US } from "#beam/base/index.ts";
import { formatTerm, type Process } from "#beam/kernel/index.ts";
import { parseExitReason } from "#beam/world/exit-reason.ts";
import type {
  ExitPreview,
  PreviewMark,
  SupervisionAssigns,
  SupervisionRow,
} from "#worker/assigns/supervision.ts";
import type { Background } from "#worker/background.ts";
import type { Driving } from "#worker/live-view.ts";
import { momentOf } from "#worker/views/moment.ts";
import { explainReason } from "./exit-reasons.ts";
import { rowsByPid, tellingOf } from "./supervision-crash.ts";

interface Question {
  readonly rows: SupervisionAssigns["rows"];
  readonly row: SupervisionRow;
  readonly process: Process;
  /** The user's choice: `killed`, or an exit reason as typed. Anything unparsable counts as `killed`. */
  readonly reason: string;
}

type Answer = Pick<ExitPreview, "summary" | "headline" | "basis" | "lines" | "marks" | "restarter"> & {
  readonly events: number;
};

/** A playing run handles this many times the events of a trial before it repeats the trial for no other reason than time. */
const REPEAT_FACTOR = 30;

/** A trial with fewer events is repeated whenever a process has started or exited, and each second in which anything has happened. */
const CHEAP_EVENTS = 500;
const JOB = "forecast";

interface Tried {
  readonly key: string;
  readonly moment: string;
  readonly population: string;
  readonly atEvents: number;
  readonly atUs: number;
}

/**
 * A paused run shows the trial of its moment. A playing run keeps one, with its time, until something that bears on it changes.
 * While a trial is under way, the previous one for the same exit stays.
 */
export function createPreviews(
  background: Background,
): (run: Run, driving: Driving, question: Question) => ExitPreview | null {
  let tried: Tried | undefined;
  let last: { readonly exit: string; readonly events: number; readonly preview: ExitPreview } | undefined;
  const isCurrent = (now: Tried, playing: boolean): boolean => {
    if (tried?.key !== now.key || now.atUs < tried.atUs) return false;
    if (!playing) return tried.moment === now.moment;
    if (last === undefined || background.has(JOB)) return true;
    const isOld = now.atEvents > tried.atEvents && now.atUs >= tried.atUs + SECOND_US;
    if (last.events < CHEAP_EVENTS && (isOld || tried.population !== now.population)) return false;
    return now.atEvents < tried.atEvents + REPEAT_FACTOR * last.events;
  };
  function* preview(origin: Origin | string, question: Question, exit: string): Generator<void, void> {
    const parsed = parseExitReason(question.reason);
    const reason = parsed.ok ? parsed.value : "killed";
    const { events, ...answer } =
      typeof origin === "string"
        ? noAnswer(origin)
        : yield* answerOf(origin, { ...question, reason: parsed.ok ? question.reason : "killed" });
    last = {
      exit,
      events,
      preview: {
        ...answer,
        row: question.row.id,
        problem: parsed.ok ? null : parsed.error,
        reason: formatTerm(reason),
        orderly: isOrderly(reason),
        explanation: explainReason(reason),
      },
    };
  }
  return (run, { playing, seekPercent }, question) => {
    if (typeof seekPercent === "number") return null;
    const { nodes, events, nowUs } = run.world;
    const exit = `${question.row.id} ${question.reason}`;
    const population = nodes.map(({ serial, processCount }) => `${serial} ${processCount}`).join();
    const now = {
      key: keyOf(run, question),
      moment: momentOf(run),
      population: `${population} ${question.process.linkCount}`,
      atEvents: events,
      atUs: nowUs,
    };
    if (!isCurrent(now, playing)) {
      tried = now;
      background.start(JOB, preview(originOf(run, question), question, exit));
    }
    return last?.exit === exit ? last.preview : null;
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

/** The moment to copy, or why there is no forecast. */
function originOf({ world }: Run, { process }: Question): Origin | string {
  const node = world.nodes[process.pid.node];
  if (node?.paused) return `Nothing on ${node.name} responds to a crash while the node is paused.`;
  if (isTooLargeToCopy(world)) return "This run is too large to try a crash on a copy.";
  return { world, snapshot: world.snapshot() };
}

function noAnswer(summary: string): Answer {
  return {
    summary,
    headline: [summary, ""],
    basis: null,
    lines: [summary],
    marks: {},
    events: Number.POSITIVE_INFINITY,
  };
}

function* answerOf(origin: Origin, { rows, process, reason }: Question): Generator<void, Answer> {
  const { nowUs, events } = origin.snapshot;
  let forecast: Forecast;
  try {
    forecast = yield* forecastExit(origin, process.pid, reason);
  } catch (error) {
    // A mistake in a user's code that only the copy has reached must not halt the run itself.
    return noAnswer(
      `The copy of the run stopped with an error: ${error instanceof Error ? error.message : error}`,
    );
  }
  const { exits, copy } = forecast;
  if (exits.length === 0) return noAnswer("It is about to exit.");
  const telling = tellingOf(copy, exits);
  const living = rowsByPid(rows);
  const marks = exits.flatMap((exit, place) => {
    const id = living.get(exit.pid.toString());
    return id === undefined ? [] : [[id, markOf(exit, place === 0)] as const];
  });
  return {
    summary: forecastText(telling),
    headline: forecastHeadline(telling),
    basis: `Tried on a copy at ${formatSeconds(nowUs / SECOND_US)}, for ${formatNumber(copy.nowUs - nowUs, "µs")}.`,
    lines: crashLines(telling).map(({ text }) => text),
    marks: Object.fromEntries(marks),
    restarter: living.get(String(exits[0]?.successor?.by)) ?? null,
    events: copy.events - events + living.size,
  };
}

function markOf({ cause, successor }: Exit, isFirst: boolean): PreviewMark {
  if (cause === "gave_up") return successor === undefined ? "gives_up" : "gives_up_restarts";
  if (successor !== undefined) return successor.isRefill ? "replaced" : "restarts";
  return isFirst ? "ends" : "stops";
}
