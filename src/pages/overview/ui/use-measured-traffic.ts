/** Computes other runs in a worker of their own, for what their clients get. */

import { useEffect, useState } from "react";
import type { MeasuredTraffic, RunSpec } from "../../../host/compare-protocol.ts";
import { loadCompare } from "../../../host/load-compare.ts";

/** The runs' specs and their end, as JSON. */
type Key = string;

interface Measured extends MeasuredTraffic {
  readonly key: Key;
  readonly problem?: string;
}

const NOTHING: MeasuredTraffic = { runs: [], goals: [], isThere: false };

/** Another try, or a return from another page, has the same runs. */
let finished: Measured | undefined;

async function compute(key: Key, signal: AbortSignal, report: (measured: Measured) => void): Promise<void> {
  const [specs, untilUs] = JSON.parse(key) as [readonly RunSpec[], number];
  const client = await loadCompare();
  try {
    while (!signal.aborted && finished?.key !== key) {
      const reply = await client.measureTraffic(specs, untilUs);
      if (!reply.ok) throw new Error(reply.error);
      const measured = { key, ...reply.value };
      if (measured.isThere) finished = measured;
      report(measured);
    }
  } finally {
    client.end();
  }
}

/** The runs' seconds grow until `isThere`. */
export function useMeasuredTraffic(
  specs: readonly RunSpec[] | null,
  untilUs: number,
): Omit<Measured, "key"> & { readonly retry: () => void } {
  const key = specs && JSON.stringify([specs, untilUs]);
  const [newest, setNewest] = useState(finished);
  const measured = newest?.key === key ? newest : undefined;
  const hasFailed = measured?.problem !== undefined;
  useEffect(() => {
    if (key === null || hasFailed) return undefined;
    if (finished?.key === key) return setNewest(finished);
    const stop = new AbortController();
    const report = (next: Measured): void => void (stop.signal.aborted || setNewest(next));
    compute(key, stop.signal, report).catch((error: unknown) =>
      report({ ...NOTHING, key, problem: error instanceof Error ? error.message : String(error) }),
    );
    return () => stop.abort();
  }, [key, hasFailed]);
  return { ...NOTHING, ...measured, retry: () => setNewest(undefined) };
}
