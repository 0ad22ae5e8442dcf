/**
 * consensus-five: five servers of the replicated log, a register behind them, and on every node a client that writes to
 * it. Nothing else, so that a campaign gets through very many seeds; not in the menu of the page.
 *
 * The client is registered as "variables", the name that takes proposals: bursts and herds reach it.
 */

import { type Context, isTagged, type Module, type Term } from "#beam/kernel/index.ts";
import {
  CORE_MODULES,
  defineServer,
  defineSupervisor,
  type NoreplyResult,
  noreply,
  started,
} from "#beam/otp/index.ts";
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
  type StateMachine,
  submitAsync,
} from "#foundation/consensus/index.ts";
import { VARIABLE_ACTIONS } from "#mabeam/variables/index.ts";

const NODES = 5;
const MACHINE = "register_machine";
const CLIENT = "register_client";
const ANSWER_WITHIN_US = 400_000;

type Register = { readonly value: Term; readonly writes: number };

const machine: StateMachine<Register> = {
  name: MACHINE,
  initial: { value: null, writes: 0 },
  apply: ({ value, writes }, { command }) => {
    if (!isTagged(command, "write")) return { state: { value, writes }, answer: "bad_command", notices: [] };
    return { state: { value: command[1], writes: writes + 1 }, answer: ["was", value, writes], notices: [] };
  },
};

type Client = {
  readonly session: string;
  readonly sequence: number;
  readonly everyUs: number;
};

function init(ctx: Context, { everyMs }: { readonly everyMs: number }) {
  const session = `${ctx.nodeName}/${ctx.nodeIncarnation}/${ctx.self.serial}`;
  const client = { session, sequence: 0, everyUs: Math.round(everyMs * 1_000) };
  wait(ctx, client);
  return started(client);
}

/** Writes periodically, and on every proposal. Replies are ignored. */
function handleInfo(ctx: Context, message: Term, client: Client): NoreplyResult<Client> {
  if (message === "write") {
    wait(ctx, client);
    return noreply(written(ctx, client, ctx.drawBetween("value", 0, 999)));
  }
  return noreply(isTagged(message, "propose") ? written(ctx, client, message[2]) : client);
}

function written(ctx: Context, client: Client, value: Term): Client {
  const { session, sequence } = client;
  const tag = sequence;
  submitAsync(ctx, { session, sequence, command: ["write", value], tag, timeoutUs: ANSWER_WITHIN_US });
  return { ...client, sequence: sequence + 1 };
}

function wait(ctx: Context, { everyUs }: Client): void {
  const us = ctx.drawBetween("pace", Math.floor(everyUs / 2), Math.ceil(everyUs * 1.5));
  ctx.sendAfter(us, ctx.self, "write");
}

const client = defineServer<Client>(CLIENT, { init, handleInfo });

/** Lets a scenario override the consensus servers' defaults. */
type Special = { readonly timing?: Partial<ConsensusArgs> };

const consensusRoot = defineSupervisor(
  "consensus_root",
  (_ctx, parameters: ConsensusFiveParameters & Special) => {
    const { heartbeatMs, writeEveryMs: everyMs } = parameters;
    const beatUs = Math.round(Number(heartbeatMs) * 1_000);
    const server = {
      machine: MACHINE,
      members: Array.from({ length: NODES }, (_, i) => i),
      heartbeatUs: beatUs,
      electionTimeoutMinUs: 4 * beatUs,
      electionTimeoutMaxUs: 8 * beatUs,
      ...parameters.timing,
    };
    const start = (module: string, args: Term, name: string) =>
      ["gen_server", "start_link", [module, args, { name }]] as const;
    return [
      "ok",
      [
        { strategy: "one_for_one", intensity: 100, period: 1 },
        [
          { id: CONSENSUS, start: start(CONSENSUS, server, CONSENSUS) },
          { id: CLIENT, start: start(CLIENT, { everyMs: Number(everyMs) }, "variables") },
        ],
      ],
    ];
  },
);

const registerMachine: Module = { name: MACHINE, callbacks: machine };

const PARAMETERS = [
  { name: "heartbeatMs", title: "Heartbeat interval (ms)", initial: 100, min: 10, max: 1_000 },
  { name: "writeEveryMs", title: "Client write interval (ms)", initial: 100, min: 1, max: 60_000 },
] as const satisfies readonly ParameterSpec[];

export type ConsensusFiveParameters = ParametersOf<typeof PARAMETERS>;

export const consensusFive: Scenario<ConsensusFiveParameters> = {
  id: "consensus-five",
  title: "Five-node Raft cluster",
  summary: "Five Raft servers and five clients that write to a register. For campaigns.",
  defaultSpeed: 1,
  nodes: NODES,
  link: { latencyUs: { kind: "shifted_exponential", shift: 2_000, mean: 1_500 }, minUs: 2_000, lossPpm: 0 },
  schedulers: 1,
  handlerCostUs: 0,
  parameters: PARAMETERS,
  campaignParameters: { heartbeatMs: 50, writeEveryMs: 80 },
  variables: [
    {
      name: "value",
      example: 7,
      takesAnyName: true,
      takesOnlyProposals: true,
    },
  ],
  resources: [],
  actions: [...VARIABLE_ACTIONS, ...CONSENSUS_ACTIONS],
  checkers: [...RAFT_CHECKERS, ...SUPERVISION_CHECKERS, ...NETWORK_CHECKERS],
  code: () => [...CORE_MODULES, ROOT, consensusRoot, client, consensusModule, registerMachine],
  boot: (_node, parameters) => ["root", "start", ["consensus_root", parameters]],
};
