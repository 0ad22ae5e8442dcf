/**
 * Follows a world's recent crashes, exit by exit, and chooses the one to show. It only reads the world.
 *
 * Invariants: bounded; a capture never changes; restoring one and handling the same events gives the same crashes.
 */

import { SECOND_US } from "#beam/base/index.ts";
import { EVENT_KIND, type Node, Pid, type Process, type Term } from "#beam/kernel/index.ts";
import { isSupervisor, readSupervisor, serverModuleOf } from "#beam/otp/index.ts";
import { EVALUATOR_LABEL } from "#beam/world/console.ts";
import type { DomainEvent } from "#beam/world/domain-log.ts";
import { processName } from "#beam/world/process-name.ts";
import type { World } from "#beam/world/world.ts";
import {
  type ChildSpec,
  type Crash,
  copyCrash,
  type Exit,
  exitIn,
  FORECAST_US,
  failedRestartIn,
  isTruncated,
  keyOf,
  liveProcess,
} from "./crash.ts";
import {
  type Attribution,
  attribute,
  type Ending,
  isFailure,
  isFinishedTask,
  recentCauses,
} from "./exit-cause.ts";
import type { FailedRestart } from "./failed-restart.ts";
import { addressOf, awaitSuccessor, followResponse } from "./successors.ts";

export interface CrashLogCapture {
  readonly crashes: readonly Crash[];
  /** The place of the crash to show, or -1. */
  readonly shown: number;
}

/** A crash can cause an exit this long after its last one, because a child may use the usual shutdown time of 5 s. */
const OPEN_US = 6 * SECOND_US;
/** How long a crash stays on show although other processes crash by themselves. */
const SHOWN_US = { deliberate: 30 * SECOND_US, other: 8 * SECOND_US } as const;
const CRASHES_MAX = 8;
/** Reading a supervisor takes time for each child, so a larger one is read only for a crash that is shown. */
const CHILDREN_READ_MAX = 256;

export class CrashLog {
  /** The crash to tell now. */
  shown: Crash | undefined = undefined;
  /** By `keyOf`, whether the first crash causes a process's exit, where a comparison of two runs has settled that. */
  verdicts: ReadonlyMap<number, boolean> | undefined = undefined;
  readonly #world: World;
  #crashes: Crash[] = [];
  #captured: CrashLogCapture | undefined = undefined;

  constructor(world: World) {
    this.#world = world;
  }

  /** The crashes that are kept, oldest first. */
  get recent(): readonly Crash[] {
    return this.#crashes;
  }

