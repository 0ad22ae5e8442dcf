/** The liveness of the search, judged by the requests that each node serves and by the values that it really runs on. */

import type { Node } from "#beam/kernel/index.ts";
import { readAgentStates, readServerState } from "../../../platform/readings/team.ts";
import { readBehaviour } from "../../../protocols/index.ts";
import { eventsIn, excessOverBudgets, outcomesIn, readingOf } from "../../measure/index.ts";
import { isFree } from "../../memory/index.ts";
import { type Heard, type Loop, type LoopView, loopOf, SEARCH_OFF, TUNER } from "../../model/index.ts";
import { isNumeric } from "../../search/index.ts";
import type { Coordinating } from "../node/coordinator.ts";
import { lastingChecker } from "./observers.ts";

/** Whether over two thirds of a node's events in the last 4 s were bad, beyond the error budgets. A few events show nothing. */
function isInOutage({ slos }: Loop, { node, windows }: Heard): boolean {
  const readings = windows.slice(-8).map((one) => readingOf(node, one, []));
  const measured = slos.filter((slo) => eventsIn(outcomesIn(slo, readings)) >= 20);
  return excessOverBudgets(measured, readings) > 2 / 3;
}

/** Whether every agent works, and they may search the whole range of a variable that settles within 10 s. */
function canSearch(nodes: readonly Node[], { studies }: Loop, view: LoopView): boolean {
  const agents = [...readAgentStates(nodes).values()];
  const variables = studies.flatMap((one) => (one.settleUs <= 10_000_000 ? one.variables : []));
  const hasRange = ({ spec }: (typeof variables)[number]): boolean => isNumeric(spec) && spec.min < spec.max;
  return (
    agents.some(({ settings }) => settings.trialEveryTasks !== 0) &&
    agents.every(({ isSuspended, spec }) => !isSuspended && readBehaviour(nodes, spec.id) === "correct") &&
    variables.some((one) => isFree(view, one) && hasRange(one) && !one.candidates && !one.validate)
  );
}

export const keepsTrying = lastingChecker(
  { id: "tuning_keeps_trying", title: "In a lasting outage, some node tries other values within 45 s." },
  {
    // An outage gets time to pass by itself, and a slow change time to show.
    graceUs: 45_000_000,
    find(nodes) {
      const loop = loopOf(nodes[0] as Node);
      if (loop.studies.length === 0 || SEARCH_OFF.valuesIn(nodes[0] as Node).length > 0) return undefined;
      const servers = nodes.flatMap((node) => readServerState<Coordinating>(node, TUNER) ?? []);
      const leader = servers.find(({ log }) => log.isLeader);
      const heard = leader?.coordinator.heard ?? [];
      // A trial needs the log and several nodes, so the leader must hear all of them.
      const areHeard = heard.every(({ atUs }) => heard.every((other) => other.atUs - atUs < 1_000_000));
      if (leader === undefined || !areHeard || heard.length < Math.max(2, loop.nodes)) return [];
      const { length } = heard.filter((one) => isInOutage(loop, one));
      if (2 * length <= loop.nodes || !canSearch(nodes, loop, leader.view)) return [];
      const names = loop.studies.flatMap(({ variables }) => variables.map(({ spec }) => spec.name));
      const key = heard.map(({ windows }) => names.map((name) => windows.at(-1)?.point[name])).join();
      return [{ key, text: `${length} nodes are in an outage, and none has tried other values for 45 s` }];
    },
  },
);
