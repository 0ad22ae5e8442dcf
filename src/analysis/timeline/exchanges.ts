/**
 * What a timeline knows of its console entries, up to the frontier of the open branch, so also after a rewind.
 * An entry's exchange is the messages, spawns, exits and changes of state that it has caused. The code comes with the console.
 */

import type { Node } from "#beam/kernel/index.ts";
import type { EntryOutcome } from "../console/entry-outcome.ts";
import type { Sequence } from "../console/sequence.ts";
import type { TranscriptLine } from "../console/transcript.ts";
import type { Timeline } from "./timeline.ts";

export interface EntrySequence extends Sequence {
  readonly entry: string;
  /** The entry went on to cause more than is recorded. */
  readonly isTruncated: boolean;
}

/** In a session, the kill of a process has an exchange, as an entry has. */
export interface Kill extends Pick<TranscriptLine, "id" | "atUs" | "node"> {
  readonly name: string;
  /** It happens after the moment shown. */
  readonly isLater: boolean;
}

/** An entry goes by the id of its `TranscriptLine`. */
export interface Exchanges {
  /** "3 messages", for each entry that has caused anything. */
  counts(): Readonly<Record<string, string>>;
  /** Of the newest entry if `entry` is empty. Undefined for one that has not begun, or is no longer kept. */
  sequenceOf(entry: string, isUnfolded: boolean): EntrySequence | undefined;
  /** At the moment shown. Undefined unless its requests have queued, or have stored a key in a program with tables. */
  outcomeOf(entry: string): EntryOutcome | undefined;
  /** Oldest first. */
  kills(): readonly Kill[];
  /** The lines of a node's transcript that follow those of the moment shown. */
  laterLines(node: Node, shown: readonly TranscriptLine[]): readonly TranscriptLine[];
  /** To be called before the run jumps to another moment or branch. */
  beforeJump(): void;
}

let installed: ((timeline: Timeline) => Exchanges) | undefined;

export function installExchanges(observe: (timeline: Timeline) => Exchanges): void {
  installed = observe;
}

export function startExchanges(timeline: Timeline): Exchanges | undefined {
  return installed?.(timeline);
}
