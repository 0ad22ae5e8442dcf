/**
 * registers: five Raft servers, and ten clients that read and write registers through them. The clients' history is recorded
 * and checked for linearizability.
 */

import { summaryIn } from "#analysis/catalog.ts";
import { inviteToKillLeader } from "#analysis/run/invitations.ts";
import type { Mfa, Term } from "#beam/kernel/index.ts";
import { CORE_MODULES, defineSupervisor } from "#beam/otp/index.ts";
import { NETWORK_CHECKERS } from "#beam/world/checkers/network/index.ts";
import { SUPERVISION_CHECKERS } from "#beam/world/checkers/supervision/index.ts";
import { ROOT } from "#beam/world/root.ts";
import type { ParameterSpec, ParametersOf, Scenario } from "#beam/world/scenario.ts";
import {
  CONSENSUS,
  CONSENSUS_ACTIONS,
  type ConsensusArgs,
  consensusModule,
  RAFT_CHECKERS,
} from "#foundation/consensus/index.ts";
import { manifest } from "../manifest.ts";
import { REGISTERS, REGISTERS_MACHINE } from "../model/register-machine.ts";
import { type Rota, stewardChild } from "../model/steward.ts";
import { type ClientConfig, clientChild, REGISTER_CLIENT_MODULE } from "../model/workload.ts";

const NODES = 5;

type Timing = Omit<ConsensusArgs, "machine" | "members">;

type NodeConfig = {
  readonly clients: readonly ClientConfig[];
  readonly timing: Timing;
  readonly rota?: Rota;
};

const registersRoot = defineSupervisor("registers_root", (_ctx, { clients, timing, rota }: NodeConfig) => [
  "ok",
  [
    { strategy: "one_for_one", intensity: 12, period: 30 },
    [
      {
        id: CONSENSUS,
        start: [
          "gen_server",
          "start_link",
          [
            CONSENSUS,
            { machine: REGISTERS, members: Array.from({ length: NODES }, (_, i) => i), ...timing },
            { name: CONSENSUS },
          ],
        ],
      },
      ...clients.map(clientChild),
      ...(rota === undefined ? [] : [stewardChild(rota)]),
    ],
  ],
]);

function clientsOf(node: number, parameters: RegistersParameters): readonly ClientConfig[] {
  const perNode = Number(parameters.clientsPerNode);
  return Array.from({ length: perNode }, (_, i) => ({
    name: `c${node * perNode + i + 1}`,
    keys: Number(parameters.keys),
    thinkUs: Math.round(Number(parameters.thinkMs) * 1_000),
    timeoutUs: Math.round(Number(parameters.timeoutMs) * 1_000),
    staleReadsPercent: Number(parameters.staleReadsPercent),
    indexReadsPercent: Number(parameters.indexReadsPercent ?? 0),
    leaseReadsPercent: Number(parameters.leaseReadsPercent ?? 0),
  }));
}

/** `timing` overrides the consensus server's defaults. With `rota`, a steward on this node applies those membership changes. */
export function registersBoot(
  node: number,
  parameters: RegistersParameters,
  timing: Timing = {},
  rota?: Rota,
): Mfa {
  const clients = clientsOf(node, parameters);
  const snapshotEntries = Number(parameters.snapshotEntries);
  const compaction = {
    snapshotEntries,
    keptEntries: Math.floor(snapshotEntries / 2),
    // Each client has one command in flight, so a node never has more than a few.
    uncommittedEntriesMax: 128,
  };
  return [
    "root",
    "start",
    ["registers_root", { clients, timing: { ...compaction, ...timing }, ...(rota && { rota }) } as Term],
  ];
}

const PARAMETERS = [
  { name: "clientsPerNode", title: "Clients per node", initial: 2, min: 1, max: 10, isWhole: true },
  { name: "keys", title: "Registers", initial: 3, min: 1, max: 100, isWhole: true },
  { name: "thinkMs", title: "Pause between operations (ms)", initial: 60, min: 0, max: 60_000 },
  {
    name: "timeoutMs",
    title: "Request timeout (ms)",
    initial: 1_000,
    min: 10,
    max: 60_000,
  },
  {
    name: "snapshotEntries",
    title: "Log entries between snapshots",
    initial: 512,
    min: 1,
    max: 100_000,
    isWhole: true,
  },
  {
    name: "staleReadsPercent",
    title: "Stale reads (% of operations)",
    initial: 0,
    min: 0,
    max: 100,
  },
  {
    name: "indexReadsPercent",
    title: "ReadIndex reads (% of linearizable reads)",
    initial: 40,
    min: 0,
    max: 100,
  },
  {
    name: "leaseReadsPercent",
    title: "Lease reads (% of linearizable reads)",
    initial: 20,
    min: 0,
    max: 100,
  },
] as const satisfies readonly ParameterSpec[];

export type RegistersParameters = ParametersOf<typeof PARAMETERS>;

export const registersScenario: Scenario<RegistersParameters> = {
  ...summaryIn(manifest, "registers"),
  recordsHistory: true,
  nodes: NODES,
  link: {
    latencyUs: { kind: "shifted_exponential", shift: 2_000, mean: 3_000 },
    minUs: 2_000,
    lossPpm: 0,
  },
  schedulers: 2,
  handlerCostUs: 20,
  parameters: PARAMETERS,
  campaignParameters: { snapshotEntries: 100, leaseReadsPercent: 40 },
  resources: [],
  actions: CONSENSUS_ACTIONS,
  checkers: [...RAFT_CHECKERS, ...SUPERVISION_CHECKERS, ...NETWORK_CHECKERS],
  code: () => [
    ...CORE_MODULES,
    ROOT,
    registersRoot,
    consensusModule,
    REGISTERS_MACHINE,
    REGISTER_CLIENT_MODULE,
  ],
  boot: (node, parameters) => registersBoot(node, parameters),
  invitation: inviteToKillLeader,
};
