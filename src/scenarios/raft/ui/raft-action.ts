/** The primary button of the Raft picture: the fault that the scenario is about, and then its repair. */

import { listed } from "#beam/base/index.ts";
import type { TopicAction, TopicInput } from "#dashboard/parts/picture/contract.ts";
import type { Action } from "#worker/protocol.ts";
import type { JointParameters } from "../scenarios/joint-consensus.ts";
import type { RaftData, RaftServer } from "../view/raft-assigns.ts";

type Input = Pick<TopicInput<"raft">, "run" | "act" | "rerun" | "transport">;

const target = "network";
const TORN_FOR_US = 1_000_000;
/** In figure-8: just before n5 overwrites the entry, after it has done so, and just before the entry is written. */
const FIGURE_8_US = { standing: 3_950_000, overwritten: 4_300_000, write: 1_050_000 };

export function actionOf(input: Input, data: RaftData, isViolated: boolean): TopicAction {
  const { run, rerun, transport } = input;
  if (isViolated && run.defects.length > 0)
    return { label: "Start again without the bug", onPress: () => rerun({}, { defects: [], inputs: [] }) };
  if (run.scenario === "green-for-years" && run.defects.length === 0) {
    const inputs = [{ atUs: 1_000_000, action: { kind: "partition", target, group: ["n1", "n2"] } }] as const;
    return {
      label: "Start again with a bug and a partition",
      onPress: () => rerun({}, { defects: ["raft_small_quorum"], inputs }),
    };
  }
  if (run.scenario === "figure-8") {
    const isOver = run.nowUs >= FIGURE_8_US.overwritten;
    const onPress = (): void => {
      transport({ kind: "seek", us: isOver ? FIGURE_8_US.write : FIGURE_8_US.standing });
      transport({ kind: "play" });
    };
    return { label: isOver ? "Replay from the write" : "Skip to the overwrite", onPress, leavesClock: true };
  }
  if (run.scenario === "joint-consensus" && (run.parameters as JointParameters).changes === "none")
    return {
      label: "Start again, and replace n1 and n2",
      onPress: () => rerun({ changes: "once" }, { inputs: [] }),
    };
  if (run.scenario === "seven-trainers" && data.state !== "lost") return trainersActionOf(input, data);
  return repairOf(input, data) ?? faultOf(input, data);
}

function giving({ act }: Input, label: string, actions: readonly Action[], forUs?: number): TopicAction {
  return {
    label,
    onPress() {
      for (const action of actions) act(action, forUs);
    },
  };
}

/** What a click on a server does. */
export function toggleOf({ name, status }: RaftServer): Action {
  const kind = status === "up" ? "crash_node" : status === "down" ? "restart_node" : "resume_node";
  return { kind, target: name };
}

function repairOf(input: Input, { servers, outages }: RaftData): TopicAction | undefined {
  if (outages.some(({ effect, toUs }) => effect === "flap" && toUs === null))
    return { label: "The link is flapping…", onPress: undefined };
  if (servers.some(({ cannotReach }) => cannotReach.length > 0))
    return giving(input, "Heal the partition", [{ kind: "heal_all", target }]);
  for (const [status, verb] of [
    ["down", "Restart"],
    ["paused", "Resume"],
  ]) {
    const stopped = servers.filter((server) => server.status === status);
    const names = stopped.length > 2 ? `${stopped.length} nodes` : listed(stopped.map(({ name }) => name));
    if (stopped.length > 0) return giving(input, `${verb} ${names}`, stopped.map(toggleOf));
  }
  return undefined;
}

function faultOf(input: Input, { servers, leader }: RaftData): TopicAction {
  if (leader === null) return { label: "Waiting for a leader…", onPress: undefined };
  const names = servers.map(({ name }) => name);
  const others = names.filter((name) => name !== leader);
  const next = names[(names.indexOf(leader) + 1) % names.length] ?? leader;
  switch (input.run.scenario) {
    case "asymmetric-cut": {
      const links = others.map((name) => `${name}>${leader}`);
      return giving(input, `Drop all messages to ${leader}`, [{ kind: "cut_links", target, links }]);
    }
    case "flapping-link": {
      // Of the followers, the first has the shortest election timeout.
      const link = [leader, others[0]].sort().join("-");
      return giving(input, `Flap the link ${link}`, [
        { kind: "flap_link", target: link, periodMs: 1_200, count: 10 },
      ]);
    }
    case "gc-pause-leader":
      return giving(input, `Pause the leader ${leader}`, [{ kind: "pause_node", target: leader }]);
    case "torn-write": {
      const crashes = names.map((name): Action => ({ kind: "crash_node", target: name, storage: "torn" }));
      return giving(input, "Crash all nodes mid-write", crashes, TORN_FOR_US);
    }
    case "joint-consensus":
    case "raft-basics":
      return giving(input, `Crash the leader ${leader}`, [{ kind: "crash_node", target: leader }]);
    default:
      return giving(input, `Cut off ${leader} and ${next}`, [
        { kind: "partition", target, group: [leader, next] },
      ]);
  }
}

/** First as many crashes as the cluster tolerates, with a proposal, and then one crash more. */
function trainersActionOf(input: Input, { servers, leader, needed }: RaftData): TopicAction {
  if (leader === null) return { label: "Waiting for a leader…", onPress: undefined };
  const running = servers.filter(({ status }) => status === "up");
  const spare = running.length - needed;
  const victims = running.filter(({ name }) => name !== leader).slice(-Math.max(1, spare));
  if (spare === 0) return giving(input, "Crash one node more", victims.map(toggleOf));
  const value = running.some(({ batchSize }) => batchSize === 128) ? 64 : 128;
  const proposal: Action = { kind: "propose", target: "batch_size", value };
  return giving(input, `Crash ${spare} of ${running.length} and propose ${value}`, [
    ...victims.map(toggleOf),
    proposal,
  ]);
}
