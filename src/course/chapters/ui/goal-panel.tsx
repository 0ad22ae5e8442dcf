/** A figure's goal: its conditions with what was measured, its sliders, and the verdict. */

import { type ReactNode, use, useEffect, useRef, useState } from "react";
import { useStore } from "zustand";
import type { Parameters } from "#beam/world/scenario.ts";
import { ChallengeStatus, type Status } from "#dashboard/parts/challenge-status.tsx";
import { loadRenderer } from "#dashboard/parts/figure-export/renderer-loader.ts";
import { Presses, useCue, useHold } from "#dashboard/parts/figures/clicker.ts";
import type { Player } from "#dashboard/parts/figures/player.ts";
import { type FigureSpec, figureSpec } from "#dashboard/parts/figures/spec.ts";
import type { VariableAxis } from "#dashboard/parts/picture/search/scales.ts";
import { type StoryCard, StoryCards } from "#dashboard/parts/story-cards.tsx";
import { TradeOffSlider } from "#dashboard/parts/trade-off-slider.tsx";
import type { Condition, Control, FigureBlock, Goal } from "../model/chapter.ts";
import { figuresOf } from "../model/contents.ts";
import { type Facts, factsOf } from "../model/facts.ts";
import { withCodeText } from "../model/figure-code.ts";
import { withValues } from "../model/goal.ts";
import { judgeCondition, type Verdict, verdictText } from "../model/judge-goal.ts";
import { goalKey } from "../model/progress.ts";
import { COLUMN_PX } from "../model/still.ts";
import { useChapter } from "./chapter-context.ts";
import { courseStore, mark, progressIn } from "./chapter-progress.ts";
import { approvedOptions, figureOptions } from "./figure-options.ts";
import { withMaths } from "./maths-view.tsx";
import { markOutdated } from "./outdated-goal.ts";
import { Listing, Words } from "./prose-view.tsx";
import "./goal-panel.css";

interface GoalProps {
  readonly block: FigureBlock;
  readonly goal: Goal;
}

/** The first press of a clicker plays a goal's start, and this one its solution. */
export const SOLUTION_PRESS = 2;

const SCALE_CHARACTERS = 42;

const ALTERED: Status = {
  title: "This run has no result.",
  detail: "You changed it in the picture. Press Reset, or try another value.",
};

const OUTDATED: Status = {
  title: "This goal needs an update by its author.",
  detail: "Its check looks for words that the figure no longer has, so your run cannot be judged.",
};

function useWasMet({ id }: FigureBlock): boolean {
  const { chapter, isPresented } = useChapter();
  const solved = useStore(courseStore, (course) => progressIn(course, chapter.id).solved);
  return !isPresented && solved.includes(goalKey(id));
}

function axisOf({ values }: Control): VariableAxis {
  return { stops: values, shareOf: (value) => values.indexOf(value) / (values.length - 1), isNumeric: false };
}

/** The slider's scale has every value, or only the two ends where they would overlap. */
function marksOf({ values }: Control): Control["values"] {
  const longest = Math.max(...values.map((value) => String(value).length));
  const hasRoom = (longest + 1) * values.length <= SCALE_CHARACTERS;
  return values.filter((_, i) => hasRoom || i === 0 || i === values.length - 1);
}

function statusOf(
  { hasBegun, verdicts, pending, problem }: Attempt,
  { conditions, controls }: Goal,
  { wasMet, hasChosen, isCoding }: Readonly<Record<"wasMet" | "hasChosen" | "isCoding", boolean>>,
): Status {
  if (problem !== undefined)
    return { title: "The goal could not be checked.", detail: problem, tone: "problem" };
  if (verdicts.some(({ isOutdated }) => isOutdated)) return OUTDATED;
  if (verdicts.filter(({ isMet }) => isMet).length === conditions.length)
    return { title: "Goal met.", tone: "good" };
  // The starting values miss the goal by design, which is no failure of the reader.
  if (!hasBegun || !hasChosen)
    return {
      title: wasMet ? "You have met this goal." : "Can you meet the goal?",
      detail: isCoding
        ? "Change the code, and press Run."
        : controls.length > 1
          ? "Move the sliders to try other values."
          : "Move the slider to try a value.",
    };
  if (pending.length === conditions.length) return { title: "Checking the result…" };
  if (verdicts.length < conditions.length) return { title: "No result yet." };
  return {
    title: "Goal missed.",
    detail: isCoding ? "Try another change." : "Try another value.",
    tone: "problem",
  };
}

