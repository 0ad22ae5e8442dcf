/** Calls a worker that has a script of its own through Comlink, with failures as values. */

import { type Remote, wrap } from "comlink";
import { err, type Result } from "../engine/base/index.ts";
import { loadFailure, naming } from "./load-code.ts";

export interface FailureWords {
  /** What could not be loaded, such as "the reader". */
  readonly subject: string;
  /** Stands before the message of a call that throws. */
  readonly failure: string;
}

/** It never rejects. Once the worker is terminated, it never settles. */
export type CallWorker<Api> = <T>(request: (api: Remote<Api>) => Promise<Result<T>>) => Promise<Result<T>>;

export const READER: FailureWords = { subject: "the reader", failure: "it could not be read" };

export function connectWorker<Api>(worker: Worker, { subject, failure }: FailureWords): CallWorker<Api> {
  const api = wrap<Api>(worker);
  const failed = new Promise<Result<never>>((resolve) => {
    worker.onerror = () => loadFailure().then(({ message }) => resolve(err(naming(subject, message))));
  });
  return (request) =>
    Promise.race([failed, request(api).catch((error: Error) => err(`${failure} (${error.message})`))]);
}
