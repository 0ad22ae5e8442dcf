/**
 * A training that is not done makes progress while the leader can reach a running agent. Progress is a committed step, a further
 * level of a tree, or an open vote, which has a deadline of its own.
 *
 * The time starts again with every input, and whenever the premise is seen not to hold. When in doubt, it does not hold.
 */

import type { Node } from "#beam/kernel/index.ts";
import type { Checker, WorldView } from "#beam/world/checkers/checker.ts";
import { Cell } from "#beam/world/checkers/memory/memory.ts";
import type { ChangeDetector } from "#beam/world/checkers/subscriptions.ts";
import { watch } from "#beam/world/checkers/watch.ts";
import { processAt } from "#beam/world/process-at.ts";
import { CONSENSUS, readLeader } from "#foundation/consensus/index.ts";
import { VARIABLES } from "#mabeam/coordination/index.ts";
import { type AgentState, readServerState } from "#mabeam/platform/index.ts";
import { agentsUp, isUndecidedOrPending, readVariables } from "#mabeam/variables/index.ts";
import { BOOSTING } from "../model/names.ts";
import { coordinatorOn, readAgreed } from "../readings.ts";

const LIMIT_US = 6_000_000;
const SAMPLE_EVERY_US = 500_000;

export const liveness: Checker = {
  id: "boosting_liveness",
  title: `Liveness: while the leader and its agents run and reach each other, training advances within ${LIMIT_US / 1_000_000} s`,
  source: "Alpern and Schneider 1985, Defining liveness",
  create(world) {
    const dueUs = new Cell(0);
    const seen = new Cell({ mark: "", sinceUs: 0 });
    // Raft's timers run even if every coordinator has stopped.
    const detector: ChangeDetector = {
      after: { server: CONSENSUS },
      lookAt: (node) => (node.nowUs >= dueUs.value ? 1 : 0),
    };
    return watch({
      memory: [dueUs, seen],
      subscriptions: [{ detector, changeBits: 1 }],
      blame: (node) => node.currentSeq,
      look({ nowUs }, compared) {
        dueUs.value = nowUs + SAMPLE_EVERY_US;
        const mark = markOf(world);
        if (mark !== undefined) compared();
        if (mark !== seen.value.mark) seen.value = { mark: mark ?? "", sinceUs: nowUs };
        if (nowUs - seen.value.sinceUs <= LIMIT_US) return undefined;
        const disturbedUs = world.inputs?.findLast(({ atUs }) => atUs <= nowUs)?.atUs ?? 0;
        if (nowUs - disturbedUs <= LIMIT_US) return undefined;
        const phase = readAgreed(world.nodes)?.phase;
        return `the leader and its agents have been running for ${LIMIT_US / 1_000_000} s, but the ${phase} phase has not advanced`;
      },
    });
  },
};

/** Changes with every progress. Undefined while none is promised. */
function markOf(world: WorldView): string | undefined {
  const { nodes } = world;
  const [agreed, server, view] = [readAgreed(nodes), readLeader(nodes), readVariables(nodes)];
  const leader = server && nodes[server.node];
  if (agreed === undefined || agreed.phase === "done" || leader === undefined) return undefined;
  if (agreed.phase === "tune" && view.proposals.some(({ state }) => isUndecidedOrPending(state)))
    return undefined;
  const serves = (node: Node): boolean => [CONSENSUS, VARIABLES, BOOSTING].every((name) => runs(node, name));
  const works = ({ agent, node: index }: { readonly agent: string; readonly node: number }): boolean => {
    const node = nodes[index] as Node;
    const jobs = readServerState<AgentState>(node, agent)?.jobs ?? [];
    // Another feature's long computation, or an empty battery, holds up an agent's answers.
    if (jobs.some(({ leftUs, held }) => leftUs > SAMPLE_EVERY_US || held !== undefined)) return false;
    return (
      serves(node) && runs(node, agent) && isTimely(world, node, leader) && isTimely(world, leader, node)
    );
  };
  const agents = agentsUp(view);
  const isCommitting = (server?.lastIndex ?? 0) - (server?.commitIndex ?? 0) <= nodes.length;
  if (!serves(leader) || !isCommitting || agents.length === 0 || !agents.every(works)) return undefined;
  return `${server?.term}/${agreed.step}/${coordinatorOn(leader)?.open?.key}`;
}

function runs(node: Node, name: string): boolean {
  const process = node.up && !node.paused ? processAt(node, name) : undefined;
  if (process === undefined || process.isHung || process.suspensions > 0 || process.rare?.isPinched === true)
    return false;
  const isDiskSound = node.disk.mode === "ok" && node.disk.syncUs === 0;
  const isKeepingUp = node.slowness === 1 && process.mailboxLength < 100 && node.armedFaults.length === 0;
  return isDiskSound && isKeepingUp && (node.clock?.driftPpm ?? 0) === 0;
}

function isTimely({ network, nowUs }: WorldView, from: Node, to: Node): boolean {
  if (from === to) return true;
  const link = network?.peek(from.index, to.index);
  if (link === undefined || link.cut || link.clog !== undefined || link.impairment !== undefined)
    return false;
  return link.model.lossPpm === 0 && link.lastArrivalUs <= nowUs + SAMPLE_EVERY_US;
}
