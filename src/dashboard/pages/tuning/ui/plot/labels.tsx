/** Draws the labels that `placeLabels` has found room for. */

import type { ReactNode } from "react";
import { Label } from "../../../../parts/picture/shapes.tsx";
import type { PlacedLabel } from "./place-labels.ts";

export function Labels({ labels }: { readonly labels: readonly PlacedLabel[] }): ReactNode {
  return (
    <g className="tuning-labels">
      {labels.map(({ x, y, anchor, text, tone, isBold = false }) => (
        <Label key={`${x} ${y}`} at={{ x, y }} {...{ anchor, tone, isBold }}>
          {text}
        </Label>
      ))}
    </g>
  );
}
