/**
 * The contract between a page's picture and those who show it: the dashboard, a figure, an embed and an export.
 *
 * A page module exports `topicOf`. It is a plain function without hooks that reads nothing but its input, because
 * several runs live on one page and tests call it without a browser. The same holds for the components of its picture,
 * which may use hooks of their own, but neither the page's stores nor its session.
 */

import type { ReactNode } from "react";
import type { RunAssigns, ViewName } from "#worker/assigns/views.ts";
import type { Action, InputRecord, Parameters, Transport } from "#worker/protocol.ts";
import type { PageProps } from "../../page.ts";

export interface TopicOutcome {
  /** `good` is a good outcome that the run has produced. Before anything has happened it is `neutral`. */
  readonly tone: "neutral" | "pending" | "good" | "warning" | "bad";
  readonly text: string;
  /** Set it if the sentence has no live figures, so that a screen reader hears each change. */
  readonly isSteady?: boolean;
}

export interface TopicAction {
  readonly label: string;
  /** Undefined while it cannot be pressed. The button keeps the focus meanwhile. */
  readonly onPress: (() => void) | undefined;
  /** A press plays a paused run, so that its effect shows. Set this if it has no effect on the run, or plays it itself. */
  readonly leavesClock?: boolean;
}

/** Something that has happened in the run. The picture at `atUs` shows it. */
export interface StoryStep {
  readonly atUs: number;
  readonly caption: string;
}

/** Where a picture stands among the messages of its protocol. */
export interface Stepping {
  /** A message or a fault has its effect at this very instant, and the outcome sentence tells it. */
  readonly isAtStep: boolean;
  /** No step comes before this time. Null if nothing is left to happen. */
  readonly nextUs: number | null;
  /** The finished phases of the protocol that the picture shows, each with several messages. With it, these are the slides. */
  readonly phases?: readonly StoryStep[];
}

/** What a new run has in place of the figure's own inputs and the run's seeded bugs. */
export interface Restart {
  readonly inputs?: readonly InputRecord[];
  readonly defects?: readonly string[];
}

export interface TopicCommands {
  /** With `forUs`, a lasting fault ends by itself after that time. */
  readonly act: (action: Action, forUs?: number) => void;
  /** Goes back or ahead to the first of these inputs, gives them all, and plays. "Now" is `run.nowUs + 1`. */
  readonly plan: (inputs: readonly InputRecord[]) => void;
  /** Starts the run again, with the same seed and these parameters changed. */
  readonly rerun: (changes: Parameters, restart?: Restart) => void;
  /** For an action that first skips ahead, or plays in slow motion. */
  readonly transport: (command: Transport) => void;
}

export interface TopicInput<V extends ViewName> extends Omit<PageProps<V>, "theme" | "act">, TopicCommands {
  /** Time, speed, parameters, narration and inputs, at the same moment as `assigns`. */
  readonly run: RunAssigns;
  /** Where a figure starts. What was over by then is not its outcome. The dashboard has none. */
  readonly startUs?: number;
}

export interface TopicParts {
  readonly outcome: TopicOutcome;
  readonly action: TopicAction;
  /** An element that renders exactly one `Picture`. */
  readonly picture: ReactNode;
  /** The story so far, oldest first. Without it, each change of the outcome sentence is a step. */
  readonly steps?: readonly StoryStep[];
  /** With it, a figure has the button "Next message", and its slides are the moments at which that button stops. */
  readonly stepping?: Stepping | undefined;
  /** The pictures of a page that does not follow the run's time. Slides and videos show these, one after the other. */
  readonly stills?: readonly { readonly caption: string; readonly picture: ReactNode }[];
}

/** Null if the run has nothing for this page. */
export type TopicOf<V extends ViewName> = (input: TopicInput<V>) => TopicParts | null;
