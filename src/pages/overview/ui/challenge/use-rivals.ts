/** Computes the agents' run and the run without tuning in a worker, while the visitor plays. */

import { useEffect, useMemo, useState } from "react";
import type { VariantSecond } from "../../../../analysis/variants/recorder.ts";
import type { RunSpec } from "../../../../host/compare-protocol.ts";
import { reasonOf } from "../../../../host/load-code.ts";
import { loadCompare } from "../../../../host/load-compare.ts";
import { useSession } from "../../../../web/shell/session-context.tsx";
import { useAssigns } from "../../../../web/state/hooks.ts";
import { ROUND, type Rules } from "../../view/challenge/rules.ts";
import { rivalsOf } from "../../view/challenge/score.ts";
import { openSpecOf } from "./commands.ts";

export type RivalSeconds = readonly NonNullable<VariantSecond["details"]>[];

interface Rivals {
  /** Their specs as JSON. */
  readonly key: string;
  /** The agents' run, and the one without tuning. They grow until the end of the round. */
  readonly runs: readonly RivalSeconds[];
  readonly problem?: string;
}

/** Another try, or a return from another page, has the same rivals. */
let finished: Rivals | undefined;

/** The runs take turns, so that their figures can be compared early. */
async function compute(key: string, signal: AbortSignal, report: (rivals: Rivals) => void): Promise<void> {
  const specs = JSON.parse(key) as readonly RunSpec[];
  const client = await loadCompare();
  let runs: readonly RivalSeconds[] = specs.map(() => []);
  try {
    while (!signal.aborted) {
      const fromS = Math.min(...runs.map(({ length }) => length));
      if (fromS >= ROUND.endS) {
        finished = { key, runs };
        return;
      }
      const at = runs.findIndex(({ length }) => length === fromS);
      const variant = specs[at] as RunSpec;
      const reply = await client.advanceVariant({
        id: String(at),
        variant,
        fromS,
        untilS: ROUND.endS,
        hasDetails: true,
      });
      const problem = reply.ok ? reply.value.problem : reply.error;
      if (!reply.ok || problem !== undefined) throw new Error(problem);
      runs = runs.with(at, [
        ...(runs[at] ?? []),
        ...reply.value.seconds.flatMap(({ details }) => details ?? []),
      ]);
      report({ key, runs });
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
      report({ key, runs: [], problem: reasonOf(error) }),
    );
    return () => stop.abort();
  }, [key, hasFailed]);
  return { runs: [], ...rivals, retry: () => setNewest(undefined) };
}
