/** The clusters of hierarchical consensus, with the representatives that the coordinator has asked. */

import type { PlatformParameters, SessionReading } from "#mabeam/platform/index.ts";
import { agentsIn, COORDINATOR, clustersOf, KEEP_ALIVE, verdictIn } from "#mabeam/protocols/index.ts";
import type { Elector } from "#mabeam/variables/index.ts";
import type { ClusterRow } from "./assigns.ts";

/** Empty under other protocols, and where one cluster holds everybody. */
export function clusterRowsOf(
  { protocol, clusterSize }: PlatformParameters,
  electorate: readonly Elector[],
  { messages, votes }: Pick<SessionReading, "messages" | "votes"> = { messages: [], votes: [] },
): readonly ClusterRow[] {
  if (protocol !== "hierarchical" || electorate.length <= Number(clusterSize)) return [];
  const counted = votes.flatMap(({ agent, stage, decision }) =>
    stage === "counted" && decision !== null ? [{ agent, decision }] : [],
  );
  return clustersOf(electorate, Number(clusterSize)).map((cluster) => {
    const agents = agentsIn(cluster);
    const delegations = messages.filter(({ kind, to }) => kind === "delegate" && agents.includes(to));
    const asked = delegations
      .filter(({ from }) => from === COORDINATOR)
      .filter(({ to }, at, all) => all.findIndex((one) => one.to === to) === at)
      .map(({ to, sentUs }, _, [first]) => ({ agent: to, afterUs: sentUs - (first?.sentUs ?? 0) }));
    const report = messages.find(
      ({ from, to, kind, receivedUs }) =>
        to === COORDINATOR && kind !== KEEP_ALIVE && receivedUs !== null && agents.includes(from),
    );
    const isNested = typeof cluster !== "string" && cluster.some((member) => typeof member !== "string");
    return {
      groups: isNested ? cluster.map(agentsIn) : [agents],
      representatives: asked.length > 0 ? asked : [{ agent: agents[0] ?? "", afterUs: 0 }],
      deputies: delegations.flatMap(({ from, to }) => (from === COORDINATOR ? [] : to)),
      reporter: report?.from ?? null,
      verdict: verdictIn(cluster, counted) ?? null,
    };
  });
}
