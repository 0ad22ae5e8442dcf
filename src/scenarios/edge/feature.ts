/** The platform's first nodes are the cloud, and the others are devices on slow, intermittent links. */

import { nodeName } from "#beam/base/index.ts";
import type { InputRecord } from "#beam/world/input.ts";
import type { ParameterSpec, ParametersOf } from "#beam/world/scenario.ts";
import { RAFT_SETTINGS } from "#foundation/consensus/index.ts";
import { NODES_WITHOUT_GOSSIP } from "#mabeam/agents/core/index.ts";
import {
  DEFAULT_NODES,
  MAX_VOTERS,
  MAY_REPLICATE,
  NODES_WITHOUT_TRAFFIC,
  nameScores,
  type PlatformFeature,
  type PlatformParameters,
  SUPERVISION_SETTINGS,
} from "#mabeam/platform/index.ts";
import { ACTIONS } from "./actions.ts";
import { BUDGET_CHECKERS } from "./checkers/budgets.ts";
import { CATCH_UP_CHECKERS } from "./checkers/catch-up.ts";
import { manifest } from "./manifest.ts";
import {
  budgetOf,
  bytesPerSecondBetween,
  countEntriesPerAppend,
  fitsLink,
  listDevices,
} from "./model/budgets.ts";
import { radioTransports } from "./model/radio.ts";
import { edgeRole } from "./model/role.ts";
import { readDevices, takeEdgeSample } from "./readings.ts";
import { en } from "./text/en.ts";

function whole<Name extends string>(
  name: Name,
  title: string,
  [min, initial, max]: readonly [number, number, number],
) {
  return { name, title, initial, min, max, isWhole: true };
}

const PARAMETERS = [
  whole("memoryKilobytes", "Memory (kB)", [1, 160, 1_000_000]),
  whole("bandwidthKbps", "Bandwidth (kbit/s)", [16, 1_000, 1_000_000]),
  whole("batteryMillijoules", "Battery (mJ)", [1, 600, 1_000_000]),
  whole("chargeMilliwatts", "Charging power (mW)", [0, 30, 100_000]),
  { name: "onlineS", title: "Time online (s)", initial: 8, min: 0.1, max: 3_600 },
  { name: "offlineS", title: "Time offline (s)", initial: 6, min: 0.1, max: 3_600 },
  whole("outages", "Outages of each device", [0, 1_000, 1_000]),
  whole("cloudNodes", "Nodes in the cloud; the others are devices", [1, 3, 5]),
  { name: "meteredVotes", title: "Sending a majority vote costs energy", initial: true },
] as const satisfies readonly ParameterSpec[];

export type EdgeParameters = PlatformParameters & ParametersOf<typeof PARAMETERS>;

/** The devices' first outages are spread over one period online. */
function coverageOf(parameters: EdgeParameters): readonly InputRecord[] {
  const number = (name: keyof EdgeParameters): number => Number(parameters[name]);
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
      target: nodeName(number("cloudNodes") + device),
      onlineMs,
      offlineMs,
      count,
    },
  }));
}

/** Thirty years. With this feature no agent fails over, not even from a node in the cloud. */
const NEVER_US = 1e15;

export const FEATURE: PlatformFeature<EdgeParameters> = {
  ...manifest.platformFeature,
  // After the roles that may skip a trial, so that only one that runs is paid for.
  order: 1,
  parameters: PARAMETERS,
  defaults: { nodes: DEFAULT_NODES },
  campaignParameters: {
    nodes: 4,
    memoryKilobytes: 80,
    bandwidthKbps: 4_000,
    batteryMillijoules: 320,
    chargeMilliwatts: 40,
    onlineS: 4,
    offlineS: 2.5,
    outages: 1,
  },
  check: ({ nodes, cloudNodes }) =>
    Number(nodes) > Number(cloudNodes)
      ? undefined
      : `nodes (${nodes}) must be more than cloudNodes (${cloudNodes}), or there is no device`,
  hooks: ({ parameters }) => [
    // Absent devices must not cost the quorum.
    MAX_VOTERS.add(Number(parameters.cloudNodes)),
    // An unreachable node keeps its agents, so that offline training is not lost.
    SUPERVISION_SETTINGS.add({ failoverUs: NEVER_US, graceUs: NEVER_US }),
    RAFT_SETTINGS.add({ learnerAppendEntriesMax: countEntriesPerAppend(parameters) }),
    ...listDevices(parameters).map(NODES_WITHOUT_TRAFFIC.add),
    // A device's model travels only in its syncs, which keep to its budgets.
    ...listDevices(parameters).map(NODES_WITHOUT_GOSSIP.add),
    ...radioTransports(parameters),
    MAY_REPLICATE.add((from, to, checkpoint) =>
      fitsLink(checkpoint, bytesPerSecondBetween(parameters, from, to)),
    ),
  ],
  cluster: ({ parameters }) => ({ role: edgeRole(parameters) }),
  network: ({ parameters }) => ({
    linkBetween(from, to) {
      const bytesPerSecond = bytesPerSecondBetween(parameters, from, to);
      // Raft's messages must not wait behind a model, or behind a backlog of forwarded commands.
      return bytesPerSecond === undefined ? {} : { bytesPerSecond, priorityCast: "raft" };
    },
  }),
  nodeTitle: (parameters, node) => budgetOf(parameters, node) && "edge device",
  script: ({ parameters }) => coverageOf(parameters),
  checkers: [...BUDGET_CHECKERS, ...CATCH_UP_CHECKERS],
  actions: ACTIONS,
  messages: en,
  sample: takeEdgeSample,
  keyResults: ["agent", "size", "link", "battery", "tasks", "accuracy", "r2", "versionsBehind"],
  summarize: (nodes) => ({ devices: readDevices(nodes).map((device) => nameScores(nodes, device)) }),
};
