/** The shapes of the timeline's marks, and the key that names them. */
import type { MarkKind } from "#worker/assigns/views.ts";
import { MARK_KINDS, MARK_STYLES } from "./strip/strip-marks.ts";

export function MarkKey({ className }: { readonly className: string }) {
  return (
    <ul className={className}>
      {MARK_KINDS.map((kind) => (
        <li key={kind}>
          <MarkGlyph kind={kind} /> {MARK_STYLES[kind].words[0]}
        </li>
      ))}
    </ul>
  );
}

export function MarkGlyph({ kind }: { readonly kind: MarkKind }) {
  const { path, isOutline, token } = MARK_STYLES[kind];
  const colour = `var(${token})`;
  return (
    <svg width="12" height="12" viewBox="-6 -6 12 12" aria-hidden="true">
      <path
        d={path}
        fill={isOutline ? "none" : colour}
        stroke={isOutline ? colour : "none"}
        strokeWidth="2"
      />
    </svg>
  );
}
