/** Judges a workload that keeps failing although the cluster is healthy. */

import type { Node, Process, Term } from "../../engine/kernel/index.ts";
import type { WorldView } from "../../engine/world/checkers/checker.ts";
import { Cell } from "../../engine/world/checkers/memory/memory.ts";
import { editionOf } from "../runtime/execution.ts";
import { hasRecovered, undisturbedUs } from "./cluster-health.ts";
import { failureOn, failureRowOn, initOn } from "./node-facts.ts";
import { describeExit } from "./print-values.ts";

/** The first edition in which an exit of the workload counts, and not only an exception. */
const EXITS_EDITION = 4;

const isWorkload = (node: Node, { name, label, parent }: Process): boolean =>
  (name === "workload" || label === "workload") && parent === initOn(node);

export class WorkloadFailures {
  private readonly world: WorldView;
  private readonly failureRows = new Cell<readonly Term[]>([]);
  /** The reason with which the workload has exited in the present event. */
  private readonly exit = new Cell<Term>(undefined);
  /** For each node, when its workload last failed after the cluster had recovered. */
  private readonly lateFailuresUs = new Cell<Readonly<Record<number, number>>>({});
  readonly memory = [this.failureRows, this.exit, this.lateFailuresUs];

  constructor(world: WorldView) {
    this.world = world;
    this.failureRows.value = world.nodes.map(failureRowOn);
  }

  /** This also sees an exit through a link, which the workload cannot catch. */
  recordExit(node: Node, process: Process, reason: Term): void {
    if (reason === "normal" || reason === "shutdown" || !isWorkload(node, process)) return;
    if (editionOf(node) >= EXITS_EDITION) this.exit.value = reason;
  }

  /** To be called after each event. Returns the violation, if any. */
  judge(node: Node): string | undefined {
    const { world, failureRows, lateFailuresUs } = this;
    const reason = this.exit.value;
    this.exit.value = undefined;
    const isNew = failureRowOn(node) !== failureRows.value[node.index];
    if (isNew) failureRows.value = failureRows.value.with(node.index, failureRowOn(node));
    const raised = isNew ? failureOn(node) : undefined;
    if ((raised === undefined && reason === undefined) || !hasRecovered(world)) return undefined;
    // The first such failure may be the timeout of a request that the fault has lost.
    if (this.hasFailedLate(node)) {
      const failure = raised ?? `the workload exited: ${describeExit(reason, node)}`;
      return `on ${node.name}, for the second time in a healthy cluster, ${failure}`;
    }
    lateFailuresUs.value = { ...lateFailuresUs.value, [node.index]: world.nowUs };
    return undefined;
  }

  private hasFailedLate({ index }: Node): boolean {
    return (this.lateFailuresUs.value[index] ?? -1) > this.world.nowUs - undisturbedUs(this.world);
  }
}
