/** One server's replicated log as a row of entries. Every picture of a Raft log draws its servers with it. */
import type { ReactNode } from "react";
import { shortened } from "../widgets/words.ts";
import type { Point } from "./geometry.ts";
import { Box, type Fill, Label } from "./shapes.tsx";
import type { Tone } from "./tone.ts";

const LOOKS = {
  committed: { tone: "accent", fill: "solid" },
  /** Committed under the present leader. */
  recent: { tone: "good", fill: "solid" },
  change: { tone: "vote", fill: "solid" },
  /** Committed, and light enough to be written on. */
  named: { tone: "accent", fill: "tint" },
  /** Of the proposal that the picture follows. */
  followed: { tone: "vote", fill: "tint" },
  uncommitted: { tone: "neutral", fill: "plain" },
  /** The leader has another entry at its index. */
  conflicting: { tone: "warning", fill: "tint" },
  /** Committed without a majority. */
  unsafe: { tone: "bad", fill: "solid" },
  /** No longer in the log. */
  dropped: { tone: "bad", fill: "dashed" },
} as const satisfies Record<string, { readonly tone: Tone; readonly fill: Fill }>;

/** A `folded` cell stands for many committed entries, and an `omitted` one for entries that the picture leaves out. */
export type EntryLook = keyof typeof LOOKS | "folded" | "omitted";

export interface LogCell {
  /** From the start of the row to the start of the cell. */
  readonly offset: number;
  readonly length: number;
  readonly look: EntryLook;
  /** Written in the cell, unless it has `words`. */
  readonly term?: number | null;
  /** What the entry holds. Each phrase begins a line, and the last is bold. */
  readonly words?: readonly string[];
  /** Written below the cell. */
  readonly caption?: string;
}

interface LogRowProps {
  /** The middle of the row's leading edge. */
  readonly at: Point;
  readonly thickness: number;
  /** The entries run downwards. */
  readonly isVertical?: boolean;
  readonly cells: readonly LogCell[];
}

const STRIPE_PITCH = 7;
const TEXT = { sizeMax: 16, sizeMin: 10, characterWidth: 0.58, lineHeight: 1.15, padding: 5 } as const;

export function LogRow({ at, thickness, isVertical = false, cells }: LogRowProps): ReactNode {
  return cells.map((cell) => {
    const { offset, length } = cell;
    return isVertical ? (
      <Entry
        key={offset}
        at={{ x: at.x - thickness / 2, y: at.y + offset }}
        width={thickness}
        height={length}
        {...{ cell, isVertical }}
      />
    ) : (
      <Entry
        key={offset}
        at={{ x: at.x + offset, y: at.y - thickness / 2 }}
        width={length}
        height={thickness}
        cell={cell}
      />
    );
  });
}

/** One entry, for a legend. */
export function LogMark({ look }: { readonly look: EntryLook }): ReactNode {
  return <LogRow at={{ x: -9.5, y: 0 }} thickness={19} cells={[{ offset: 0, length: 19, look }]} />;
}

interface EntryProps {
  /** The top left corner. */
  readonly at: Point;
  readonly width: number;
  readonly height: number;
  readonly cell: LogCell;
  readonly isVertical?: boolean;
}

function Entry(props: EntryProps): ReactNode {
  const { at, width, height, cell } = props;
  const { look, term, words, caption } = cell;
  if (look === "omitted") return <Label at={{ x: at.x + width / 2, y: at.y + height / 2 }}>…</Label>;
  if (look === "folded") return <Stripes {...props} />;
  const tone = look === "dropped" ? "bad" : undefined;
  const { size, lines } = words ? fitWords(words, width, height) : fitTerm(term);
  return (
    <>
      <Box {...{ at, width, height }} radius={height > 30 ? 7 : 3} {...LOOKS[look]}>
        {lines.map(({ text, isBold }, place) => (
          <Label
            key={text}
            at={{ x: width / 2, y: height / 2 + (place - (lines.length - 1) / 2) * size * TEXT.lineHeight }}
            {...{ size, tone, isBold }}
          >
            {text}
          </Label>
        ))}
      </Box>
      {caption !== undefined && (
        <Label at={{ x: at.x + width / 2, y: at.y + height + 8.5 }} size={11.5}>
          {caption}
        </Label>
      )}
    </>
  );
}

function Stripes({ at, width, height, isVertical }: EntryProps): ReactNode {
  const count = Math.max(1, Math.floor(((isVertical ? height : width) + 3) / STRIPE_PITCH));
  const stripes = Array.from({ length: count }, (_, place) =>
    isVertical
      ? `M${at.x} ${at.y + place * STRIPE_PITCH}h${width}v4H${at.x}z`
      : `M${at.x + place * STRIPE_PITCH} ${at.y + 0.15 * height}h4v${0.7 * height}h-4z`,
  );
  return <path className="picture-fill" data-tone="accent" opacity={0.25} d={stripes.join("")} />;
}

interface FittedText {
  readonly size: number;
  readonly lines: readonly { readonly text: string; readonly isBold: boolean }[];
}

function fitTerm(term: LogCell["term"]): FittedText {
  return term == null
    ? { size: 0, lines: [] }
    : { size: term > 99 ? 9 : 12, lines: [{ text: String(term), isBold: true }] };
}

function wrapPhrase(phrase: string, lengthMax: number): readonly string[] {
  const lines: string[] = [];
  for (const word of phrase.split(" ")) {
    const joined = `${lines.at(-1)} ${word}`;
    if (lines.length > 0 && joined.length <= lengthMax) lines[lines.length - 1] = joined;
    else lines.push(word);
  }
  return lines;
}

/** The largest type in which the words fit. In the smallest, they are shortened if they must be. */
function fitWords(words: readonly string[], width: number, height: number): FittedText {
  for (let size = Math.min(TEXT.sizeMax, Math.max(13, Math.floor(height / 4))); ; size--) {
    const lengthMax = Math.max(1, Math.floor((width - 2 * TEXT.padding) / (size * TEXT.characterWidth)));
    const countMax = Math.max(1, Math.floor((height - 2) / (size * TEXT.lineHeight)));
    const lines = words.flatMap((phrase, place) =>
      wrapPhrase(phrase, lengthMax).map((text) => ({ text, isBold: place === words.length - 1 })),
    );
    if (lines.length <= countMax && lines.every(({ text }) => text.length <= lengthMax))
      return { size, lines };
    if (size <= TEXT.sizeMin) {
      const rest = lines
        .slice(countMax - 1)
        .map(({ text }) => text)
        .join(" ");
      const kept = [...lines.slice(0, countMax - 1), ...(rest === "" ? [] : [{ text: rest, isBold: true }])];
      return { size, lines: kept.map((line) => ({ ...line, text: shortened(line.text, lengthMax) })) };
    }
  }
}
