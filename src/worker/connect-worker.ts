/** Calls a worker that has a script of its own, with failures as sentences for the user. */

import type { Remote } from "comlink";
import { err, type Result } from "#beam/base/index.ts";
import { isLoadFailure, naming, reasonOf } from "./load-code.ts";
import { connect, threadOf } from "./remote-worker.ts";

export interface FailureWords {
  /** What could not be loaded, such as "the reader". */
  readonly subject: string;
  /** Stands before the message of any other failure. */
  readonly failure: string;
}

export interface ScriptWorker<Api, Progress> {
  /** It never rejects. After `end` it never settles. */
  call<T>(
    request: (api: Remote<Api>) => Promise<Result<T>>,
    onProgress?: (progress: Progress) => void,
  ): Promise<Result<T>>;
  end(): void;
}

export const READER: FailureWords = { subject: "the reader", failure: "it could not be read" };

export function connectWorker<Api, Progress = never>(
  worker: Worker,
  { subject, failure }: FailureWords,
): ScriptWorker<Api, Progress> {
  const { call, end } = connect<Api, Progress>(threadOf(worker));
  const explain = (reason: string): string =>
    isLoadFailure(reason) ? naming(subject, reason) : `${failure} (${reason})`;
  return {
    call: (request, onProgress) =>
      call(request, onProgress).catch((error: unknown) => err(explain(reasonOf(error)))),
    end,
  };
}
