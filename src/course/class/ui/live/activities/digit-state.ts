/** Draw a digit: the queue of drawings, their way into the run, and their answers. */

import type { DigitAnswer, DigitMessage, DigitOwn } from "../../../model/activities/digit.ts";
import type { ActivityContext } from "../activity.ts";
import { followRun, setFields, whyNoInput } from "./follow-run.ts";

export interface Drawing extends DigitMessage {
  readonly id: number;
  readonly student: number;
  /** The time of its input; null while it is queued. */
  readonly atUs: number | null;
  readonly answer: DigitAnswer | null;
}

export interface DigitsState {
  readonly isOpen: boolean;
  readonly showsWall: boolean;
  readonly waitsFor: string | null;
  readonly received: number;
  /** Oldest first: each student's newest, and those of the wall. */
  readonly drawings: readonly Drawing[];
}

export const NO_DRAWINGS: DigitsState = {
  isOpen: false,
  showsWall: true,
  waitsFor: null,
  received: 0,
  drawings: [],
};

export const WALL_SIZE = 20;
/**
 * Time between two drawings of one student.
 *
 * @limit Live class
 */
const COOLDOWN_MS = 2_000;
/**
 * Drawings that are under way at once, which is fewer than the answers that the run keeps.
 *
 * @limit Live class
 */
const UNDER_WAY_MAX = 20;
/** An input that the view does not know by then went with another run or branch. */
const LOST_AFTER_SECONDS = 20;
const UNANSWERED: DigitAnswer = { digit: null, probability: 0, agreed: 0, answered: 0 };

export function parseDrawing(raw: unknown): DigitMessage | undefined {
  const { pixels } = Object(raw) as Record<string, unknown>;
  return typeof pixels === "string" && /^(?!0+$)[0-9a-g]{64}$/.test(pixels) ? { pixels } : undefined;
}

/** A student has one place in the queue: a new drawing replaces one that is still waiting. */
export function receiveDrawing(state: DigitsState, student: number, { pixels }: DigitMessage): DigitsState {
  if (!state.isOpen) return state;
  const id = state.received + 1;
  const others = state.drawings.filter((one) => one.student !== student || one.atUs !== null || one.answer);
  const all = [...others, { id, student, pixels, atUs: null, answer: null }];
  const newest = new Map(all.map((one) => [one.student, one]));
  const drawings = all.filter((one, at) => newest.get(one.student) === one || at >= all.length - WALL_SIZE);
  return { ...state, received: id, drawings };
}

export function ownDrawing({ drawings }: DigitsState, student: number): DigitOwn {
  const own = drawings.findLast((one) => one.student === student);
  return own === undefined ? null : { pixels: own.pixels, answer: own.answer };
}

type Context = ActivityContext<DigitsState>;

function change(context: Context, id: number, fields: Partial<Drawing>): void {
  context.update((state) => ({
    ...state,
    drawings: state.drawings.map((one) => (one.id === id ? { ...one, ...fields } : one)),
  }));
}

export function runDrawings(context: Context): () => void {
  const givenMs = new Map<number, number>();
  const waitedSeconds = new Map<number, number>();
  return followRun(context, async (view, isSecond) => {
    const waitsFor = view.agents.length === 0 ? "Waiting for a run with agents." : whyNoInput(context, view);
    setFields(context, { waitsFor });
    const open = context.state().drawings.filter(({ answer }) => answer === null);
    const underWay = open.filter(({ atUs }) => atUs !== null);
    for (const { id, atUs } of underWay) {
      const seconds = (waitedSeconds.get(id) ?? 0) + Number(isSecond && waitsFor === null);
      const answer = view.drawings[atUs ?? -1] ?? (seconds > LOST_AFTER_SECONDS ? UNANSWERED : undefined);
      waitedSeconds.set(id, seconds);
      if (answer !== undefined) change(context, id, { answer });
    }
    const due = open.filter(
      ({ atUs, student }) =>
        atUs === null && performance.now() >= (givenMs.get(student) ?? -COOLDOWN_MS) + COOLDOWN_MS,
    );
    const batch = waitsFor === null ? due.slice(0, Math.max(0, UNDER_WAY_MAX - underWay.length)) : [];
    for (const { student } of batch) givenMs.set(student, performance.now());
    await Promise.all(
      batch.map(async (drawing) => change(context, drawing.id, await give(context, drawing))),
    );
  });
}

async function give(context: Context, { student, pixels }: Drawing): Promise<Partial<Drawing>> {
  const { client } = context.session;
  // A reload may have come between the input and the note of it.
  const given = client
    .inputs()
    .slice(-UNDER_WAY_MAX)
    .findLast(
      ({ action }) =>
        action.kind === "classify_digit" && action.student === student && action.pixels === pixels,
    );
  if (given !== undefined && context.state().drawings.every(({ atUs }) => atUs !== given.atUs))
    return { atUs: given.atUs };
  const reply = await client.act({ kind: "classify_digit", target: "network", pixels, student });
  return reply.ok ? { atUs: reply.value.atUs } : { answer: UNANSWERED };
}
