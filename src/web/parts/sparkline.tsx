/** A trend without axes, in plain SVG so that it needs no chart library. Decorative: the figure beside it is the text. */
import { memo, type ReactNode } from "react";

type Values = readonly (number | null)[];

export const Sparkline = memo(function Sparkline({ values }: { readonly values: Values }): ReactNode {
  return (
    <svg className="sparkline" viewBox="0 0 100 20" preserveAspectRatio="none" aria-hidden="true">
      <path d={sparklinePath(values)} />
    </svg>
  );
});

/** The scale includes zero, so that noise on a steady value looks steady. */
export function sparklinePath(values: Values): string {
  const known = values.filter((value): value is number => Number.isFinite(value));
  const low = Math.min(0, ...known);
  const span = Math.max(0, ...known) - low || 1;
  return values
    .map((value, index) => {
      if (value === null || !Number.isFinite(value)) return "";
      const x = (100 * index) / Math.max(1, values.length - 1);
      const y = 20 - (20 * (value - low)) / span;
      return `${Number.isFinite(values[index - 1]) ? "L" : "M"}${+x.toFixed(1)} ${+y.toFixed(1)}`;
    })
    .join("");
}
