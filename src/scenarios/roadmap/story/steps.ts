/** The fault of each step of the Roadmap page, and how its outcome is read from a run. */

import { ensure, SECOND_US } from "#beam/base/index.ts";
import type { Node } from "#beam/kernel/index.ts";
import { sum } from "#beam/numeric/index.ts";
import type { InputRecord } from "#beam/world/input.ts";
import { HEALTH_MONITOR } from "#foundation/health/index.ts";
import { countLegacyNames, readRegistryStatus } from "#foundation/registry/switching/index.ts";
import { readAgents, readCensus, readStage } from "#mabeam/platform/index.ts";
import type { ObservedRun, ShownAt } from "../criteria/criterion.ts";
import { copiesOf, named } from "../experiments/observe.ts";
import type {
  CallsFacts,
  FactsByStep,
  FailoverFacts,
  FaultStep,
  RegistryFacts,
  SupervisionFacts,
} from "./story.ts";

/** `seconds` and `page` are where "Open this run" begins. */
interface Step<Facts> extends Required<ShownAt> {
  /** The phase that fixes the fault. */
  readonly phase: number;
  /** Those of the phase's flags that make the difference. */
  readonly flags: readonly string[];
  /** Advances the run through `inputs`, which are its plan. */
  read(observed: ObservedRun, inputs: readonly InputRecord[]): Facts;
}

const ONE_NODE = { nodes: 1, agentsPerNode: 4, trialEveryTasks: 0 };
const BACKEND = "partitioned";
const HUNG_SERVICE = "config_server";
const STORE = "event_store";
const CRASHED = "n2";

export const STEPS: { readonly [Id in FaultStep]: Step<FactsByStep[Id]> } = {
  registry: {
    phase: 1,
    flags: ["registry_delegation"],
    setup: {
      parameters: ONE_NODE,
      plan: `at 500 ms: set the registry backend to ${BACKEND}\nat 2500 ms: reproduce split_stores on n1`,
    },
    seconds: 0.4,
    page: "registry",
    read: readRegistry,
  },
  supervision: {
    phase: 1,
    flags: ["supervised_health_loop"],
    setup: {
      parameters: ONE_NODE,
      plan: `at 1500 ms: kill n1:${HEALTH_MONITOR}\nat 2500 ms: suspend n1:${HUNG_SERVICE}`,
    },
    seconds: 1,
    page: "supervision",
    read: readSupervision,
  },
  calls: {
    phase: 2,
    flags: ["cast_events", "events_read_table"],
    // At exactly 2 s the agent manager would be the first to block, and the agents would queue there instead.
    setup: { parameters: ONE_NODE, plan: `at 2050 ms: suspend n1:${STORE} for 3 s` },
    seconds: 1,
    page: "processes",
    read: readCalls,
  },
  failover: {
    phase: 4,
    flags: ["distributed_supervision"],
    setup: { parameters: { ...ONE_NODE, nodes: 3, agentsPerNode: 2 }, plan: `at 2 s: crash ${CRASHED}` },
    seconds: 1,
    page: "overview",
    read: readFailover,
  },
};

function firstNodeOf({ run }: ObservedRun): Node {
  return ensure(run.world.nodes[0], "the platform has a node");
}

function timeOf(inputs: readonly InputRecord[], index: number): number {
  return ensure(inputs[index], `the plan has no input ${index}`).atUs;
}

function readRegistry(observed: ObservedRun, inputs: readonly InputRecord[]): RegistryFacts {
  const [node, drillUs] = [firstNodeOf(observed), timeOf(inputs, 1)];
  observed.runTo((drillUs - 1) / SECOND_US);
  const { partitions } = ensure(readRegistryStatus(node), "the registry runs");
  const namesInOwnStores = countLegacyNames(node).filter((count) => count > 0);
  observed.runTo(drillUs / SECOND_US + 0.1);
  const asked = [...named(observed, "registry.registered"), ...named(observed, "registry.name_taken")];
  return {
    backend: BACKEND,
    namesInBackend: sum(partitions),
    namesInOwnStores,
    claims: asked
      .filter(({ data }) => String(data.key).startsWith("drill_"))
      .map(({ name }) => name === "registry.registered"),
  };
}

