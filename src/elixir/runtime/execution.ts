/** Runs compiled code to its end: resumes saved frames, waits where it blocks, and stops an endless loop. */

/**
 * A process runs until it waits or has worked for 0.5 ms, which is 100,000 calls, so races within one node show only under
 * [`mabeam test`](docs/elixir-tests.md).
 *
 * @difference Processes
 */

import {
  type Become,
  type Blocking,
  become,
  type Context,
  exit,
  keepAllResults,
  type Mfa,
  NODE_NAMES,
  type Node,
  noteWaitingPlace,
  type Term,
  work,
} from "#beam/kernel/index.ts";
import { CONSOLE_TABLE } from "#beam/world/console.ts";
import { textOf } from "../terms/binaries.ts";
import { type Binary, isCons, isTreeMap, isTuple, type Tuple } from "../terms/kinds.ts";
import { lengthOf } from "../terms/lists.ts";
import { METER } from "../terms/meter.ts";
import { codeById, externalFun, SITES } from "./closures.ts";
import { withChanges } from "./code-changes.ts";
import { CONSOLE_PROGRAMS, ROW } from "./console-state.ts";
import { listWaitingStack } from "./current-function.ts";
import { currentStack, type TracedRaise, traced } from "./errors.ts";
import { type Code, MACHINE, type Scheduler, SUSPEND } from "./machine.ts";
import { activate, type Program } from "./modules.ts";
import { remark } from "./remarks.ts";
import { withCaller } from "./stack-trace.ts";
import { raiseUnsupported } from "./unsupported.ts";
import { beginWork, COST_NS, chargeWork, QUANTUM_NS, SLICE_FUEL, workDoneNs } from "./work.ts";

/** The kernel module whose functions run Elixir processes. Its callbacks are the `Settings`. */
export const ELIXIR = "elixir";

export interface Settings {
  readonly program: Program;
  /** A process that makes about this many calls without waiting for anything is stopped. */
  readonly callsMax: number;
  readonly scheduler?: Scheduler;
  /** Set where a console adds Elixir to a running node, which has no rule that rounds timers. */
  readonly hasExactTimers?: boolean;
  readonly host?: Host;
  /** Present if the world has Erlang's distribution. */
  readonly clusterNames?: readonly string[];
  /** Whether the program can name and start nodes: see `distribution/localhost.ts`. */
  readonly startsNodes?: boolean;
}

/** What a program shares with the TypeScript code on its node. */
export interface Host {
  /** Whether the program runs on this node. It does not on a feature's extra node, such as that of the clients. */
  readonly runsOn: (node: Node) => boolean;
  /** The host's settings on a process's node. The term stays identical until they change. */
  readonly settings: (ctx: Context) => Term;
  /** The same settings, for an observer outside the node's processes. */
  readonly settingsOn: (node: Node) => Term;
  /** The entries of an application's environment that these settings replace. */
  readonly environment: (settings: Term, app: Term) => readonly (readonly [key: string, value: Term])[];
  /** Is told when a process reads an application's environment. `key` is undefined if it reads all of it. */
  readonly noteRead?: (ctx: Context, app: Term, key: Term) => void;
  /** Gets each `:telemetry` event. True if that is all which should happen to it besides its handlers. */
  readonly takeTelemetry: (ctx: Context, event: string, numbers: ReadonlyMap<string, number>) => boolean;
}

/**
 * Calls that a process may make without waiting. It is then stopped as an endless loop.
 *
 * @limit Elixir
 */
export const CALLS_MAX = 500_000_000;
/**
 * Calls that any Elixir process may make without waiting once a console is in use. A write counts as up to
 * {@value SLICE_FUEL} calls.
 *
 * @limit Console
 */
const CONSOLE_CALLS_MAX = 60_000_000;

/** The kernel restores a process by running it again from its last `become`, so that must not be long ago. */
const WAITS_BETWEEN_BECOMES = 16;

/** A call in progress. */
export class Execution {
  /** Innermost last. */
  readonly frames: Tuple[];
  /** What the innermost frame goes on with; at the end, the result. */
  value: Term;
  raised: TracedRaise | undefined = undefined;
  at: Term;
  /** Since it last waited for something. */
  slices: number;
  /** `{module, name, arity}`, for a process that was spawned with those. */
  initialCall: Term = null;

  constructor(frames: Tuple[], value: Term = null, at: Term = null, slices = 0) {
    this.frames = frames;
    this.value = value;
    this.at = at;
    this.slices = slices;
  }

