/** The `lab` argument of a lab's clients and services. Every term to or from the solution is converted here. */

import { createPrng, err, ok, type Result } from "#beam/base/index.ts";
import {
  type Blocking,
  type Context,
  exit,
  isTagged,
  type RemoteName,
  receiveWithin,
  type Term,
} from "#beam/kernel/index.ts";
import { cast, tryCall } from "#beam/otp/index.ts";
import { report } from "./events.ts";
import {
  type CallError,
  type Conversions,
  INTERFACE,
  indexOfNode,
  inUs,
  type Lab,
  type LabClient,
  type LabProcess,
  type Layout,
  randomOf,
  type Solver,
} from "./lab.ts";

export interface Setup<Code extends Conversions = Solver> {
  readonly lab: Lab;
  readonly solver: Code;
  readonly layout: Layout;
  /** Of the run; null on a server node. */
  readonly seed: number | null;
}

/** Fails a built-in check, and ends the process. */
export function fail(ctx: Context, check: string, text: string): never {
  report(ctx, { is: "failed", check, text });
  return exit("shutdown");
}

export function* sleepUs(us: number): Blocking<void> {
  yield* receiveWithin(Math.max(0, us), () => false);
}

export function fromSolution(ctx: Context, { toLab }: Conversions, term: Term): Term {
  const plain = toLab(term);
  if (plain !== undefined) return plain;
  return fail(ctx, INTERFACE.id, `${ctx.nodeName} received a term that is too large or too deeply nested.`);
}

function durationUs(name: string, ms: number): number {
  if (Number.isFinite(ms) && ms >= 0) return inUs(ms);
  throw new Error(`${name} must be a number of milliseconds; got ${ms}`);
}

function serverOn(node: string, { lab, layout }: Setup<Conversions>): RemoteName {
  if (layout.servers.includes(node)) return { name: lab.info.server, node: indexOfNode(node) };
  throw new Error(`the solution runs on ${layout.servers.join(", ")}, not on ${node}`);
}

export function labProcessOf(ctx: Context, setup: Setup<Conversions>): LabProcess {
  const { solver, layout, seed } = setup;
  return {
    ...layout,
    node: ctx.nodeName,
    index: layout.clients.indexOf(ctx.nodeName),
    random: randomOf(() => ctx.draw("lab")),
    shared(name) {
      if (seed === null) throw new Error("a service on the server nodes cannot use shared");
      const stream = createPrng(seed, "lab", name);
      return randomOf(() => stream.nextUint32());
    },
    nowMs: () => ctx.now() / 1_000,
    cast: (node, request) => cast(ctx, serverOn(node, setup), solver.fromLab(request)),
    record: (name, data = null) => report(ctx, { is: "recorded", name, data }),
    invoke(op, key, value = null) {
      const pending = { id: `${ctx.nodeIncarnation}${ctx.makeRef()}`, op, key };
      report(ctx, { is: "invoked", ...pending, value });
      return pending;
    },
    complete: (pending, result = null) => report(ctx, { is: "completed", ...pending, result }),
    reject: (sentence) => fail(ctx, INTERFACE.id, sentence),
    show: (term) => solver.format(solver.fromLab(term)),
  };
}

function callErrorOf(reason: Term): CallError {
  if (reason === "timeout" || reason === "noproc") return reason;
  return isTagged(reason, "nodedown") ? "nodedown" : "crashed";
}

export function labClientOf(ctx: Context, setup: Setup): LabClient {
  const { lab, solver, layout } = setup;
  function* ask(to: RemoteName, request: Term, timeoutUs: number): Blocking<Result<Term, CallError>> {
    const answer = yield* tryCall(ctx, to, solver.fromLab(request), timeoutUs);
    return answer.ok ? ok(fromSolution(ctx, solver, answer.value)) : err(callErrorOf(answer.error));
  }
  return {
    ...labProcessOf(ctx, setup),
    sleep: (ms) => sleepUs(durationUs("the time to sleep", ms)),
    call: (node, request, timeoutMs) =>
      ask(serverOn(node, setup), request, durationUs("a timeout", timeoutMs)),
    callService(name, request, timeoutMs) {
      if (lab.services[name]?.on !== "lab") throw new Error(`the lab's node has no service "${name}"`);
      return ask({ name, node: indexOfNode(layout.labNode) }, request, durationUs("a timeout", timeoutMs));
    },
  };
}
