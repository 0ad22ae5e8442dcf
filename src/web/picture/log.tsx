/** The entries of a replicated log. Each shows its term. */
import type { ReactNode } from "react";
import type { Point } from "./geometry.ts";
import { Box, type Fill, Label } from "./shapes.tsx";
import type { Tone } from "./tone.ts";

/** `recent` was committed under the present leader, `unsafe` without a majority, and `dropped` is no longer in the log. */
export type EntryLook = "committed" | "recent" | "change" | "uncommitted" | "unsafe" | "dropped";

const LOOKS: Readonly<Record<EntryLook, { readonly tone: Tone; readonly fill: Fill }>> = {
  committed: { tone: "accent", fill: "solid" },
  recent: { tone: "good", fill: "solid" },
  change: { tone: "vote", fill: "solid" },
  uncommitted: { tone: "neutral", fill: "plain" },
  unsafe: { tone: "bad", fill: "solid" },
  dropped: { tone: "bad", fill: "dashed" },
};

interface LogEntryProps {
  /** The centre. */
  readonly at: Point;
  readonly look: EntryLook;
  /** Null if it is not shown, as for an entry that a snapshot has replaced. */
  readonly term: number | null;
  readonly size?: number;
}

export function LogEntry({ at, look, term, size = 19 }: LogEntryProps): ReactNode {
  const half = size / 2;
  return (
    <Box at={{ x: at.x - half, y: at.y - half }} width={size} height={size} radius={3} {...LOOKS[look]}>
      {term === null ? null : (
        <Label
          at={{ x: half, y: half }}
          size={term > 99 ? 9 : 12}
          tone={look === "dropped" ? "bad" : undefined}
          isBold
        >
          {term}
        </Label>
      )}
    </Box>
  );
}
