/** An 8 × 8 image of a handwritten digit. `pixels` has one hexadecimal digit of ink for each pixel. */
import type { ReactNode } from "react";
import { DIGIT_SIDE, DigitInk } from "../../../parts/picture/agents/digit-ink.tsx";

export function Digit({ pixels, label }: { readonly pixels: string; readonly label: number }): ReactNode {
  return (
    <svg viewBox={`0 0 ${DIGIT_SIDE} ${DIGIT_SIDE}`} role="img" aria-label={`A handwritten ${label}`}>
      <DigitInk pixels={pixels} />
    </svg>
  );
}
