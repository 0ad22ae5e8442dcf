/** Computes the agents' run and the run without tuning in a worker of their own, while the visitor plays. */

import { useEffect, useMemo, useState } from "react";
import { SECOND_US } from "../../../../engine/base/index.ts";
import type { MeasuredTraffic, RunSpec } from "../../../../host/compare-protocol.ts";
import { loadCompare } from "../../../../host/load-compare.ts";
import { useSession } from "../../../../web/shell/session-context.tsx";
import { useAssigns } from "../../../../web/state/hooks.ts";
import { ROUND, type Rules } from "../../view/challenge/rules.ts";
import { rivalsOf } from "../../view/challenge/score.ts";
import { openSpecOf } from "./commands.ts";

interface Rivals extends Pick<MeasuredTraffic, "runs" | "goals"> {
  /** Their specs as JSON. */
  readonly key: string;
  readonly problem?: string;
}

/** Another try, or a return from another page, has the same rivals. */
let finished: Rivals | undefined;

async function compute(key: string, signal: AbortSignal, report: (rivals: Rivals) => void): Promise<void> {
  const client = await loadCompare();
  try {
    while (!signal.aborted && finished?.key !== key) {
      const reply = await client.measureTraffic(
        JSON.parse(key) as readonly RunSpec[],
        ROUND.endS * SECOND_US,
      );
      if (!reply.ok) throw new Error(reply.error);
      const rivals = { key, runs: reply.value.runs, goals: reply.value.goals };
      if (reply.value.isThere) finished = rivals;
      report(rivals);
    }
  } finally {
    client.end();
  }
}

export function useRivals(rules: Rules): Omit<Rivals, "key"> & { readonly retry: () => void } {
  const session = useSession();
  const inputs = useAssigns("timeline", (timeline) => timeline.inputs);
  const key = useMemo(() => {
    const player = inputs && openSpecOf(session);
    return player && JSON.stringify(rivalsOf(player, rules));
  }, [session, rules, inputs]);
  const [newest, setNewest] = useState(finished);
  const rivals = newest?.key === key ? newest : undefined;
  const hasFailed = rivals?.problem !== undefined;
  useEffect(() => {
    if (key === null || hasFailed) return undefined;
    if (finished?.key === key) return setNewest(finished);
    const stop = new AbortController();
    const report = (next: Rivals): void => void (stop.signal.aborted || setNewest(next));
    compute(key, stop.signal, report).catch((error: unknown) =>
      report({ key, runs: [], goals: [], problem: error instanceof Error ? error.message : String(error) }),
    );
    return () => stop.abort();
  }, [key, hasFailed]);
  return { runs: [], goals: [], ...rivals, retry: () => setNewest(undefined) };
}
