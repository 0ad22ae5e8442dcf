/**
 * Makes a scenario of a lab with an `agent` and a solution: a team on the platform, with one of the solution's agents on each
 * server node, and the lab's agent on the last node.
 *
 * Invariant: a solution's callback affects other processes only by messages to agents, so it cannot stop or change the lab's agent.
 */

import { recordLabMessage } from "#analysis/labs/agent-messages.ts";
import { checkersOf } from "#analysis/labs/checkers.ts";
import { messagesOf, report } from "#analysis/labs/events.ts";
import {
  type Conversions,
  type Lab,
  type LabAgentProcess,
  type LabSession,
  type Stage,
  stageOf,
} from "#analysis/labs/lab.ts";
import { fromSolution, labProcessOf } from "#analysis/labs/lab-process.ts";
import { failOnError } from "#analysis/labs/processes.ts";
import { ensure, memoizeByObject } from "#beam/base/index.ts";
import { type Context, isTagged, Ref, type Term } from "#beam/kernel/index.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import { AGENT_STATES } from "#mabeam/agents/core/index.ts";
import { AGENT_REPLICAS, adaptScenario, agentName, LAST_STAGE } from "#mabeam/platform/index.ts";
import { sendToAgent, sendToSelf } from "../../agents.ts";
import { readParameter } from "../../configuration.ts";
import { defineFeature } from "../../define-feature.ts";
import { definePlatform } from "../../define-platform.ts";
import type { AgentFacts, AgentOptions } from "../../feature-options.ts";
import { FOR_BEHAVIOUR } from "../../features/agent-hooks.ts";

/** A solution that is one kind of agent. */
export interface AgentSolver extends Conversions {
  readonly kind: string;
  readonly behaviour: AgentOptions<Term>;
  /** What the language adds to the platform's scenario. */
  readonly adapt?: (platform: Scenario) => Partial<Scenario>;
}

/** The calls that reach another process, or that keep data where the platform or another agent would find it. */
const REFUSED_CALLS = [
  ...["send", "cast", "request", "startTimer", "exit", "link", "spawn", "spawnMonitor", "tellDistribution"],
  ...["register", "unregister", "diskGet", "diskPut", "diskDelete"],
] as const;

/** They have the state of every agent, and so the secrets of the lab's. */
const STATE_TABLES: readonly string[] = [AGENT_REPLICAS, AGENT_STATES];

function refuseCall(): never {
  throw new Error(
    "in a lab, an agent can send messages to agents and set timers, but cannot use other processes or the disk",
  );
}

const confine = memoizeByObject((ctx: Context): Context => {
  const sendAfter: Context["sendAfter"] = (us, to, message) =>
    to === ctx.self && isTagged(message, FOR_BEHAVIOUR) ? ctx.sendAfter(us, to, message) : refuseCall();
  const processInfo: Context["processInfo"] = (pid, item) =>
    pid === ctx.self ? ctx.processInfo(pid, item) : refuseCall();
  const cancelTimer: Context["cancelTimer"] = (ref) => ref instanceof Ref && ctx.cancelTimer(ref);
  const readable = (table: string): string => (STATE_TABLES.includes(table) ? refuseCall() : table);
  const tableGet: Context["tableGet"] = (table, key) => ctx.tableGet(readable(table), key);
  const tableEntries: Context["tableEntries"] = (table) => ctx.tableEntries(readable(table));
  const refused = Object.fromEntries(REFUSED_CALLS.map((name) => [name, { value: refuseCall }]));
  return Object.create(ctx, {
    ...refused,
    sendAfter: { value: sendAfter },
    processInfo: { value: processInfo },
    // The kernel would take any record with the right numbers for a timer of the lab's agent.
    cancelTimer: { value: cancelTimer },
    tableGet: { value: tableGet },
    tableEntries: { value: tableEntries },
  });
});