function cardOf(
  condition: Condition,
  { verdicts, pending }: Pick<Attempt, "verdicts" | "pending">,
  player: Player,
): StoryCard {
  const { words, atUs } = condition;
  const verdict = verdicts.find((one) => one.condition === condition);
  const time = `${atUs / 1e6}\u00a0s`;
  if (verdict === undefined)
    return {
      tone: "prompt",
      title: withMaths(words),
      detail: pending.includes(condition) ? "Checking…" : `Measured at ${time}`,
    };
  if (verdict.isOutdated) return { tone: "warning", title: withMaths(words), detail: verdictText(verdict) };
  return {
    tone: verdict.isMet ? "good" : "problem",
    title: withMaths(words),
    detail: withMaths(verdictText(verdict)),
    actions:
      verdict.isMet || atUs === player.opening.endUs ? undefined : (
        <button type="button" onClick={() => void player.seek(atUs)}>{`Show ${time}`}</button>
      ),
  };
}

interface PanelProps extends GoalProps {
  readonly player: Player;
  /** The block has the reader's code. */
  readonly isEdited?: boolean;
}

export function GoalPanel({ block, goal, player, isEdited = false }: PanelProps): ReactNode {
  const { chapter, ownText, isPresented } = useChapter();
  const [values, setValues] = useState(goal.start);
  const [refusal, setRefusal] = useState<string>();
  const newest = useRef(values);
  const ownFigure = ownText === undefined ? undefined : figuresOf(chapter).find(({ id }) => id === block.id);
  const attempt = useAttempt(player, goal.conditions, ownFigure);
  const isAltered = useStore(player.store, (state) => state.isAltered);
  const problem = useStore(player.store, (state) => refusal ?? state.problem ?? attempt.problem);
  const { verdicts, pending } = isAltered || problem !== undefined ? { verdicts: [], pending: [] } : attempt;
  const isMet = verdicts.filter((verdict) => verdict.isMet).length === goal.conditions.length;
  const wasMet = useWasMet(block);
  useEffect(() => {
    if (isMet && !isPresented) mark(chapter.id, "solved", goalKey(block.id));
  }, [isMet, isPresented, chapter, block]);
  const choose = async (change: Parameters): Promise<void> => {
    newest.current = { ...newest.current, ...change };
    setValues(newest.current);
    const options = await figureOptions(withValues(block, newest.current), ownText === undefined);
    setRefusal(options.ok ? undefined : `${chapter.file}:${options.error.line}: ${options.error.cause}`);
    if (options.ok) await player.playInstead(figureSpec(options.value));
  };
  const [isOpeningSolution, setIsOpeningSolution] = useState(false);
  useHold(isOpeningSolution || (attempt.hasBegun && pending.length > 0));
  useCue(
    use(Presses) >= SOLUTION_PRESS && goal.controls.length > 0,
    () => {
      setIsOpeningSolution(true);
      void choose(goal.solution).finally(() => setIsOpeningSolution(false));
    },
    () => void choose(goal.start),
  );
  const hasChosen = values !== goal.start || isEdited;
  const isCoding = block.code?.solution !== undefined;
  return (
    <div className="goal">
      <StoryCards
        label="Goal"
        cards={goal.conditions.map((one) => cardOf(one, { verdicts, pending }, player))}
      />
      <div hidden={goal.controls.length === 0}>
        {goal.controls.map((control) => (
          <div key={control.name}>
            <b dir="auto">{withMaths(control.label)}</b>
            <TradeOffSlider
              label={control.label}
              axis={axisOf(control)}
              ends={[withMaths(control.ends[0]), withMaths(control.ends[1])]}
              marks={marksOf(control)}
              value={values[control.name] ?? ""}
              isDisabled={false}
              onChange={(value) => choose({ [control.name]: value })}
            />
          </div>
        ))}
      </div>
      <ChallengeStatus
        {...(isAltered ? ALTERED : statusOf({ ...attempt, problem }, goal, { wasMet, hasChosen, isCoding }))}
      />
    </div>
  );
}

/** Why the goal is a trade-off, once the reader has met it. */
export function GoalExplanation({ block, goal }: GoalProps): ReactNode {
  if (!useWasMet(block) || goal.because.length === 0) return null;
  return (
    <p className="card chapter-result goal-explanation" dir="auto">
      <Words parts={goal.because} />
    </p>
  );
}

/** On paper, a goal is a question about its picture. */
export function PrintedGoal({ block, goal }: GoalProps): ReactNode {
  const { hidesAnswers } = useChapter();
  const { controls, conditions, start, solution, because } = goal;
  const code = block.code?.solution;
  const answers = [
    ...controls.map(({ name }) => solution[name]),
    ...(code === undefined ? [] : ["the code below"]),
  ];
  return (
    <div className="card chapter-card goal-printed">
      <p className="chapter-card-kind">Goal</p>
      <ul>
        {conditions.map(({ line, words }) => (
          <li key={line}>{withMaths(words)}</li>
        ))}
      </ul>
      {controls.map(({ name, label, values }) => (
        <p key={name}>
          {withMaths(`${label}: choose from ${values.join(", ")}. The figure starts at ${start[name]}.`)}
        </p>
      ))}
      {hidesAnswers ? null : (
        <p>
          <b>{`One solution: ${answers.join(" and ")}.`}</b> <Words parts={because} />
        </p>
      )}
      {code !== undefined && !hidesAnswers && <Listing text={code} />}
    </div>
  );
}

