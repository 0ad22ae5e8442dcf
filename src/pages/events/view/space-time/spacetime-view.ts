/**
 * The space-time diagram: the newest events on lines of nodes or processes, the messages between them, and an event's causal
 * past and future.
 *
 * A frame's cost depends on the new events, not on the retained ones, except for folds and layers, which are passes over
 * small integers.
 */

import { NO_EVENT } from "../../../../analysis/causality/causal-log.ts";
import { foldLocal, layersOf } from "../../../../analysis/causality/folding.ts";
import type { Run } from "../../../../analysis/run/run.ts";
import { isEventId } from "../../../../engine/base/index.ts";
import { parsePid } from "../../../../engine/world/input.ts";
import type { SpacetimeAssigns, SpacetimeMode } from "../../../../host/assigns/spacetime.ts";
import { type LiveView, numberParam, textParam, type ViewParams } from "../../../../host/live-view.ts";
import { eventAt, focusAt, type Kept, ordinalOf, pairOf, rowsOf } from "./spacetime-focus.ts";
import { SpacetimeHistory } from "./spacetime-history.ts";
import { type LineWish, planLines } from "./spacetime-lines.ts";
import { SpacetimeWindow } from "./spacetime-window.ts";

const LIMIT = { min: 100, max: 10_000 } as const;
const ROOM = { min: 2, initial: 16, max: 40 } as const;
const TABLE_ROWS = { initial: 60, max: 200 } as const;
/** The processes that get lines are chosen again after this many events. */
const REPLAN_EVENTS = 1_024;

type Picture = Pick<SpacetimeAssigns, "mode" | "lines" | "from" | "to" | "chunks" | "folded" | "layers">;
type Answers = SpacetimeAssigns["answers"];

interface Memory {
  window: SpacetimeWindow;
  history: SpacetimeHistory | undefined;
  /** The end of the window when the lines were chosen, and the `wishKey` at that time. */
  plannedAt: number;
  wish: string;
  readonly picture: Remembered<Picture>;
  readonly answers: Remembered<Answers>;
  assigns: SpacetimeAssigns | undefined;
}

/** A cached value and its key. */
interface Remembered<T> {
  history: SpacetimeHistory | undefined;
  key: string;
  value: T | undefined;
}

export function createSpacetimeView(): LiveView<"spacetime"> {
  const memory: Memory = {
    window: new SpacetimeWindow(LIMIT.max, 0),
    history: undefined,
    plannedAt: 0,
    wish: "",
    picture: { history: undefined, key: "", value: undefined },
    answers: { history: undefined, key: "", value: undefined },
    assigns: undefined,
  };
  return {
    name: "spacetime",
    isSmooth: true,
    render(run, _driving, params) {
      if (mayRefresh(memory, run, params)) refresh(memory, run, params);
      return assignsOf(memory, run, params);
    },
  };
}

/** A frozen diagram is not refreshed while its events still belong to the run. */
function mayRefresh({ window, history, wish }: Memory, { world }: Run, params: ViewParams): boolean {
  if (history === undefined || wish !== wishKey(params) || !window.isContinued(world)) return true;
  return params["hold"] !== true;
}

function refresh(memory: Memory, run: Run, params: ViewParams): void {
  const { world } = run;
  const limit = limitIn(params);
  if (limit !== memory.window.limit) {
    memory.window = new SpacetimeWindow(limit, memory.window.to);
    memory.history = undefined;
  }
  const { window } = memory;
  const isHeld = params["hold"] === true && memory.history !== undefined && window.isContinued(world);
  const refreshed = isHeld ? "same" : window.refresh(world);
  const wish = wishKey(params);
  const before = refreshed === "anew" ? undefined : memory.history;
  const isPlanned = before !== undefined && wish === memory.wish;
  if (isPlanned && window.to - memory.plannedAt < REPLAN_EVENTS) {
    before.extend(window);
    return;
  }
  memory.wish = wish;
  memory.plannedAt = window.to;
  const plan = planLines(run, window, wishIn(params, world.nodes.length), memory.history?.plan);
  if (before !== undefined && plan === before.plan) before.extend(window);
  else memory.history = new SpacetimeHistory(world, window, plan);
}