/** The solution's behaviour, whose callbacks get a confined context, and `peers` without the lab's agent. */
function confineBehaviour(behaviour: AgentOptions<Term>, agents: readonly string[]): AgentOptions<Term> {
  const callbacks = (["init", "onStart", "step", "onMessage", "onVote"] as const).flatMap((name) => {
    const callback: unknown = behaviour?.[name];
    if (typeof callback !== "function") return [];
    const confined = (ctx: Context, ...args: unknown[]): unknown => {
      const facts = args.pop() as AgentFacts;
      const peers = facts.peers.filter((peer) => agents.includes(peer));
      return callback.call(behaviour, confine(ctx), ...args, { ...facts, peers });
    };
    return [[name, confined]];
  });
  return { ...behaviour, ...Object.fromEntries(callbacks), count: agents.length };
}

/** The lab's agent is also the stage's clock: its only timer ends the stage. */
function labBehaviour(lab: Lab, solver: Conversions, agents: readonly string[]): AgentOptions<Term> {
  const { state = null, everyMs = 500, step, onMessage } = ensure(lab.agent, "the lab has an agent");
  const layoutOf = (ctx: Context) => stageOf(lab, readParameter(ctx, "stage")).layout;
  const run = (ctx: Context, doing: string, callback: (process: LabAgentProcess) => unknown): Term => {
    const send = (to: string, message: Term): void => {
      if (!agents.includes(to)) throw new Error(`the solution's agents are ${agents.join(", ")}, not ${to}`);
      sendToAgent(ctx, to, solver.fromLab(message));
      recordLabMessage(ctx);
    };
    try {
      const process = labProcessOf(ctx, { lab, solver, layout: layoutOf(ctx), seed: null });
      return callback({ ...process, agents, send }) as Term;
    } catch (thrown) {
      return failOnError(ctx, thrown, doing);
    }
  };
  return {
    count: 1,
    state,
    everyMs,
    onStart(ctx) {
      const { stage, durationMs } = layoutOf(ctx);
      report(ctx, { is: "started", stage, servers: agents.length });
      sendToSelf(ctx, Math.max(0, durationMs - ctx.now() / 1_000), "finish");
      return undefined;
    },
    step: (ctx, before) => run(ctx, "take a step", (process) => step(process, before)),
    onMessage(ctx, message, before, { from }) {
      if (from === null) return void (message === "finish" && report(ctx, { is: "finished" }));
      const plain = fromSolution(ctx, solver, message);
      return run(ctx, `handle a message from ${from}`, (process) => onMessage(process, plain, before, from));
    },
    fields: () => ({}),
    formatMessage: solver.format,
  };
}

/** Throws if the solution's behaviour is malformed. */
export function createAgentSession(lab: Lab, solver: AgentSolver): LabSession {
  const { id, title, summary } = lab.info;
  const first = lab.stages[0] as Stage;
  const agents = first.layout.servers.map((_, index) => agentName(index));
  const nodes = agents.length + 1;
  const feature = defineFeature({
    id: "solution",
    agents: {
      [solver.kind]: confineBehaviour(solver.behaviour, agents),
      [solver.kind === "Lab" ? "Grader" : "Lab"]: labBehaviour(lab, solver, agents),
    },
    parameters: { stage: { title: "Stage", initial: first.id, choices: lab.stages.map((one) => one.id) } },
    defaults: { nodes },
  });
  const scenario = adaptScenario(definePlatform({ title, features: [feature] }), (platform) => {
    const team = { ...platform, ...solver.adapt?.(platform) };
    return {
      ...team,
      id: `lab-${id}`,
      summary,
      parameters: team.parameters.map((one) =>
        one.name === "nodes" ? { ...one, min: nodes, max: nodes } : one,
      ),
      // A node's root supervisor reads `stage` as that of the roadmap, where an early one has no failover.
      boot: (node, parameters, seed) => team.boot(node, { ...parameters, stage: LAST_STAGE }, seed),
      checkers: checkersOf(lab, solver),
      messages: { ...team.messages, en: { ...team.messages?.en, ...messagesOf(solver) } },
    };
  });
  return { lab, solver, scenario };
}
