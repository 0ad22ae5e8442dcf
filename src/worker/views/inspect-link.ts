/** The inspector's page of a link between two nodes. */

import { formatDuration, formatNumber } from "#analysis/figures/numbers.ts";
import type { Run } from "#analysis/run/run.ts";
import { nodeName } from "#beam/base/index.ts";
import type { InspectorAssigns } from "../assigns/views.ts";

export function inspectLink(run: Run, [a, b]: readonly [number, number]): InspectorAssigns {
  const { network, nowUs } = run.world;
  const id = `${nodeName(Math.min(a, b))}-${nodeName(Math.max(a, b))}`;
  const forward = network.link(a, b);
  const back = network.link(b, a);
  const cut = network.isCut(a, b);
  const underWay = run.world.flights
    .since(nowUs)
    .filter(
      (flight) =>
        !flight.lost && ((flight.from === a && flight.to === b) || (flight.from === b && flight.to === a)),
    );
  return {
    target: id,
    kind: "link",
    title: `Link ${id}`,
    subtitle: cut ? "Cut: all messages are dropped in both directions" : "Up",
    gone: null,
    facts: [
      { name: "Mean latency", value: formatDuration(network.meanLatencyUs(a, b)), target: null },
      { name: "Loss", value: formatNumber(forward.model.lossPpm / 1e4, "%"), target: null },
      {
        name: `Sent ${nodeName(a)} → ${nodeName(b)}`,
        value: `${forward.sent}, lost ${forward.lost}`,
        target: null,
      },
      {
        name: `Sent ${nodeName(b)} → ${nodeName(a)}`,
        value: `${back.sent}, lost ${back.lost}`,
        target: null,
      },
      { name: "In flight", value: String(underWay.length), target: null },
      { name: "Endpoints", value: nodeName(a), target: nodeName(a) },
      { name: "", value: nodeName(b), target: nodeName(b) },
    ],
    sections: [],
    actions: [
      cut
        ? { label: "Heal link", key: "C", danger: false, action: { kind: "heal_link", target: id } }
        : { label: "Cut link", key: "C", danger: true, action: { kind: "cut_link", target: id } },
      forward.model.lossPpm === 0
        ? {
            label: "Add 20% loss",
            key: null,
            danger: true,
            action: { kind: "loss", target: id, percent: 20 },
          }
        : {
            label: "Remove loss",
            key: null,
            danger: false,
            action: { kind: "loss", target: id, percent: 0 },
          },
    ],
    why: null,
  };
}
