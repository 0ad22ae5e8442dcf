/** An 8 × 8 image of a handwritten digit. `pixels` has one hexadecimal digit of ink for each pixel. */
import { memo, type ReactNode } from "react";

const SIDE = 8;

export const Digit = memo(function Digit(props: {
  readonly pixels: string;
  readonly label: number;
}): ReactNode {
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