function assignsOf(memory: Memory, run: Run, params: ViewParams): SpacetimeAssigns {
  const { window, history, assigns: last } = memory;
  if (history === undefined) throw new Error("a picture is refreshed before it is shown");
  const kept: Kept = { world: run.world, window, history };
  const picture = pictureOf(memory.picture, kept, params);
  const answers = answersOf(memory.answers, kept, params);
  const held = params["hold"] === true;
  const { nowUs } = run.world;
  const newer = held ? window.unread(run.world) : 0;
  const isSame =
    last?.folded === picture.folded &&
    last.answers === answers &&
    last.nowUs === nowUs &&
    last.held === held &&
    last.newer === newer;
  if (isSame) return last;
  memory.assigns = { nowUs, ...picture, answers, held, newer };
  return memory.assigns;
}

function pictureOf(known: Remembered<Picture>, kept: Kept, params: ViewParams): Picture {
  const { window, history } = kept;
  const { log, plan } = history;
  const fold = params["fold"] !== false;
  const select = ordinalOf(kept, textParam(params, "select"));
  const other = ordinalOf(kept, textParam(params, "other"));
  return remember(known, history, `${log.to} ${fold} ${select} ${other}`, () => {
    const folded = fold
      ? foldLocal(log, (at) => history.stands(at) || at === select || at === other)
      : new Uint8Array(log.to - log.from);
    return {
      mode: plan.mode,
      lines: plan.lines,
      from: log.from,
      to: log.to,
      chunks: history.chunks(window),
      folded,
      layers: layersOf(log, folded),
    };
  });
}

function answersOf(known: Remembered<Answers>, kept: Kept, params: ViewParams): Answers {
  const { history } = kept;
  const select = textParam(params, "select");
  const other = textParam(params, "other");
  const point = textParam(params, "point");
  const first = Math.max(0, Math.floor(numberParam(params, "tableFrom", 0)));
  const wanted = Math.floor(numberParam(params, "tableCount", TABLE_ROWS.initial));
  const count = params["table"] === true ? Math.min(TABLE_ROWS.max, Math.max(0, wanted)) : null;
  const key = JSON.stringify([history.log.to, select, other, point, first, count]);
  return remember(known, history, key, () => {
    const at = ordinalOf(kept, select);
    const otherAt = ordinalOf(kept, other);
    const pointAt = ordinalOf(kept, point);
    return {
      focus: at === NO_EVENT ? null : focusAt(kept, at),
      other: at === NO_EVENT || otherAt === NO_EVENT ? null : pairOf(kept, at, otherAt),
      point: pointAt === NO_EVENT ? null : eventAt(kept, pointAt),
      missing: isEventId(select) && at === NO_EVENT ? select : null,
      table: count === null ? null : { from: first, rows: rowsOf(kept, { first, count }, at) },
    };
  });
}

function remember<T>(known: Remembered<T>, history: SpacetimeHistory, key: string, make: () => T): T {
  if (known.value !== undefined && known.history === history && known.key === key) return known.value;
  const value = make();
  Object.assign(known, { history, key, value });
  return value;
}

function limitIn(params: ViewParams): number {
  return Math.min(LIMIT.max, Math.max(LIMIT.min, Math.floor(numberParam(params, "limit", LIMIT.max))));
}

/** A key of the parameters that change the lines or the number of events. */
function wishKey(params: ViewParams): string {
  return JSON.stringify([params["mode"], params["room"], params["limit"], params["with"]]);
}

function wishIn(params: ViewParams, nodeCount: number): LineWish {
  const natural: SpacetimeMode = nodeCount > 1 ? "nodes" : "processes";
  const { mode } = params;
  const room = Math.floor(numberParam(params, "room", ROOM.initial));
  return {
    mode: mode === "nodes" || mode === "processes" ? mode : natural,
    room: Math.min(ROOM.max, Math.max(ROOM.min, room)),
    favourite: parsePid(textParam(params, "with")),
  };
}