function readSupervision(observed: ObservedRun, inputs: readonly InputRecord[]): SupervisionFacts {
  const [killedUs, hangUs, toUs] = [timeOf(inputs, 0), timeOf(inputs, 1), 5 * SECOND_US];
  observed.runTo((killedUs - 1) / SECOND_US);
  const monitor = String(ensure(firstNodeOf(observed).names.get(HEALTH_MONITOR), "the monitor runs"));
  const isSupervised = !readCensus(observed.run.world.nodes).orphans.some(({ pid }) => pid === monitor);
  observed.runTo(toUs / SECOND_US);
  const [restart] = named(observed, "otp.child_restarted", { id: HEALTH_MONITOR });
  const [notice] = named(observed, "health.changed", { service: HUNG_SERVICE, status: "unhealthy" });
  const [restartedUs, noticedUs] = [restart?.atUs ?? null, notice?.atUs ?? null];
  return { fromUs: SECOND_US, toUs, isSupervised, killedUs, restartedUs, hangUs, noticedUs };
}

const SAMPLE_US = 10_000;
/** A healthy server answers much sooner, so a shorter wait does not count as blocked. */
const BLOCKED_MIN_US = 100_000;

function readCalls(observed: ObservedRun, inputs: readonly InputRecord[]): CallsFacts {
  const [node, fromUs, toUs] = [firstNodeOf(observed), SECOND_US, 6 * SECOND_US];
  const hang = { fromUs: timeOf(inputs, 0), toUs: timeOf(inputs, 1) };
  observed.runTo(fromUs / SECOND_US);
  const agents = readAgents([node]).map(({ agent: name }) => ({
    name,
    waits: new Map<unknown, { fromUs: number; toUs: number }>(),
    messages: [] as CallsFacts["agents"][number]["messages"],
  }));
  for (let atUs = fromUs; atUs <= toUs; atUs += SAMPLE_US) {
    observed.runTo(atUs / SECOND_US);
    for (const agent of agents) {
      const pid = node.names.get(agent.name);
      const call = pid && node.find(pid)?.frame?.waiting?.ref;
      if (call) agent.waits.set(call, { fromUs: agent.waits.get(call)?.fromUs ?? atUs, toUs: atUs });
      if (atUs === hang.toUs - SAMPLE_US) agent.messages = listQueuedMessages(node, agent.name);
    }
  }
  return {
    ...{ fromUs, toUs, hang },
    agents: agents.map(({ name, waits, messages }) => ({
      name,
      tasksUs: named(observed, "agent.task_finished", { agent: name }).flatMap(({ atUs }) =>
        atUs >= fromUs ? atUs : [],
      ),
      waits: [...waits.values()].filter((wait) => wait.toUs - wait.fromUs >= BLOCKED_MIN_US),
      messages,
    })),
  };
}

/** The calls and casts of one sender that wait in the store's mailbox. */
function listQueuedMessages(node: Node, sender: string): CallsFacts["agents"][number]["messages"] {
  const store = node.names.get(STORE);
  const mailbox = store && node.find(store)?.mailbox;
  if (mailbox === undefined) return [];
  return Array.from({ length: mailbox.length }, (_, at) => at).flatMap((at) => {
    const [tag] = mailbox.body(at) as readonly unknown[];
    const kind = tag === "$gen_call" ? "call" : tag === "$gen_cast" ? "cast" : undefined;
    const isOwn = String(mailbox.from(at)) === String(node.names.get(sender));
    return kind !== undefined && isOwn ? { atUs: mailbox.atUs(at), kind } : [];
  });
}

function readFailover(observed: ObservedRun, inputs: readonly InputRecord[]): FailoverFacts {
  const [{ nodes }, crashUs] = [observed.run.world, timeOf(inputs, 0)];
  const hostOf = (agent: string): string | null =>
    nodes.find((node) => copiesOf([node], agent) > 0)?.name ?? null;
  observed.runTo((crashUs - 1) / SECOND_US);
  const team = readAgents(nodes).map(({ agent }) => ({ name: agent, home: hostOf(agent) ?? "" }));
  observed.runTo(7);
  return {
    nodes: nodes.map(({ name }) => name),
    crashed: CRASHED,
    isDistributed: readStage(nodes)?.flags["distributed_supervision"] === true,
    agents: team.map(({ name, home }) => {
      const restart = named(observed, "agent.started", { agent: name }).find(({ atUs }) => atUs > crashUs);
      return { name, home, node: hostOf(name), restartedAfterUs: restart ? restart.atUs - crashUs : null };
    }),
  };
}