  /** Runs until it has ended, waits or has used up a quantum. Throws what it raises and does not catch. */
  advance(): "done" | "waiting" | "preempted" {
    MACHINE.at = this.at;
    beginWork();
    for (let frame = this.frames.pop(); frame !== undefined; frame = this.frames.pop()) {
      if (this.resume(frame)) continue;
      const saved = MACHINE.frames;
      while (saved.length > 0) this.frames.push(saved.pop() as Tuple);
      this.at = MACHINE.at;
      METER.work += SLICE_FUEL - MACHINE.fuel;
      if (MACHINE.wait !== undefined) return "waiting";
      this.slices++;
      const doneNs = workDoneNs();
      if (doneNs >= QUANTUM_NS) return "preempted";
      MACHINE.workNs = doneNs;
      MACHINE.fuel = SLICE_FUEL;
    }
    METER.work += SLICE_FUEL - MACHINE.fuel;
    if (this.raised !== undefined) throw this.raised;
    return "done";
  }

  describePlace(): Term {
    return listWaitingStack(this.frames, this.at);
  }

  /** False when the frame's code was suspended. */
  private resume(frame: Tuple): boolean {
    const site = codeById(SITES, frame[0] as string);
    if (this.raised !== undefined && site.place !== undefined)
      this.raised = withCaller(this.raised, site.place);
    const { raised, value } = this;
    if (raised !== undefined && !site.catches) return true;
    this.raised = undefined;
    this.value = null;
    try {
      const result = site.resume(frame, value, raised);
      if (result === SUSPEND) return false;
      this.value = result;
    } catch (thrown) {
      this.raised = traced(thrown);
    }
    return true;
  }

  /** Copying a deep stack often would take quadratic time. */
  isDueToBecome(waits: number): boolean {
    const isDue =
      this.slices > 0
        ? this.frames.length < 1000 * waits
        : waits >= WAITS_BETWEEN_BECOMES + (this.frames.length >> 4);
    return isDue && this.raised === undefined;
  }

  /** The exit passes all frames, so the code cannot catch it. */
  countQuantum(callsMax: number): void {
    const isOutOfCalls = this.slices * SLICE_FUEL > callsMax;
    if (!isOutOfCalls && !isRunaway(this.frames)) return;
    const cause = isOutOfCalls ? `the limit is ${callsMax / 1e6} million calls` : "it needs too much memory";
    remark(`If this computation would end, try a smaller input: ${cause}.`);
    exit(["endless_loop", currentStack()]);
  }
}

function settingsOf(ctx: Context): Settings {
  const settings = ctx.code.get(ELIXIR)?.callbacks as Settings;
  if (!ctx.tableExists(CONSOLE_TABLE)) return settings;
  const program =
    CONSOLE_PROGRAMS.get(ctx.tableGet(CONSOLE_TABLE, ROW.program) as string) ?? settings.program;
  return { ...settings, program, callsMax: Math.min(settings.callsMax, CONSOLE_CALLS_MAX) };
}

export function hostOf({ code }: Context | Node): Host | undefined {
  return (code.get(ELIXIR)?.callbacks as Settings | undefined)?.host;
}

export function enter(ctx: Context): Settings {
  const settings = settingsOf(ctx);
  MACHINE.nodeNames = settings.startsNodes
    ? ((ctx.condition(NODE_NAMES) as readonly string[] | undefined) ?? settings.clusterNames)
    : undefined;
  const program = withChanges(ctx, settings.program);
  MACHINE.context = ctx;
  MACHINE.self = ctx.self;
  MACHINE.scheduler = settings.scheduler;
  activate(program);
  return settings;
}

/**
 * Runs an execution to its end and returns its result. That of a whole process may instead go on as `elixir:resume` with
 * its frames. `firstWait` is what an execution that has already begun waits for.
 */
function* drive(ctx: Context, execution: Execution, isProcess: boolean, firstWait?: Wait): Blocking<Term> {
  let wait = firstWait;
  for (let waits = 1; ; waits++) {
    if (wait === undefined) {
      const { callsMax } = enter(ctx);
      try {
        if (execution.advance() === "done") return execution.value;
      } finally {
        chargeWork(ctx, COST_NS.turn);
      }
      wait = takeWait();
      if (wait === undefined) execution.countQuantum(callsMax);
    }
    noteWaitingPlace(execution);
    if (wait === undefined) yield* work(0);
    else {
      execution.slices = 0;
      try {
        execution.value = yield* wait(ctx);
        if (isContinuation(execution.value))
          return isProcess ? execution.value : raiseUnsupported("entering a loop from a callback");
      } catch (thrown) {
        MACHINE.at = execution.at;
        execution.raised = traced(thrown);
      }
      wait = undefined;
    }
    noteWaitingPlace(undefined);
    if (isProcess && execution.isDueToBecome(waits)) {
      const { frames, value, at, slices, initialCall } = execution;
      return continueAs(ELIXIR, "resume", [frames.slice(), value, at, slices, initialCall]);
    }
  }
}

type Wait = NonNullable<typeof MACHINE.wait>;

export function takeWait(): Wait | undefined {
  const { wait } = MACHINE;
  MACHINE.wait = undefined;
  return wait;
}

