/** What is counted of the requests from outside the cluster. */

import { EMPTY_HISTOGRAM, type Histogram, recordValue } from "#beam/numeric/index.ts";

export type FailureCause = "noEndpoint" | "connection" | "timeout" | "serverError" | "badRequest";

export type ClientCounts = {
  readonly sent: number;
  /** Of the requests that succeeded, from the client's send to its response. */
  readonly latencyUs: Histogram;
  /** Those that succeeded, but took longer than the latency objective. */
  readonly late: number;
  readonly failed: number;
  readonly failures: Readonly<Record<FailureCause, number>>;
};

export const NO_COUNTS: ClientCounts = {
  latencyUs: EMPTY_HISTOGRAM,
  failed: 0,
  failures: { noEndpoint: 0, connection: 0, timeout: 0, serverError: 0, badRequest: 0 },
  sent: 0,
  late: 0,
};

/** The status and the text of the errors that the load balancer answers itself. */
export const BALANCER_ERRORS: Readonly<
  Record<Exclude<FailureCause, "serverError" | "badRequest">, readonly [number, string]>
> = {
  noEndpoint: [503, "no node is ready for requests"],
  connection: [502, "the connection to the gateway was refused or closed"],
  timeout: [504, "the gateway did not answer in time"],
};

/** A malformed request is the caller's mistake. */
export function failedValidOf({ failed, failures }: ClientCounts): number {
  return failed - failures.badRequest;
}

export function countSuccess(counts: ClientCounts, latencyUs: number): ClientCounts {
  return { ...counts, latencyUs: recordValue(counts.latencyUs, latencyUs) };
}

export function countFailure(counts: ClientCounts, cause: FailureCause, count = 1): ClientCounts {
  const failures = { ...counts.failures, [cause]: counts.failures[cause] + count };
  return { ...counts, failed: counts.failed + count, failures };
}
