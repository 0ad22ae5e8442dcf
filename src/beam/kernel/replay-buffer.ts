/**
 * The syscall results of the running handler, buffered until it is known whether the handler blocks. Few do, and the next
 * handler overwrites the buffer. If one blocks, its frame starts with these results and can be replayed from the first line:
 * a callback that replies and then stops with a blocking `terminate` does not reply again after a restore.
 *
 * Invariant: the buffer is meaningless between turns, so it is not part of a snapshot.
 */

import { mistake } from "../base/index.ts";
import type { Frame } from "./frame.ts";
import { InjectedFailures } from "./injected-failures.ts";

/**
 * Context calls of a plain handler before it blocks, whose answers are kept. One that never blocks may make more.
 * @limit Your code
 */
const KEPT = 1024;
const NOTHING: readonly unknown[] = [...new Array<unknown>(KEPT)];

export class ReplayBuffer {
  /** Answers so far. */
  count = 0;
  private limit = KEPT;
  private readonly answers: unknown[] = NOTHING.slice();
  private injectedFailures: InjectedFailures | undefined = undefined;

  begin(): void {
    this.count = 0;
    this.limit = KEPT;
    this.injectedFailures = undefined;
  }

  /** An answer that was already dropped must still fail `checkWhole`. */
  keepAll(): void {
    if (this.count <= KEPT) this.limit = 2 ** 29;
  }

  answer(value: unknown): void {
    const at = this.count++;
    if (at < this.limit) this.answers[at] = value;
  }

  noted(): InjectedFailures {
    this.injectedFailures ??= new InjectedFailures();
    return this.injectedFailures;
  }

  /** Runs `act`, which uses the buffer for other handlers, and puts back what it held. */
  aside<T>(act: () => T): T {
    const { count, limit, injectedFailures } = this;
    const answers = this.answers.slice(0, count);
    try {
      return act();
    } finally {
      Object.assign(this, { count, limit, injectedFailures });
      Object.assign(this.answers, answers);
    }
  }

  /** Makes it the beginning of a frame. */
  handTo(frame: Frame): void {
    frame.injectedFailures = this.injectedFailures;
    if (this.count > 0) frame.answers = this.answers.slice(0, this.count);
  }

  /** To be called when the frame it was handed to has come to wait. */
  checkWhole(label: string): void {
    if (this.count > this.limit)
      mistake(
        `${label} made more than ${KEPT} context calls before blocking: make that callback a generator`,
      );
  }
}

/** One for all nodes, since one turn runs at a time: it stays in the processor's cache however many there are. */
export const REPLAY_BUFFER = new ReplayBuffer();

/** Lets the running handler make any number of context calls before it blocks. It must bound their number itself. */
export function keepAllResults(): void {
  REPLAY_BUFFER.keepAll();
}

/** Lets a handler step a node of its own, which shares nothing with the handler's. */
export function withinTurn<T>(act: () => T): T {
  return REPLAY_BUFFER.aside(act);
}
