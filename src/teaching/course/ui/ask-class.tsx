/** Puts a chapter's prediction to the live class. When the presenter reveals the answer there, the chapter runs it. */

import { type ReactNode, useEffect, useEffectEvent, useState } from "react";
import { useStore } from "zustand";
import { Button } from "../../../web/widgets/button.tsx";
import {
  asked,
  PREDICTION_RULES,
  type PredictionState,
} from "../../class/ui/live/activities/prediction-rules.ts";
import { currentClass } from "../../class/ui/live/current-class.ts";
import { homeworkOf, questionOf } from "../../class/ui/teach/draft.ts";
import type { Stated } from "../../lessons/model/figures.ts";
import type { Lesson } from "../../lessons/model/lesson.ts";

interface AskClassProps {
  /** With the one gate to ask. */
  readonly lesson: Lesson;
  /** The answer; null until it has been measured. */
  readonly figures: Readonly<Record<string, Stated>> | null;
  readonly explanation: string;
  readonly onMeasure: () => void;
  readonly onReveal: () => void;
}

export function AskClass({ lesson, figures, explanation, onMeasure, onReveal }: AskClassProps): ReactNode {
  const live = useStore(currentClass, (current) => current.live);
  const [isWanted, setIsWanted] = useState(false);
  const [round, setRound] = useState<number>();
  const [problem, setProblem] = useState("");
  const ask = useEffectEvent((answer: NonNullable<AskClassProps["figures"]>) => {
    setIsWanted(false);
    const [draft] = homeworkOf({ ...lesson, explanation: [{ en: explanation }] }, answer, "en").questions;
    const question = draft && questionOf(draft);
    const context = live?.contexts.get(PREDICTION_RULES.id);
    if (question?.ok === false) setProblem(`A class cannot be asked this: ${question.error}`);
    if (!question?.ok || context === undefined) return;
    context.update((state) => asked(state as PredictionState, question.value, [], null));
    currentClass.getState().show?.(PREDICTION_RULES.id);
    setRound((context.state() as PredictionState).round);
  });
  useEffect(() => {
    if (isWanted && figures !== null) ask(figures);
  }, [isWanted, figures]);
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
  // Phones cannot draw a curve.
  if (live === undefined || lesson.gates[0]?.kind === "curve") return null;
  const press = (): void => {
    setIsWanted(true);
    onMeasure();
  };
  const waiting = isWanted ? "Measuring the answer first…" : problem;
  return (
    <>
      <Button onPress={() => void (round === undefined && press())}>Ask the class</Button>
      <span className="hint" role="status">
        {round === undefined ? waiting : "The phones show it. Reveal the answer in the class panel."}
      </span>
    </>
  );
}
