/** A figure's goal: its conditions with what was measured, its sliders, and the verdict. */

import { type ReactNode, use, useEffect, useRef, useState } from "react";
import { useStore } from "zustand";
import type { Parameters } from "../../../engine/world/scenario.ts";
import { Presses, useCue } from "../../../web/figures/clicker.ts";
import type { Player } from "../../../web/figures/player.ts";
import { figureSpec } from "../../../web/figures/spec.ts";
import { ChallengeStatus, type Status } from "../../../web/parts/challenge-status.tsx";
import { type StoryCard, StoryCards } from "../../../web/parts/story-cards.tsx";
import { TradeOffSlider } from "../../../web/parts/trade-off-slider.tsx";
import type { VariableAxis } from "../../../web/picture/search/scales.ts";
import type { Condition, Control, FigureBlock, Goal } from "../model/chapter.ts";
import { figuresOf } from "../model/contents.ts";
import { withValues } from "../model/goal.ts";
import { verdictText } from "../model/judge-goal.ts";
import { goalKey } from "../model/progress.ts";
import { useChapter } from "./chapter-context.ts";
import { courseStore, mark, progressIn } from "./chapter-progress.ts";
import { figureOptions } from "./figure-options.ts";
import { withMaths } from "./maths-view.tsx";
import { Listing, Words } from "./prose-view.tsx";
import { type Attempt, useAttempt } from "./use-attempt.ts";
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
  useCue(
    use(Presses) >= SOLUTION_PRESS && goal.controls.length > 0,
    () => void choose(goal.solution),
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
