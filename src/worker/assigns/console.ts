/** The console of one node. Parameters: `node`, and `examples` (true to list them although the console is not empty). */

import type { InputInContext } from "#analysis/console/input-context.ts";
import type { TranscriptLine } from "#analysis/console/transcript.ts";

export interface ConsoleAssigns {
  readonly node: string;
  readonly nodes: readonly {
    readonly name: string;
    readonly label?: string;
    readonly status: "up" | "paused" | "down";
  }[];
  /** The newest, oldest first. Output that follows other output of its node is joined to it. */
  readonly lines: readonly ConsoleLine[];
  /** After a rewind, the lines that follow the moment shown. */
  readonly laterLines?: readonly ConsoleLine[];
  /** In a session, the inputs that have taken effect up to the moment shown. */
  readonly reachedInputs?: readonly InputInContext[];
  readonly hasEarlierLines: boolean;
  /** The number in the prompt. */
  readonly nextNumber: number;
  /** An entry has been given and has no result yet. */
  readonly isWaiting: boolean;
  /** Present while the run has no event left, so that only an input can change it. */
  readonly isIdle?: true;
  /** Present while processes wait for each other in a cycle. */
  readonly hasDeadlock?: true;
  /** Present if the node runs the platform. */
  readonly hasPlatform?: true;
  readonly examples: readonly ConsoleExample[];
  /** In a session, in place of examples: likely next calls. */
  readonly suggestions: readonly string[];
}

export interface ConsoleLine extends TranscriptLine {
  /** An entry that stands for a session's script. No input has given it. */
  readonly isScript?: boolean;
  /** A notice that stands for a kill in a session. Its id names a sequence diagram, as that of an entry does. */
  readonly isKill?: boolean;
  /** An empty notice that stands for a call of `clear/0`. */
  readonly isClear?: boolean;
  /** The line of a session's source that an error, a warning or a crash report names first. */
  readonly place?: { readonly file: string; readonly line: number };
}

export interface ConsoleExample {
  readonly title: string;
  readonly text: string;
}
