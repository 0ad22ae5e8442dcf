/** Validation images with the digit that an agent's model sees in each. */
import { memo, type ReactNode } from "react";
import { Card } from "../../../web/parts/page.tsx";
import type { Predictions } from "../view/assigns.ts";
import "./predictions.css";

const SIDE = 8;

export const PredictionsCard = memo(function PredictionsCard(props: {
  readonly predictions: Predictions | null;
}): ReactNode {
  const { agent, samples = [] } = props.predictions ?? {};
  return (
    <Card title="Predictions" hint={agent ? `${agent} on validation samples` : "the agent is not running"}>
      <ol className="digits">
        {samples.map(({ pixels, label, predicted }) => (
          <li key={pixels} data-wrong={label !== predicted}>
            <Digit pixels={pixels} label={label} />
            <span className="visually-hidden">predicted </span>
            {`${predicted} ${label === predicted ? "✓" : "✕"}`}
          </li>
        ))}
      </ol>
    </Card>
  );
});

const Digit = memo(function Digit(props: { readonly pixels: string; readonly label: number }): ReactNode {
  const paths = new Map<string, string>();
  for (const [index, ink] of [...props.pixels].entries())
    paths.set(ink, `${paths.get(ink) ?? ""}M${index % SIDE} ${Math.floor(index / SIDE)}h1v1h-1z`);
  return (
    <svg viewBox={`0 0 ${SIDE} ${SIDE}`} role="img" aria-label={`A handwritten ${props.label}`}>
      {[...paths].map(([ink, path]) => (
        <path key={ink} d={path} fillOpacity={Number.parseInt(ink, 16) / 15} />
      ))}
    </svg>
  );
});
