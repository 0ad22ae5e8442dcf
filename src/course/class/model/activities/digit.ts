/** Draw a digit: what the presenter and the phones tell each other. */

/** 8 × 8 pixels row by row, each one character from `0` for no ink to `g` for 16. */
export interface DigitMessage {
  readonly pixels: string;
}

export interface DigitShared {
  /** Why drawings have to wait now. */
  readonly waitsFor: string | null;
}

export interface DigitAnswer {
  /** Null if no agent answered. */
  readonly digit: number | null;
  readonly probability: number;
  readonly agreed: number;
  readonly answered: number;
}

/** The student's newest drawing. */
export type DigitOwn = (DigitMessage & { readonly answer: DigitAnswer | null }) | null;

const INK_MAX = 16;

export function packPixels(pixels: readonly number[]): string {
  return pixels.map((ink) => ink.toString(INK_MAX + 1)).join("");
}

/** From 0 to 1. */
export function inksOf(pixels: string): number[] {
  return Array.from(pixels, (ink) => Number.parseInt(ink, INK_MAX + 1) / INK_MAX);
}

export function answerText({ digit, probability, agreed, answered }: DigitAnswer): string {
  if (digit === null) return "No agent answered in time.";
  return `${agreed} of ${answered} agents read it as ${digit}. Mean probability ${Math.round(100 * probability)}%.`;
}
