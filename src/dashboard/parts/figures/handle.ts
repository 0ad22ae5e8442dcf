/** What a menu, an export or a chapter can do with a figure. */

import type { AssignsByView } from "#worker/assigns/views.ts";
import type { Stepping, StoryStep, TopicOutcome } from "../picture/contract.ts";
import type { FigureSpec } from "./spec.ts";

/** What a figure shows now. */
export interface FigureMoment {
  /** The run with all its inputs, those after `nowUs` included, and the scrubber's present range. */
  readonly spec: FigureSpec;
  /** The figure as it opens, without the reader's actions. */
  readonly opening: FigureSpec;
  /** The reader has not acted yet, so the figure's story is still to come. */
  readonly isUntouched: boolean;
  readonly nowUs: number;
  readonly outcome: TopicOutcome;
  /** The presses of the primary button, each with the button's label. The dashboard does not keep them. */
  readonly presses: readonly StoryStep[];
  /** Those that the picture names, up to `nowUs`. */
  readonly steps: readonly StoryStep[];
  readonly stepping?: Stepping | undefined;
}

/** What "Use this figure" gets, from a figure and from a page of the dashboard. */
export interface FigureSource {
  readonly title: string;
  /** Null until the run has loaded. */
  moment(): FigureMoment | null;
  /** The `.picture` element on the screen, with the SVG and the legend. */
  picture(): HTMLElement | null;
  /** For a figure with a goal, the address that embeds it with that goal. */
  readonly goalLink?: (() => string) | undefined;
}

/** Each command resolves when its result is shown, or has failed with a message in the figure. */
export interface FigureHandle extends FigureSource {
  /** Presses the primary button. */
  press(): Promise<void>;
  play(): Promise<void>;
  pause(): Promise<void>;
  seek(us: number): Promise<void>;
  /** Back to the start, without the reader's actions. */
  reset(): Promise<void>;
  /** Presses the button unless the reader has, and goes to the end at once. It also works off screen. */
  showEnd(): Promise<void>;
}

/** A picture on a private run, drawn off screen at any time. */
export interface FrameRenderer {
  /** `picture` is the same element each time, and shows this moment until the next call. It stops at an invariant violation. It rejects with a sentence for the user. */
  frameAt(us: number): Promise<FigureMoment & { readonly picture: HTMLElement }>;
  /** The captions of the page's `stills`, if it has any. A frame must have been drawn. */
  listStills(): readonly string[];
  /** Draws one of them in place of the frame. */
  drawStill(index: number): HTMLElement;
  /** Presses the primary button at the moment of the last frame. False if it cannot be pressed. */
  press(): Promise<boolean>;
  /** What the run knows at the moment of the last frame, beyond its picture. */
  facts(): Promise<
    Pick<AssignsByView, "facts" | "run"> & { readonly assigns: AssignsByView[FigureSpec["page"]] }
  >;
  close(): void;
}