  /** Why a process of the crash that began at `atUs` could not be restarted, if it is still down and the crash is still kept. */
  failedRestartAt(atUs: number): FailedRestart | undefined {
    return failedRestartIn(this.#crashes.find(({ exits }) => exits[0].atUs === atUs)?.exits ?? []);
  }

  /** The name of a process that exited in a recent crash. */
  nameOf(pid: Pick<Pid, "node" | "serial">): string | undefined {
    return this.#crashes.map((crash) => exitIn(crash, pid)).find(Boolean)?.name;
  }

  /** To be called by `Node.onExit`. */
  recordExit(node: Node, process: Process, reason: Term): void {
    const world = this.#world;
    const before = node.trace.read(node.trace.seq - 1);
    const isInput = before?.kind === EVENT_KIND.input && before.actor === process.pid.serial;
    if (!isInput && !node.halting && isFinishedTask(process, reason, world.nowUs)) return;
    const recent = this.#crashes.filter(({ exits }) => world.nowUs - (exits.at(-1) as Exit).atUs <= OPEN_US);
    const open = recent.filter((crash) => !isTruncated(crash));
    // The remaining exits of a truncated crash are no crashes of their own.
    const mayBegin = isFailure(reason) && !node.isCrowded && open.length === recent.length;
    if (!isInput && !mayBegin && open.length === 0) return;
    const ending = { process, reason, causes: recentCauses(world, process, node.trace.seq) };
    const crash = isInput
      ? this.#begin(ending, { cause: "input" }, true)
      : (this.#join(open, ending) ?? (mayBegin ? this.#beginUnasked(ending) : undefined));
    if (crash !== this.shown) this.#suspect(ending);
    if (crash === undefined) return;
    this.#captured = undefined;
    if (node.halting)
      for (const other of node.processes())
        if (other !== process && !isTruncated(crash))
          this.#add(crash, { process: other, reason, causes: [] }, { cause: "node" });
  }

  recordEvent(event: DomainEvent): void {
    for (const crash of this.#crashes)
      if (followResponse(this.#world, crash, event)) this.#captured = undefined;
    const suspects = this.shown?.suspects;
    if (suspects && followResponse(this.#world, suspects, event)) this.#captured = undefined;
  }

  capture(): CrashLogCapture {
    this.#captured ??= {
      crashes: this.#crashes.map(copyCrash),
      shown: this.#crashes.indexOf(this.shown as Crash),
    };
    return this.#captured;
  }

  restore(capture: CrashLogCapture): void {
    this.#crashes = capture.crashes.map(copyCrash);
    this.shown = this.#crashes[capture.shown];
    this.#captured = capture;
  }

  #join(open: readonly Crash[], ending: Ending): Crash | undefined {
    const { pid } = ending.process;
    const verdict = this.verdicts?.get(keyOf(pid));
    if (verdict === false) return undefined;
    for (const crash of verdict
      ? open.filter(({ isDeliberate }) => isDeliberate).slice(0, 1)
      : open.toReversed()) {
      const how = attribute(this.#world, crash, ending) ?? (verdict && { cause: "indirect" as const });
      if (!how) continue;
      this.#add(crash, ending, how);
      // An escalation is shown at once, unless it would displace the story of a kill.
      if (how.cause === "gave_up" && this.shown?.exits[0].reason !== "killed") this.shown = crash;
      return crash;
    }
    return undefined;
  }

  #beginUnasked(ending: Ending): Crash | undefined {
    const [last] = ending.causes;
    if (last?.kind !== EVENT_KIND.exit_signal) return this.#begin(ending, { cause: "own" }, false);
    const sender = this.#world.nodes[last.peerNode]?.slots.find((one) => one?.pid.serial === last.peer);
    // A supervisor that was asked to stop a child may do so with a kill.
    if (sender !== undefined && isSupervisor(sender)) return undefined;
    const how: Attribution = sender === undefined ? { cause: "own" } : { cause: "signal", by: sender.pid };
    return this.#begin(ending, how, sender?.label === EVALUATOR_LABEL);
  }

  #begin(ending: Ending, how: Attribution, isDeliberate: boolean): Crash {
    const { shown } = this;
    const isShown =
      isDeliberate ||
      shown === undefined ||
      (ending.process.entry.module === "elixir" && hasEntrySince(this.#world, shown.exits[0].atUs)) ||
      shown.exits[0].successor?.pid === ending.process.pid ||
      this.#world.nowUs - shown.exits[0].atUs >= SHOWN_US[shown.isDeliberate ? "deliberate" : "other"];
    const serials = this.#world.nodes.map(({ serial }) => serial);
    const crash = this.#create(ending, how, { isDeliberate, serials }, isShown);
    if (isShown) this.shown = crash;
    this.#crashes.push(crash);
    if (this.#crashes.length > CRASHES_MAX) {
      const spare = this.#crashes.slice(0, -1).filter((one) => one !== this.shown);
      const evicted = spare.find((one) => !one.isDeliberate) ?? spare[0];
      this.#crashes = this.#crashes.filter((one) => one !== evicted);
    }
    return crash;
  }

  #create(
    ending: Ending,
    how: Attribution,
    { isDeliberate, serials }: Pick<Crash, "isDeliberate" | "serials">,
    isShown: boolean,
  ): Crash {
    const specs = new Map<number, ChildSpec>();
    const first = this.#describe(ending, how, specs, isShown);
    const places = new Map([[keyOf(first.pid), 0]]);
    const crash: Crash = {
      isDeliberate,
      serials,
      exits: [first],
      places,
      specs,
      awaited: new Map(),
      responses: new Map(),
    };
    awaitSuccessor(this.#world, crash, 0);
    return crash;
  }

  #suspect(ending: Ending): void {
    const { shown } = this;
    if (shown?.isDeliberate !== true) return;
    const {
      suspects,
      serials,
      exits: [{ atUs, by }],
    } = shown;
    const { pid } = ending.process;
    if (this.#world.nowUs - atUs > FORECAST_US || (suspects && isTruncated(suspects))) return;
    // The console entry that killed one process may stop others too.
    if (ending.causes.some(({ node, actor }) => node === by?.node && actor === by.serial)) return;
    const how = (suspects && attribute(this.#world, suspects, ending)) ?? { cause: "indirect" };
    if (suspects !== undefined) this.#add(suspects, ending, how);
    else if (pid.serial <= (serials[pid.node] ?? 0)) shown.suspects = this.#create(ending, how, shown, true);
    this.#captured = undefined;
  }

  #add(crash: Crash, ending: Ending, how: Attribution): void {
    const { pid } = ending.process;
    const key = keyOf(pid);
    const place = crash.places.get(key) ?? crash.exits.length;
    const earlier = crash.exits[place];
    // A failed start, or a helper of the restart, is no loss.
    if (earlier === undefined && pid.serial > (crash.serials[pid.node] ?? 0)) return;
    crash.exits[place] = earlier
      ? { ...earlier, successor: undefined }
      : this.#describe(ending, how, crash.specs, crash === this.shown);
    crash.places.set(key, place);
    awaitSuccessor(this.#world, crash, place);
  }

  #describe({ process, reason }: Ending, how: Attribution, specs: Crash["specs"], isShown: boolean): Exit {
    const { pid, label, parent, loop, rare } = process;
    for (const one of [process, specs.has(keyOf(pid)) ? undefined : liveProcess(this.#world, parent)])
      if (one !== undefined && (isShown || one.linkCount <= CHILDREN_READ_MAX)) readSpecs(one, specs);
    const spec = specs.get(keyOf(pid));
    return {
      pid,
      label,
      parent,
      spec,
      reason,
      cause: how.cause,
      by: how.by,
      budget: how.budget,
      gaveUpUs: how.gaveUpUs,
      successor: undefined,
      name: processName(process, spec?.id),
      address: addressOf(process),
      kind: isSupervisor(process) ? "supervisor" : loop === undefined ? "process" : "server",
      ownsTables: rare?.tables !== undefined,
      atUs: this.#world.nowUs,
      seq: this.#world.nodes[pid.node]?.trace.seq ?? 0,
    };
  }
}

/** A user who has typed on is done with the last crash, and wants to see what the new entry does. */
function hasEntrySince({ inputs, nowUs }: World, sinceUs: number): boolean {
  return inputs.some(({ action, atUs }) => action.kind === "console" && atUs > sinceUs && atUs <= nowUs);
}

function readSpecs(supervisor: Process, specs: Crash["specs"]): void {
  const view = readSupervisor(supervisor);
  if (view === undefined) return;
  const { strategy, children } = view;
  const isDynamic = strategy === "simple_one_for_one" || serverModuleOf(supervisor) !== "supervisor";
  for (const { pid, id, restart } of children)
    if (pid instanceof Pid)
      specs.set(keyOf(pid), { supervisor: supervisor.pid, id, restart, strategy, isDynamic });
}