/** Calls an Elixir function from blocking TypeScript code. */
export function callElixir(ctx: Context, fun: Term, args: Tuple): Blocking<Term> {
  return drive(ctx, new Execution([["apply", fun, args]]), false);
}

/** As `callElixir` for a callback of a behaviour: it runs at once, and the result is a generator only if it has not ended. */
export function callEagerly(ctx: Context, link: { readonly run: Code }, args: Tuple): Term | Blocking<Term> {
  enter(ctx);
  // One slice bounds the number of results.
  keepAllResults();
  MACHINE.at = null;
  beginWork();
  let result: Term;
  try {
    // The link is read only now, because the node's program may just have become active.
    result = link.run(...args);
  } finally {
    chargeWork(ctx, COST_NS.turn);
  }
  METER.work += SLICE_FUEL - MACHINE.fuel;
  if (result !== SUSPEND) return result;
  return drive(ctx, new Execution(MACHINE.frames.splice(0).reverse(), null, MACHINE.at), false, takeWait());
}

/** When the function of a process or a wait returns this, the process goes on as a function of a kernel module. */
export function continueAs(module: string, name: string, args: Tuple): Term {
  return { $: "become", mfa: [module, name, args] };
}

/** Runs the whole of a process. */
export function runProcess(ctx: Context, execution: Execution): Blocking<Term> {
  return drive(ctx, execution, true);
}

/** What the kernel is to do after `runProcess` has returned `result`. */
export function nextFunction(result: Term): Become | undefined {
  return isContinuation(result) ? become(...result.mfa) : undefined;
}

function isContinuation(term: Term): term is { readonly $: "become"; readonly mfa: Mfa } {
  return (term as { readonly $?: string } | null | undefined)?.$ === "become";
}

let immediateCallsMax = CALLS_MAX;

/** Compiles with the console's limit on the calls that a macro or a module's body makes. */
export function withConsoleLimit<T>(compile: () => T): T {
  const before = immediateCallsMax;
  immediateCallsMax = CONSOLE_CALLS_MAX;
  try {
    return compile();
  } finally {
    immediateCallsMax = before;
  }
}

/** Calls an Elixir function that does not block, from a native function or the compiler. It uses none of the caller's fuel or time. */
export function callNow(fun: Term, args: Tuple, callsMax = immediateCallsMax): Term {
  const { fuel, workNs, chargedNs, at, scheduler } = MACHINE;
  MACHINE.scheduler = undefined;
  const execution = new Execution([["apply", fun, args]], null, at);
  try {
    for (let state = execution.advance(); state !== "done"; state = execution.advance()) {
      if (state === "waiting") {
        MACHINE.wait = undefined;
        raiseUnsupported("waiting for a message in this place");
      }
      execution.countQuantum(callsMax);
    }
    return execution.value;
  } finally {
    MACHINE.fuel = fuel;
    MACHINE.workNs = workNs;
    MACHINE.chargedNs = chargedNs;
    MACHINE.at = at;
    MACHINE.scheduler = scheduler;
  }
}

/** Runs `act` outside any process, so that compiling a function on first use changes nothing in the run. */
export function atCompileTime<T>(act: () => T): T {
  const { fuel, workNs, chargedNs, at, context, self } = MACHINE;
  const metered = METER.work;
  Object.assign(MACHINE, { at: null, context: undefined, self: null });
  try {
    return act();
  } finally {
    Object.assign(MACHINE, { fuel, workNs, chargedNs, at, context, self });
    METER.work = metered;
  }
}

/** The result of a library function that returns a string. */
export function elixirText(module: string, name: string, args: Tuple): string {
  return textOf(callNow(externalFun(module, name, args.length), args) as Binary);
}

export function inspected(term: Term): string {
  return elixirText("Elixir.Kernel", "inspect", [term]);
}

// Recognises an endless recursion, or an endless loop that collects, before it has used up the host's memory.

/**
 * Depth of recursion.
 *
 * @limit Elixir
 */
const FRAMES_MAX = 4_000_000;
/**
 * Items of a list that a loop collects.
 *
 * @limit Elixir
 */
const LIST_ITEMS_MAX = 12_000_000;
/**
 * Keys of a map that a loop collects.
 *
 * @limit Elixir
 */
const MAP_KEYS_MAX = 4_000_000;
/** An accumulator is in one of the innermost frames, perhaps inside a few small tuples. */
const FRAMES_SEARCHED = 8;
const ITEMS_SEARCHED = 16;

function isHuge(term: Term, depth: number): boolean {
  if (isCons(term)) return lengthOf(term) > LIST_ITEMS_MAX;
  if (isTreeMap(term)) return term.size > MAP_KEYS_MAX;
  return depth > 0 && isTuple(term) && term.slice(0, ITEMS_SEARCHED).some((item) => isHuge(item, depth - 1));
}

function isRunaway(frames: readonly Tuple[]): boolean {
  return frames.length > FRAMES_MAX || isHuge(frames.slice(-FRAMES_SEARCHED), 4);
}
