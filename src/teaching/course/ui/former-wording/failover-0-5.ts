/** What the Failover page of 0.5.0 said while a node was suspected. */

import { listed } from "../../../../engine/base/index.ts";
import type { FormerInput, FormerWords } from "./releases.ts";

export function formerWords({ assigns: { cluster, history } }: FormerInput<"failover">): FormerWords {
  if (history === null || history.leases !== null || !history.showsJobs) return {};
  const leaders = Object.values(cluster.nodes).filter(
    ({ id, status, election }) => status === "up" && election?.leader === id,
  );
  const open = history.silences.filter(({ untilUs }) => untilUs === null);
  if (leaders.length > 1 || open.length === 0) return {};
  const causes = new Set(
    open.map(
      ({ node, heardUs, suspectedUs }) =>
        history.outages.findLast(
          ({ nodes, fromUs, toUs }) =>
            nodes.includes(node) && fromUs <= suspectedUs && (toUs ?? suspectedUs) >= heardUs,
        )?.kind,
    ),
  );
  const [cause] = causes;
  const [them, they] = open.length === 1 ? ["it", "it is"] : ["them", "they are"];
  const truth =
    causes.size === 1 && (cause === "paused" || cause === "cut off")
      ? `, although ${they} only ${cause}`
      : "";
  const names = listed(open.map(({ node }) => node));
  const jobs = cluster.standing.jobs ?? "";
  return {
    outcome: `${history.observer} hears nothing from ${names} and suspects ${them}${truth}. ${jobs}`.trim(),
  };
}
