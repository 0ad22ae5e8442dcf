/** Puts a chapter's prediction to the live class. When the presenter reveals the answer there, the chapter runs it. */

import { type ReactNode, useEffect, useEffectEvent, useState } from "react";
import { useStore } from "zustand";
import { Button } from "#dashboard/parts/widgets/button.tsx";
import {
  asked,
  PREDICTION_RULES,
  type PredictionState,
  revealed,
} from "../../class/ui/live/activities/prediction-rules.ts";
import { currentClass } from "../../class/ui/live/current-class.ts";
import { draftOfPrediction, questionOf } from "../../class/ui/teach/draft.ts";
import type { Question } from "../../questions/model/question.ts";

interface AskClassProps {
  readonly question: Question;
  readonly explanation: string;
  readonly onReveal: () => void;
}

interface ClassPoll {
  readonly canAsk: boolean;
  /** The phones show the question, and its answer is not revealed yet. */
  readonly isOpen: boolean;
  /** Why it could not be asked, or else empty. */
  readonly problem: string;
  ask(): void;
  reveal(): void;
}

export function useClassPoll({ question, explanation, onReveal }: AskClassProps): ClassPoll {
  const live = useStore(currentClass, (current) => current.live);
  const [round, setRound] = useState<number>();
  const [problem, setProblem] = useState("");
  const reveal = useEffectEvent(onReveal);
  useEffect(() => {
    if (round === undefined) return undefined;
    return live?.store.subscribe(({ states }) => {
      const state = states[PREDICTION_RULES.id] as PredictionState;
      const isOwn = state.round === round && state.question !== null;
      if (isOwn && !state.isRevealed) return;
      setRound(undefined);
      if (isOwn) reveal();
    });
  }, [live, round]);
  const context = live?.contexts.get(PREDICTION_RULES.id);
  const ask = (): void => {
    if (round !== undefined || question.kind === "curve") return;
    const made = questionOf(draftOfPrediction(question, { atUs: 0, explanation }));
    if (!made.ok) setProblem(`A class cannot be asked this: ${made.error}`);
    if (!made.ok || context === undefined) return;
    const { question: open, isRevealed } = context.state() as PredictionState;
    // After a reload the phones still have the question, and their answers must not be lost.
    if (isRevealed || JSON.stringify(open) !== JSON.stringify(made.value))
      context.update((state) => asked(state as PredictionState, made.value, [], null));
    currentClass.getState().show?.(PREDICTION_RULES.id);
    setRound((context.state() as PredictionState).round);
  };
  const isOpen = round !== undefined;
  return {
    // Phones cannot draw a curve.
    canAsk: live !== undefined && question.kind !== "curve",
    isOpen,
    problem,
    ask,
    // A question of the course is about no run.
    reveal: () => void (isOpen && context?.update((state) => revealed(state as PredictionState, ""))),
  };
}

export function AskClass(props: AskClassProps): ReactNode {
  const { canAsk, isOpen, problem, ask } = useClassPoll(props);
  if (!canAsk) return null;
  return (
    <>
      <Button onPress={ask}>Ask the class</Button>
      <span className="hint" role="status">
        {isOpen ? "The phones show it. Reveal the answer in the class panel." : problem}
      </span>
    </>
  );
}
