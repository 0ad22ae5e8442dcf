/**
 * R21: each (session, sequence) is performed once. The applied sequence is the same everywhere, so the number of
 * commands performed up to an index is known from the entries alone, and every server must agree with it.
 */

import {
  type CommandEntry,
  entryAt,
  type LogEntry,
  SESSION_TTL_US,
  SESSION_WINDOW,
} from "../../../foundation/consensus/index.ts";
import { AppendList } from "../memory/append-list.ts";
import { AppendMap } from "../memory/append-map.ts";
import { Cell } from "../memory/memory.ts";
import { NEWS } from "./news.ts";
import { raftChecker } from "./raft-checker.ts";

/** Counts the commands to be performed along the applied sequence. */
class Expected {
  /** By index: commands that should have been performed up to there. */
  private readonly counts = new AppendList<number>();
  private readonly seen = new AppendMap<readonly [session: string, sequence: number], true>();
  private readonly newest = new AppendMap<string, { readonly sequence: number; readonly usedUs: number }>();
  /** Log time. */
  private readonly timeUs = new Cell(0);
  readonly memory = [this.counts, this.seen, this.newest, this.timeUs];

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
    const key = [session, sequence] as const;
    const nowUs = Math.max(this.timeUs.value, timeUs);
    this.timeUs.value = nowUs;
    const last = this.newest.get(session);
    const newest = last === undefined || nowUs - last.usedUs > SESSION_TTL_US ? undefined : last.sequence;
    if (this.seen.has(key) || (newest !== undefined && sequence <= newest - SESSION_WINDOW)) return false;
    if (nowUs - issuedUs > SESSION_TTL_US) return false;
    this.seen.set(key, true);
    this.newest.set(session, { sequence: Math.max(newest ?? sequence, sequence), usedUs: nowUs });
    return true;
  }
}

export const exactlyOnce = raftChecker(
  {
    id: "raft_exactly_once",
    title: "A command is performed once, however often it is retried.",
    source: "Raft paper §8, dissertation §6.3",
    news: NEWS.commit,
  },
  () => {
    const expected = new Expected();
    return {
      memory: expected.memory,
      inspect({ node, after, server }) {
        const { index, performed } = server.replicated;
        for (let at = expected.length; at <= index; at++) {
          const entry = entryAt(after.durable.log, at);
          if (entry === undefined) return undefined;
          expected.push(entry);
        }
        const right = expected.at(index);
        if (right === undefined || performed === right) return undefined;
        return `${node.name} performed ${performed} commands up to entry ${index}; ${right} were asked for`;
      },
    };
  },
);
