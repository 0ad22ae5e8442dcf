/** Computes the agents' run and the run without tuning, while the visitor plays. */

import { useMemo } from "react";
import { SECOND_US } from "../../../../engine/base/index.ts";
import { useSession } from "../../../../web/shell/session-context.tsx";
import { useAssigns } from "../../../../web/state/hooks.ts";
import { ROUND, type Rules } from "../../view/challenge/rules.ts";
import { rivalsOf } from "../../view/challenge/score.ts";
import { useMeasuredTraffic } from "../use-measured-traffic.ts";
import { openSpecOf } from "./commands.ts";

export function useRivals(rules: Rules): ReturnType<typeof useMeasuredTraffic> {
  const session = useSession();
  const inputs = useAssigns("timeline", (timeline) => timeline.inputs);
  const specs = useMemo(() => {
    const player = inputs && openSpecOf(session);
    return player && rivalsOf(player, rules);
  }, [session, rules, inputs]);
  return useMeasuredTraffic(specs, ROUND.endS * SECOND_US);
}
