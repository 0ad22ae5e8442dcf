/**
 * PBFT's liveness: once a quorum runs on a timely network, the client gets its answer.
 *
 * Up to f Byzantine replicas are left out of that quorum. More than f are no excuse: like agreement, the invariant then breaks.
 */

import type { Node } from "#beam/kernel/index.ts";
import type { Checker, WorldView } from "#beam/world/checkers/checker.ts";
import { Cell } from "#beam/world/checkers/memory/memory.ts";
import type { ChangeDetector } from "#beam/world/checkers/subscriptions.ts";
import { watch } from "#beam/world/checkers/watch.ts";
import { processAt } from "#beam/world/process-at.ts";
import type { Group } from "#mabeam/pbft/index.ts";
import { REPLICA, TRAINER } from "./model/names.ts";
import { VIEW_TIMEOUT_US } from "./model/setup.ts";
import { outstandingOf } from "./model/trainer.ts";
import { readReplica, readReplicas, readTrainer } from "./readings.ts";

const SLACK_US = 2_000_000;
const DOUBLINGS_MAX = 4;

interface Wait {
  readonly version: number;
  readonly sinceUs: number;
  readonly limitUs: number;
}

const detector: ChangeDetector = { after: { server: TRAINER }, lookAt: () => 1 };

export const liveness: Checker = {
  id: "pbft_liveness",
  title:
    "Liveness: while a quorum runs on a timely network, the client gets an answer within one view change per faulty replica.",
  source: "Castro and Liskov, Practical Byzantine Fault Tolerance, §4.5.2",
  create(world) {
    const wait = new Cell<Wait | undefined>(undefined);
    return watch({
      memory: [wait],
      subscriptions: [{ detector, changeBits: 1 }],
      look(node, compared) {
        const { nowUs } = node;
        const trainer = readTrainer(world.nodes);
        const open = trainer && outstandingOf(trainer);
        compared();
        // Looking at all links is costly, and a request this young is not late.
        if (trainer === undefined || open === undefined || nowUs - open.sentUs < VIEW_TIMEOUT_US)
          return undefined;
        const limitUs = limitOf(world, node, trainer.group);
        const disturbedUs = world.inputs?.findLast(({ atUs }) => atUs <= nowUs)?.atUs ?? 0;
        const known = wait.value;
        const isKnown =
          limitUs !== undefined && known?.version === open.version && known.sinceUs >= disturbedUs;
        if (!isKnown)
          wait.value = limitUs === undefined ? undefined : { version: open.version, sinceUs: nowUs, limitUs };
        if (!isKnown || nowUs - known.sinceUs <= known.limitUs) return undefined;
        return `a quorum has been running on a timely network for ${known.limitUs / 1_000} ms, but model ${open.version} has no answer`;
      },
    });
  },
};

/** The time for a view change past every replica that may fail as primary. Undefined while nothing is promised. */
function limitOf(world: WorldView, client: Node, { size, tolerated, quorum }: Group): number | undefined {
  const servers = readReplicas(world.nodes);
  const correct = servers.filter(({ fault }) => fault === null).map(({ replica }) => replica);
  const isCorrect = (node: Node): boolean => readReplica(node)?.fault === null;
  const isExcused = servers.length - correct.length <= tolerated;
  const timely: Node[] = [];
  for (const node of world.nodes) {
    const counts = isRunning(node) && (isCorrect(node) || !isExcused);
    if (
      counts &&
      [client, ...timely].every((peer) => isTimely(world, node, peer) && isTimely(world, peer, node))
    )
      timely.push(node);
  }
  if (timely.length < quorum || !isRunning(client)) return undefined;
  const doubled = Math.max(0, ...correct.map(({ view, productiveView }) => view - productiveView));
  let limitUs = SLACK_US;
  for (let failed = 0; failed <= size - timely.filter(isCorrect).length; failed++)
    limitUs += VIEW_TIMEOUT_US * (1 << Math.min(DOUBLINGS_MAX, doubled + failed));
  return limitUs;
}

function isRunning(node: Node): boolean {
  const process = processAt(node, REPLICA);
  if (process === undefined || process.isHung || process.suspensions > 0 || process.rare?.isPinched === true)
    return false;
  const isDiskSound = node.disk.mode === "ok" && node.disk.syncUs === 0;
  return isDiskSound && !node.paused && node.slowness === 1 && (node.clock?.driftPpm ?? 0) === 0;
}

function isTimely({ network }: WorldView, from: Node, to: Node): boolean {
  if (from === to) return true;
  const link = network?.peek(from.index, to.index);
  return (
    link?.cut === false &&
    link.clog === undefined &&
    link.impairment === undefined &&
    link.model.lossPpm === 0
  );
}
