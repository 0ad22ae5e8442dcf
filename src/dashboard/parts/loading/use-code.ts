/**
 * Code that a component needs, fetched when it first renders.
 *
 * Why not `lazy` and `Suspense`: `lazy` keeps a failure for ever, and once a fallback has been shown, `Suspense` holds back
 * the result for up to 300 ms.
 */
import { useLayoutEffect, useState } from "react";
import { LoadError, loadCode, prefetchCode } from "#worker/load-code.ts";
import { awaitRetry } from "../../state/retry.ts";

/** Its identity is the key of what it has loaded, so declare it once, outside the component. */
export type Loader<T> = () => Promise<T | undefined>;

export interface Code<T> {
  /** Undefined while it is loading, and after a failure. */
  readonly code: T | undefined;
  /** Why it could not be loaded, for `LoadFailure`. */
  readonly failure: string | undefined;
}

const loaded = new WeakMap<Loader<unknown>, unknown>();

async function fetchOnce(load: Loader<unknown>, isNeeded: boolean): Promise<void> {
  const code = await (isNeeded ? loadCode(load) : prefetchCode(load));
  if (loaded.get(load) === undefined) loaded.set(load, code);
}

/** Fetches ahead, so that `useCode` has the code at its first render. */
export function preload(load: Loader<unknown>): Promise<void> {
  return fetchOnce(load, false);
}

/** Code that is not needed yet is fetched too, but without retries and without reporting a failure. */
export function useCode<T>(load: Loader<T>, isNeeded = true): Code<T> {
  const code = loaded.get(load) as T | undefined;
  const [outcome, setOutcome] = useState<{ readonly error?: unknown }>();
  useLayoutEffect(() => {
    if (code !== undefined) return undefined;
    let isWanted = true;
    const attempt = (): Promise<unknown> =>
      fetchOnce(load, isNeeded).then(
        () => isWanted && setOutcome({}),
        (error: unknown) => isWanted && setOutcome({ error }),
      );
    void attempt();
    const stop = awaitRetry(attempt);
    return () => {
      isWanted = false;
      setOutcome(undefined);
      stop();
    };
  }, [load, isNeeded, code]);
  const error = code === undefined ? outcome?.error : undefined;
  if (error !== undefined && !(error instanceof LoadError)) throw error;
  return { code, failure: error?.message };
}
