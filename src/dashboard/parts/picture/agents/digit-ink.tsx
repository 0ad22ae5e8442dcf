/** The ink of a handwritten digit, in a square of 8 units. `pixels` has one hexadecimal digit of ink for each pixel. */
import { memo, type ReactNode } from "react";

export const DIGIT_SIDE = 8;

export const DigitInk = memo(function DigitInk({ pixels }: { readonly pixels: string }): ReactNode {
  const paths = new Map<string, string>();
  for (const [index, ink] of [...pixels].entries())
    paths.set(ink, `${paths.get(ink) ?? ""}M${index % DIGIT_SIDE} ${Math.floor(index / DIGIT_SIDE)}h1v1h-1z`);
  return [...paths].map(([ink, path]) => (
    <path key={ink} d={path} fillOpacity={Number.parseInt(ink, 16) / 15} />
  ));
});
