/** Trying failed downloads again. They mostly fail together, so one press retries everything that the screen is waiting for. */

import { LoadError, loadCode, naming } from "#worker/load-code.ts";
import { runStore, uiStore } from "./hooks.ts";
import { watchRun } from "./run-store.ts";
import { addNotice, type UiStore } from "./ui-store.ts";

export type Retry = () => unknown;

const waiting = new Set<Retry>();
let presses = 0;

/** Adds to what `retryWaiting` repeats, until the returned function is called. */
export function awaitRetry(retry: Retry): () => void {
  waiting.add(retry);
  return () => void waiting.delete(retry);
}

export function retryWaiting(): Promise<unknown> {
  return Promise.allSettled([...waiting].map((retry) => retry()));
}

/** What Try again does. `own` is an action that only its own button may repeat. */
export async function tryAgain(own?: Retry): Promise<void> {
  presses++;
  await Promise.allSettled([own?.(), retryWaiting()]);
  presses--;
}

/** Whether the user has asked for the downloads that are under way, and so would accept a reload. */
export function isTryingAgain(): boolean {
  return presses > 0;
}

/** For a failure that has no panel. The newest action replaces an earlier one with the same text. */
export function noticeLoadFailure(store: UiStore, text: string, retry?: Retry): void {
  const press = (): void => {
    dismissLoadFailure(store, text);
    void tryAgain(retry);
  };
  dismissLoadFailure(store, text);
  addNotice(store, "problem", text, { label: "Try again", press });
}

export function dismissLoadFailure(store: UiStore, text: string): void {
  store.setState(({ notices }) => ({ notices: notices.filter((notice) => notice.text !== text) }));
}

/**
 * For event handlers: fetches code and uses it, unless the user has asked for another run meanwhile. After a failure, a notice
 * about `subject` offers to do both again.
 */
export async function withCode<T>(
  subject: string,
  load: () => Promise<T>,
  use: (code: T) => unknown,
): Promise<void> {
  const isCurrent = watchRun(runStore);
  try {
    const code = await loadCode(load);
    if (isCurrent()) await use(code);
  } catch (error) {
    if (!(error instanceof LoadError)) throw error;
    noticeLoadFailure(uiStore, naming(subject, error.message), () => withCode(subject, load, use));
  }
}
