/** Counts the crashes of an application's processes that no fault excuses. They fail no run, but its verdict names them. */

/**
 * A crash is an abnormal exit, other than by a kill or a lost connection. The verdict names those before the first fault, and those
 * while `healthy_for?(2000)` holds, with the process and the reason. A process that only follows another through a link is not counted.
 *
 * @format Elixir simulation module #4
 */

import { pluralize } from "#beam/base/index.ts";
import { formatTerm, isTagged, type Node, type Process, type Term } from "#beam/kernel/index.ts";
import { decideRestart, isRpcResult, serverModuleOf, statemStateOf } from "#beam/otp/index.ts";
import type { Warning, WorldView } from "#beam/world/checkers/checker.ts";
import { Cell } from "#beam/world/checkers/memory/memory.ts";
import { ELIXIR } from "../runtime/execution.ts";
import { isList, isTuple, moduleText } from "../terms/kinds.ts";
import { hasRecovered, lastInputUs, undisturbedUs } from "./cluster-health.ts";
import { describeExit } from "./print-values.ts";

const NAMES_MAX = 5;
/** A call that a fault has lost fails this much later, with the default timeout. */
const LOST_CALL_US = 5_100_000;

/** The crashes of the processes that have one name. The place, time and reason are those of the first. */
type Crashes = {
  readonly name: string;
  readonly count: number;
  readonly node: number;
  readonly atUs: number;
  readonly reason: Term;
};

const moduleOf = (process: Process): string | undefined =>
  serverModuleOf(process) ?? statemStateOf(process)?.module;

/** `{error, stacktrace}`, or `{reason, {module, function, arguments}}` of a call that has failed. */
function isFailure(reason: Term): boolean {
  if (!isTuple(reason) || reason.length !== 2) return false;
  const [, where] = reason;
  return isList(where) || (isTuple(where) && where.length === 3 && isList(where[2]));
}

function isCrash(process: Process, reason: Term): boolean {
  if (decideRestart("transient", reason) === "let_go") return false;
  if (reason === "killed" || reason === "noconnection" || isRpcResult(reason)) return false;
  const module = moduleOf(process);
  if (process.entry.module !== ELIXIR && module?.startsWith("Elixir.") !== true) return false;
  // A plain process without links may exit only to hand a value to its monitor.
  return module !== undefined || process.links !== undefined || isFailure(reason);
}

function nameOf(process: Process): string {
  const name = process.name ?? moduleOf(process);
  if (name !== undefined) return moduleText(name);
  return process.label === "fn" ? "a spawned process" : process.label;
}

export class ProcessCrashes {
  private readonly world: WorldView;
  private readonly byName = new Cell<readonly Crashes[]>([]);
  private readonly total = new Cell(0);
  private readonly followsFaults = new Cell(false);
  /** The processes that were linked to the last one that crashed, directly or through others. */
  private readonly linked = new Cell<{ readonly reason: Term; readonly pids: readonly string[] }>({
    reason: undefined,
    pids: [],
  });
  readonly memory = [this.byName, this.total, this.followsFaults, this.linked];

  constructor(world: WorldView) {
    this.world = world;
  }

  recordExit(node: Node, process: Process, reason: Term): void {
    const { world, byName } = this;
    if (!isCrash(process, reason) || this.isExcused(reason) || this.followsLink(process, reason)) return;
    this.total.value++;
    this.followsFaults.value ||= lastInputUs(world) !== undefined;
    const name = nameOf(process);
    if (byName.value.some((one) => one.name === name))
      byName.value = byName.value.map((one) => (one.name === name ? { ...one, count: one.count + 1 } : one));
    else if (byName.value.length < NAMES_MAX)
      byName.value = [...byName.value, { name, count: 1, node: node.index, atUs: world.nowUs, reason }];
  }

  private isExcused(reason: Term): boolean {
    const { world } = this;
    if (lastInputUs(world) === undefined) return false;
    return !hasRecovered(world) || (isTagged(reason, "timeout") && undisturbedUs(world) < LOST_CALL_US);
  }

  private followsLink(process: Process, reason: Term): boolean {
    const last = this.linked.value;
    const follows = last.pids.includes(String(process.pid)) && formatTerm(last.reason) === formatTerm(reason);
    const own = [...process.linkedPids()].map(String);
    this.linked.value = { reason, pids: follows ? [...last.pids, ...own] : own };
    return follows;
  }

  warning(): Warning | undefined {
    if (this.total.value === 0) return undefined;
    const when = this.followsFaults.value ? "in a healthy cluster" : "that no fault caused";
    return {
      summary: `${pluralize(this.total.value, "crash", "crashes")} ${when}`,
      details: this.byName.value.map(({ name, count, node: index, atUs, reason }) => {
        const node = this.world.nodes[index] as Node;
        const often = count === 1 ? "" : ` ${count} times, first`;
        const seconds = Math.round(atUs / 1000) / 1000;
        return `${name} crashed${often} on ${node.name} at ${seconds} s: ${describeExit(reason, node)}`;
      }),
    };
  }
}