// A reader's attempt at a goal. It is judged on a private copy of the figure's run, drawn at the width that `chapter check`
// uses, so that the verdict depends neither on the screen nor on the frames that were shown.

interface Attempt {
  readonly hasBegun: boolean;
  /** Of the conditions whose time the figure has reached. They stay when the reader goes back. */
  readonly verdicts: readonly Verdict[];
  /** The conditions whose time the figure has reached before the private run, which can take seconds longer. */
  readonly pending: readonly Condition[];
  readonly problem: string | undefined;
}

interface Judged {
  readonly spec: FigureSpec;
  readonly verdicts?: readonly Verdict[];
  readonly problem?: string;
}

async function judgeRun(
  spec: FigureSpec,
  conditions: readonly Condition[],
  signal: AbortSignal,
): Promise<readonly Verdict[]> {
  const open = await loadRenderer();
  signal.throwIfAborted();
  const renderer = open(spec, COLUMN_PX);
  // React cannot unmount the renderer's root while it cleans up an effect.
  signal.addEventListener("abort", () => queueMicrotask(renderer.close));
  try {
    const factsByTime = new Map<number, Facts>();
    for (const us of new Set(conditions.map(({ atUs }) => atUs).sort((a, b) => a - b))) {
      const { outcome, picture } = await renderer.frameAt(us);
      const markup = picture.outerHTML;
      const frame = await renderer.facts();
      factsByTime.set(us, factsOf(frame, outcome.text, markup));
    }
    return conditions.map((one) => judgeCondition(one, factsByTime.get(one.atUs) as Facts));
  } finally {
    renderer.close();
  }
}

/** By a teacher's figure, the verdicts of its finished runs, so that its start and its solution are run at most once. */
const VERDICTS_BY_FIGURE = new WeakMap<FigureBlock, Map<string, readonly Verdict[]>>();

/** Nobody has checked a teacher's goal against this version, so its words may be gone. */
async function judgeOwnRun(
  spec: FigureSpec,
  figure: FigureBlock,
  signal: AbortSignal,
): Promise<readonly Verdict[]> {
  const { conditions = [], solution = {} } = figure.goal ?? {};
  const known = VERDICTS_BY_FIGURE.get(figure) ?? new Map<string, readonly Verdict[]>();
  VERDICTS_BY_FIGURE.set(figure, known);
  const judge = async (run: FigureSpec): Promise<readonly Verdict[]> => {
    const key = JSON.stringify(run);
    const verdicts = known.get(key) ?? (await judgeRun(run, conditions, signal));
    if (!signal.aborted) known.set(key, verdicts);
    return verdicts;
  };
  const judgeReference = async (block: FigureBlock): Promise<readonly Verdict[]> => {
    const options = await approvedOptions(block, false);
    // A reference run that fails says nothing about the words, and must not cost the reader a verdict.
    return options.ok ? judge(figureSpec(options.value)).catch(() => []) : [];
  };
  return markOutdated(await judge(spec), {
    atStart: () => judgeReference(figure),
    withSolution: () => judgeReference(withValues(withCodeText(figure, figure.code?.solution), solution)),
  });
}

/** `ownFigure` is the figure as a teacher wrote it, without the reader's changes. A built-in chapter gives none. */
function useAttempt(
  player: Player,
  conditions: readonly Condition[],
  ownFigure: FigureBlock | undefined,
): Attempt {
  const spec = useStore(player.store, ({ opening }) => opening);
  const hasBegun = useStore(player.store, ({ furthestUs }) => furthestUs > spec.startUs);
  const dueUs = useStore(player.store, ({ furthestUs }) =>
    Math.max(...conditions.map(({ atUs }) => (atUs <= furthestUs ? atUs : -1))),
  );
  const [judged, setJudged] = useState<Judged>();
  useEffect(() => {
    if (!hasBegun) return undefined;
    const stop = new AbortController();
    const keep = (result: Judged): void => void (stop.signal.aborted || setJudged(result));
    const judging = ownFigure
      ? judgeOwnRun(spec, ownFigure, stop.signal)
      : judgeRun(spec, conditions, stop.signal);
    judging.then(
      (verdicts) => keep({ spec, verdicts }),
      (error: unknown) => keep({ spec, problem: error instanceof Error ? error.message : String(error) }),
    );
    return () => {
      stop.abort();
      setJudged(undefined);
    };
  }, [spec, conditions, ownFigure, hasBegun]);
  const { verdicts = [], problem }: Partial<Judged> = judged?.spec === spec ? judged : {};
  return {
    hasBegun,
    verdicts: verdicts.filter(({ condition }) => condition.atUs <= dueUs),
    pending: verdicts.length === 0 ? conditions.filter(({ atUs }) => atUs <= dueUs) : [],
    problem: problem ?? verdicts.find(({ mistake }) => mistake !== undefined)?.mistake,
  };
}
