/** edge: the platform's first nodes are the cloud, and the others are devices on slow, intermittent links. */

import { summaryIn } from "../../../analysis/catalog.ts";
import type { InputRecord } from "../../../engine/world/input.ts";
import type { ParameterSpec, Parameters, Scenario } from "../../../engine/world/scenario.ts";
import { extendPlatform } from "../../platform/index.ts";
import { ACTIONS } from "../actions.ts";
import { BUDGET_CHECKERS } from "../checkers/budgets.ts";
import { CATCH_UP_CHECKERS } from "../checkers/catch-up.ts";
import { manifest } from "../manifest.ts";
import { budgetOf } from "../model/budgets.ts";
import { pinToDevices } from "../model/pin-to-devices.ts";
import { edgeRole } from "../model/role.ts";
import { readDevices, takeEdgeSample } from "../readings.ts";
import { en } from "../text/en.ts";

function whole(name: string, title: string, [min, initial, max]: readonly [number, number, number]) {
  return { name, title, initial, min, max, isWhole: true };
}

const PARAMETERS: readonly ParameterSpec[] = [
  whole("memoryKilobytes", "Memory (kB)", [1, 160, 1_000_000]),
  whole("bandwidthKbps", "Bandwidth (kbit/s)", [16, 1_000, 1_000_000]),
  whole("batteryMillijoules", "Battery (mJ)", [1, 600, 1_000_000]),
  whole("chargeMilliwatts", "Charging power (mW)", [0, 30, 100_000]),
  { name: "onlineS", title: "Time online (s)", initial: 8, min: 0.1, max: 3_600 },
  { name: "offlineS", title: "Time offline (s)", initial: 6, min: 0.1, max: 3_600 },
  whole("outages", "Outages of each device", [0, 1_000, 1_000]),
  whole("cloudNodes", "Nodes in the cloud; the others are devices", [1, 3, 5]),
];

/** The devices' first outages are spread over one period online. */
function coverageOf(parameters: Parameters): readonly InputRecord[] {
  const number = (name: string): number => Number(parameters[name]);
  const [count, onlineMs, offlineMs] = [
    number("outages"),
    number("onlineS") * 1_000,
    number("offlineS") * 1_000,
  ];
  const devices = number("nodes") - number("cloudNodes");
  return Array.from({ length: count > 0 ? devices : 0 }, (_, device) => ({
    atUs: Math.round((1_000 * onlineMs * (device + 1)) / (devices + 1)),
    action: {
      kind: "intermittent_coverage",
      target: `n${number("cloudNodes") + device + 1}`,
      onlineMs,
      offlineMs,
      count,
    },
  }));
}

const base = extendPlatform({
  summary: summaryIn(manifest, "edge"),
  parameters: PARAMETERS,
  defaults: { nodes: 6, agentsPerNode: 1 },
  campaignParameters: {
    ...{ nodes: 4, memoryKilobytes: 80, bandwidthKbps: 4_000, batteryMillijoules: 160, chargeMilliwatts: 10 },
    ...{ onlineS: 4, offlineS: 2.5, outages: 1 },
  },
  cluster: ({ parameters }) => ({ role: edgeRole(parameters) }),
  checkers: [...BUDGET_CHECKERS, ...CATCH_UP_CHECKERS],
  actions: ACTIONS,
  messages: en,
  sample: takeEdgeSample,
  summarize: (nodes) => ({ devices: readDevices(nodes) }),
});

const edge: Scenario = {
  ...base,
  // Other protocols have agents measure values outside a vote, where the role cannot hold them to their budgets.
  parameters: base.parameters.map((spec) =>
    spec.name === "protocol" ? { ...spec, choices: ["majority"] } : spec,
  ),
  code(parameters, resources) {
    const [, , [root]] = base.boot(0, parameters);
    const cloudNodes = Number(parameters["cloudNodes"]);
    return base
      .code(parameters, resources)
      .map((one) => (one.name === root ? pinToDevices(one, cloudNodes) : one));
  },
  withParameters: (parameters) => ({
    script: coverageOf(parameters),
    linkBetween(from, to) {
      const rates = [from, to].flatMap((node) => budgetOf(parameters, node)?.bytesPerSecond ?? []);
      return rates.length === 0 ? {} : { bytesPerSecond: Math.min(...rates) };
    },
  }),
  checkFiles(parameters, resources) {
    const { nodes, cloudNodes } = parameters;
    if (Number(nodes) > Number(cloudNodes)) return base.checkFiles?.(parameters, resources);
    return `nodes (${nodes}) must be more than cloudNodes (${cloudNodes}), or there is no device`;
  },
};

export const SCENARIOS: readonly Scenario[] = [edge];
