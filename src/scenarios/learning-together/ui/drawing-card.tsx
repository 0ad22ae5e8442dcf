/**
 * A pad on which the user draws a digit for every agent to classify. The predictions are computed outside the simulation (see
 * `readAnswers`), so drawing does not change the run.
 */

import { type ReactNode, useRef, useState } from "react";
import { Card } from "#dashboard/parts/page.tsx";
import { Button } from "#dashboard/parts/widgets/button.tsx";
import { DrawingPad } from "#dashboard/parts/widgets/drawing-pad.tsx";
import { pixelsOf, type Stroke } from "#ml/drawing.ts";
import { answersText } from "./story.ts";
import "./drawing-card.css";

interface DrawingCardProps {
  /** The digit that each agent predicts; null until a drawing is finished. */
  readonly answers: readonly number[] | null;
  readonly onDrawing: (pixels: readonly number[] | null) => void;
}

/** Focuses the pad. On a phone this card is below the diagram of the agents, so focusing also scrolls the card into view. */
function focusPad(card: HTMLElement | null): void {
  card?.querySelector<HTMLElement>("[role=application]")?.focus();
}

export function DrawingCard({ answers, onDrawing }: DrawingCardProps): ReactNode {
  const [strokes, setStrokes] = useState<readonly Stroke[]>([]);
  // The pad finishes a drawing from a timer, which would see the strokes of an earlier render.
  const latest = useRef(strokes);
  const onDraw = (next: readonly Stroke[]): void => {
    latest.current = next;
    setStrokes(next);
    onDrawing(null);
  };
  const onFinish = (): void => onDrawing(latest.current.length === 0 ? null : pixelsOf(latest.current));
  return (
    <Card title="Your digit">
      <div className="together-drawing" ref={focusPad}>
        <DrawingPad {...{ strokes, onDraw, onFinish }} pixels={null} isFinished={answers !== null} />
        <div>
          <strong role="status" aria-label="Answers">
            {answers && answersText(answers)}
          </strong>
          <p>
            {answers
              ? "Each row shows its agent's answer."
              : "Draw one large digit, and every agent reads it."}
          </p>
          <Button onPress={() => onDraw([])}>Clear</Button>
        </div>
      </div>
    </Card>
  );
}
