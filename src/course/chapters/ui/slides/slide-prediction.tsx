/** A prediction on slides: the question, which a live class gets on its phones, and the answer. The room's guess is not stored. */

import { type ReactNode, use } from "react";
import { useStore } from "zustand";
import { Presses, useCue } from "#dashboard/parts/figures/clicker.ts";
import { gradeAnswer } from "../../../questions/model/grade.ts";
import { readGuess } from "../../../questions/model/guess.ts";
import { describeRightAnswer } from "../../../questions/model/question.ts";
import { QuestionField } from "../../../questions/ui/question-field.tsx";
import { Verdict } from "../../../questions/ui/verdict.tsx";
import type { PredictionBlock } from "../../model/chapter.ts";
import { wordsOf } from "../../model/prose.ts";
import { useClassPoll } from "../ask-class.tsx";
import { withMaths } from "../maths-view.tsx";
import { Experiment, Result } from "../prediction.tsx";
import { directionIn, Words } from "../prose-view.tsx";
import { ASIDE_WORDS_MAX, countWords } from "./cut-slides.ts";
import type { Deck } from "./deck.ts";

interface PredictionProps {
  readonly deck: Deck;
  readonly block: PredictionBlock;
}

export function QuestionSlide({
  deck,
  block,
  index,
}: PredictionProps & { readonly index: number }): ReactNode {
  const { id, question, figure, experiment, because } = block;
  const guess = useStore(deck.store, ({ guesses }) => guesses[id]);
  const given = deck.listCues(index).slice(0, use(Presses));
  const isFigurePlayed = useStore(deck.store, ({ presses }) => (presses[index + 1] ?? 0) > 0);
  const isAnswered = figure === undefined ? given.includes("answer") : isFigurePlayed;
  const onReveal = (): void => void (isAnswered || deck.answer(index));
  const poll = useClassPoll({ question, explanation: wordsOf(because), onReveal });
  useCue(given.includes("ask"), poll.ask);
  useCue(isAnswered, poll.reveal);
  const onGuess = (text: string): void =>
    deck.store.setState(({ guesses }) => ({ guesses: { ...guesses, [id]: text } }));
  if (isAnswered && figure === undefined)
    return (
      <>
        <p className="slide-question">{withMaths(question.text)}</p>
        <Result block={block} answer={readGuess(question, guess)} />
      </>
    );
  return (
    <div className="card chapter-card chapter-predict" dir={directionIn(block)}>
      <p className="chapter-card-kind">Predict</p>
      <QuestionField question={question} guess={guess} onGuess={onGuess} renderText={withMaths} />
      {experiment && figure === undefined && <Experiment text={experiment} isOpen />}
      <p className="hint" role="status">
        {poll.isOpen ? "Answer on your phone." : poll.problem}
      </p>
    </div>
  );
}

/** Beside the prediction's figure: the question, and the answer once the figure has shown it. */
export function SlideAnswer({
  deck,
  block,
  isShown,
}: PredictionProps & { readonly isShown: boolean }): ReactNode {
  const { id, question, because } = block;
  const isShort = countWords([{ kind: "paragraph", parts: because }]) <= ASIDE_WORDS_MAX;
  const answer = readGuess(
    question,
    useStore(deck.store, ({ guesses }) => guesses[id]),
  );
  const isRight = gradeAnswer(question, answer)?.isRight;
  return (
    <div className="slide-answer" dir={directionIn(block)}>
      <p>{withMaths(question.text)}</p>
      <div role="status">
        {isShown && question.kind !== "curve" && (
          <p className="callout">
            {isRight !== undefined && (
              <span className="hint">{isRight ? "As you predicted" : "Not as you predicted"}</span>
            )}
            <b>{withMaths(describeRightAnswer(question) ?? "")}</b>
          </p>
        )}
        {isShown && question.kind === "curve" && (
          <Verdict question={question} answer={answer} rightLabel="Measured" renderText={withMaths} />
        )}
        {isShown && isShort && because.length > 0 && (
          <p className="slide-because">
            <Words parts={because} />
          </p>
        )}
      </div>
    </div>
  );
}
