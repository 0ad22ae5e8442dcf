/** React context of the open lesson: the lesson, the language with its messages, and navigation. */

import { createContext, type ReactNode, use } from "react";
import type { Language } from "../../../analysis/narration/language.ts";
import type { LessonPlace } from "../../../web/state/lesson-place.ts";
import { unbroken } from "../../../web/widgets/format.ts";
import type { Gate, Lesson, Text } from "../model/lesson.ts";
import type { Messages } from "./messages.ts";
import { type Quantity, quantityIn } from "./quantity.ts";
import { textIn } from "./text.ts";

export interface LessonContextValue {
  readonly lesson: Lesson;
  readonly language: Language;
  readonly messages: Messages;
  readonly place: LessonPlace;
  /** A chapter typesets the formulas in its questions and options. */
  readonly renderText?: (text: string) => ReactNode;
  readonly go: (change: Partial<LessonPlace>) => void;
}

export const LessonContext = createContext<LessonContextValue | null>(null);

export function useLesson(): LessonContextValue {
  const value = use(LessonContext);
  if (value === null) throw new Error("useLesson must be used inside an open lesson");
  return value;
}

/** A text of the lesson in the chosen language. */
export function useText(): (text: Text) => string {
  const { language } = useLesson();
  return (text) => unbroken(textIn(text, language));
}

export function useRenderedText(): (text: Text) => ReactNode {
  const { renderText } = useLesson();
  const textOf = useText();
  return (text) => renderText?.(textOf(text)) ?? textOf(text);
}

/** How quantities are written in the chosen language. */
export function useQuantity(): Quantity {
  return quantityIn(useLesson().language);
}

/** The prediction of a gate, as text, and how to change it. */
export function useGuess(gate: Gate): readonly [string | undefined, (text: string) => void] {
  const { place, go } = useLesson();
  return [place.guesses[gate.figure], (text) => go({ guesses: { ...place.guesses, [gate.figure]: text } })];
}
