/** What the load balancer measures of the requests that have ended. */

import { EMPTY_HISTOGRAM, type Histogram, recordValue } from "../../../engine/numeric/index.ts";

export type FailureCause = "noEndpoint" | "connection" | "timeout" | "serverError" | "badRequest";

export type Traffic = {
  /** Of the requests that succeeded, from the client's send to its response. */
  readonly latencyUs: Histogram;
  readonly failed: number;
  readonly failures: Readonly<Record<FailureCause, number>>;
};

export const NO_TRAFFIC: Traffic = {
  latencyUs: EMPTY_HISTOGRAM,
  failed: 0,
  failures: { noEndpoint: 0, connection: 0, timeout: 0, serverError: 0, badRequest: 0 },
};

export function countSuccess(traffic: Traffic, latencyUs: number): Traffic {
  return { ...traffic, latencyUs: recordValue(traffic.latencyUs, latencyUs) };
}

export function countFailure(traffic: Traffic, cause: FailureCause, count = 1): Traffic {
  const failures = { ...traffic.failures, [cause]: traffic.failures[cause] + count };
  return { ...traffic, failed: traffic.failed + count, failures };
}
