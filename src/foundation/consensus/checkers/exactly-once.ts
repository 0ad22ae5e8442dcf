/**
 * R21: each (session, sequence) is performed once. The applied sequence is the same everywhere, so the number of
 * commands performed up to an index is known from the entries alone, and every server must agree with it.
 */

import { Cell } from "#beam/world/checkers/memory/memory.ts";
import { SmallMap } from "#beam/world/checkers/memory/small-map.ts";
import type { CommandEntry, LogEntry } from "../entry.ts";
import { entryAt } from "../log.ts";
import { SESSION_TTL_US, SESSION_WINDOW } from "../sessions.ts";
import { CHANGE } from "./change-bits.ts";
import { CompactionHorizon } from "./compaction-horizon.ts";
import { IndexWindow } from "./index-window.ts";
import { raftChecker } from "./raft-checker.ts";

/** A contiguous range of a session's executed sequences, `from` to `sequence`, linked to the earlier ranges. */
interface Performed {
  readonly from: number;
  readonly sequence: number;
  readonly usedUs: number;
  /** The highest sequence so far: since the session last expired, and ever. */
  readonly newest: number;
  readonly highest: number;
  readonly before: Performed | undefined;
}

function isAmong(last: Performed | undefined, sequence: number): boolean {
  for (let one = last; one !== undefined && one.highest >= sequence; one = one.before)
    if (one.from <= sequence && sequence <= one.sequence) return true;
  return false;
}

/** Sequences up to `staleUpTo` are refused whether they were performed or not, so their ranges become one. */
function merged(last: Performed | undefined, staleUpTo: number): Performed | undefined {
  if (last?.before === undefined) return last;
  if (last.highest > staleUpTo) return { ...last, before: merged(last.before, staleUpTo) };
  let { from } = last;
  for (let one: Performed | undefined = last; one !== undefined; one = one.before)
    from = Math.min(from, one.from);
  return { ...last, from, sequence: last.highest, before: undefined };
}

/** Counts the commands that should have been executed, following the applied entries. */
class Expected {
  /** For each index, the number of commands that should have been executed up to it. */
  readonly counts = new IndexWindow<number>();
  private readonly sessions = new SmallMap<string, Performed>();
  /** Log time. */
  private readonly timeUs = new Cell(0);
  readonly memory = [this.counts, this.sessions, this.timeUs];

  constructor() {
    this.counts.push(0);
  }

  get length(): number {
    return this.counts.length;
  }

  at(index: number): number | undefined {
    return this.counts.at(index);
  }

  push(entry: LogEntry): void {
    const count = this.counts.at(this.counts.length - 1) as number;
    this.counts.push(count + (entry.kind === "command" && this.isToPerform(entry) ? 1 : 0));
  }

  private isToPerform({ session, sequence, issuedUs, timeUs }: CommandEntry): boolean {
    const nowUs = Math.max(this.timeUs.value, timeUs);
    this.timeUs.value = nowUs;
    const last = this.sessions.get(session);
    const newest = last === undefined || nowUs - last.usedUs > SESSION_TTL_US ? undefined : last.newest;
    if (isAmong(last, sequence) || (newest !== undefined && sequence <= newest - SESSION_WINDOW))
      return false;
    if (nowUs - issuedUs > SESSION_TTL_US) return false;
    const isNext = last?.sequence === sequence - 1;
    this.sessions.set(session, {
      from: isNext ? last.from : sequence,
      sequence,
      usedUs: nowUs,
      newest: Math.max(newest ?? sequence, sequence),
      highest: Math.max(last?.highest ?? sequence, sequence),
      before: isNext ? last.before : merged(last, (newest ?? sequence) - SESSION_WINDOW),
    });
    return true;
  }
}

export const exactlyOnce = raftChecker(
  {
    id: "raft_exactly_once",
    title: "Exactly-once semantics: a command is applied once, however often it is retried.",
    source: "Raft paper §8, dissertation §6.3",
    appliesTo: ({ server }) => server.replicated.performed > 0,
    changeBits: CHANGE.commit,
  },
  ({ nodes }) => {
    const expected = new Expected();
    const horizon = new CompactionHorizon(nodes.length, [expected.counts]);
    return {
      memory: [...expected.memory, horizon],
      inspect({ node, after, server }) {
        const { index, performed } = server.replicated;
        horizon.observe(node.index, after.durable);
        for (let at = expected.length; at <= index; at++) {
          const entry = entryAt(after.durable.log, at);
          if (entry === undefined) return undefined;
          expected.push(entry);
        }
        const right = expected.at(index);
        if (right === undefined || performed === right) return undefined;
        return `${node.name} applied ${performed} commands up to entry ${index}; ${right} were requested`;
      },
    };
  },
);
