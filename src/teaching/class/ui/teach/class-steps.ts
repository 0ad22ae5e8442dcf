/** The order in which a student meets a sheet's questions and explanations. */

import type { Sheet } from "../../../../web/state/teach/sheet.ts";
import type { Work } from "./class-work.ts";

export interface ClassStep {
  readonly kind: "question" | "explanation";
  /** Of the question. */
  readonly place: number;
  readonly atUs: number;
}

/**
 * Undefined at the end. Within one moment, a question of an earlier moment is explained before the next is asked. Questions that
 * share their moment are all asked first, so that no explanation gives their answers away.
 */
export function nextStep(
  { questions }: Sheet,
  { done, explained = [] }: Pick<Work, "done" | "explained">,
): ClassStep | undefined {
  const asked = questions[done];
  const steps: ClassStep[] = asked === undefined ? [] : [{ kind: "question", place: done, atUs: asked.atUs }];
  for (const [place, { explainAtUs }] of questions.slice(0, done).entries())
    if (explainAtUs !== undefined && !explained.includes(place))
      steps.push({ kind: "explanation", place, atUs: explainAtUs });
  const askedUs = ({ place }: ClassStep): number => questions[place]?.atUs ?? 0;
  return steps.sort((a, b) => a.atUs - b.atUs || askedUs(a) - askedUs(b))[0];
}
