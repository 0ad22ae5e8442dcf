/**
 * The one loader of code that is fetched on first use, in the page and in its workers:
 *
 *     const module = await loadCode(() => import(path));
 *
 * It retries a failed download, and then rejects with a `LoadError` whose message is fit to show. Components and event
 * handlers use `lazyComponent` and `withCode` (dashboard/parts/loading/), which also show the failure.
 */

import { err, ok, type Result } from "#beam/base/index.ts";

export type LoadProblem = "offline" | "new-version" | "left-out" | "failed";

const SUBJECT = "Part of the app";
/** Every `LoadError` begins with it, so one can be recognised after it has crossed from a worker as text. */
export const NOT_LOADED = `${SUBJECT} could not be loaded`;

const REASONS: Readonly<Record<LoadProblem, string>> = {
  offline: "you are offline, or the server is down.",
  "new-version": "the site has a new version. Try again to update; your work is kept.",
  "left-out": "this published site leaves it out, or the download failed.",
  failed: "the download failed.",
};

const RETRY_DELAYS_MS = [200, 800];

export class LoadError extends Error {}

/** What only the page can do. A worker has none, and its failures are explained when they reach the page. */
export interface LoadRecovery {
  /** Finds out why a download failed. It stays pending while the page reloads into a new version. */
  diagnose(): Promise<LoadProblem>;
}

let recovery: LoadRecovery | undefined;

export function setLoadRecovery(given: LoadRecovery | undefined): void {
  recovery = given;
}

export async function loadCode<T>(load: () => Promise<T>): Promise<T> {
  for (let attempt = 0; ; attempt++) {
    try {
      return await load();
    } catch (error) {
      if (!isDownloadError(error)) throw error;
      const delayMs = RETRY_DELAYS_MS[attempt];
      if (delayMs === undefined) throw await loadFailure(error);
      await new Promise((resolve) => setTimeout(resolve, delayMs));
    }
  }
}

/** `loadCode` for callers that return failures as values. */
export async function tryLoadCode<T>(load: () => Promise<T>): Promise<Result<T>> {
  try {
    return ok(await loadCode(load));
  } catch (error) {
    if (error instanceof LoadError) return err(error.message);
    throw error;
  }
}

/** For code that nobody is waiting for: one attempt, whose failure neither shows nor updates the page. */
export function prefetchCode<T>(load: () => Promise<T>): Promise<T | undefined> {
  return load().catch(() => undefined);
}

/** The error for a download that has failed for good, also where it was no `import()`, such as a worker's script. */
export async function loadFailure(cause?: unknown): Promise<LoadError> {
  return new LoadError(`${NOT_LOADED}: ${REASONS[(await recovery?.diagnose()) ?? "failed"]}`, { cause });
}

/** A data file of the build, with the retries and errors of `loadCode`. */
export function loadBytes(address: URL | string): Promise<Uint8Array> {
  return loadCode(async () => {
    const response = await fetch(address);
    if (!response.ok) throw new TypeError(`the server answered ${response.status}`);
    return new Uint8Array(await response.arrayBuffer());
  });
}

export function isLoadFailure(message: string): boolean {
  return message.includes(NOT_LOADED);
}

/** A worker's error as the page shows it: a failed download gets its reason. */
export async function explained(message: string): Promise<string> {
  return isLoadFailure(message) ? (await loadFailure()).message : message;
}

/** The message of a worker's error or error event. A sandbox may send anything in its place. */
export function reasonOf(error: unknown): string {
  const message = (error as { readonly message?: unknown } | null | undefined)?.message;
  return typeof message === "string" && message !== "" ? message : "no reason given.";
}

/** The message of a `LoadError` with a subject such as "The editor". */
export function naming(subject: string, message: string): string {
  return message.replace(SUBJECT, subject);
}

/** `import()` and `fetch` reject with a `TypeError`. Vite has an error of its own for a chunk's style sheet. */
function isDownloadError(error: unknown): boolean {
  return error instanceof TypeError || (error instanceof Error && error.message.includes("preload CSS"));
}
