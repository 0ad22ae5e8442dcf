/**
 * The processes of a lab's nodes. Each node's first process starts the solution, a client or the services, and reports
 * when one of them ends.
 *
 * They are plain functions, since a gen_server or a supervisor would run any code that a solution asks it to.
 */

import { nodeName } from "#beam/base/index.ts";
import {
  apply,
  type Become,
  type Blocking,
  become,
  type Context,
  error,
  exitReasonOf,
  findFunction,
  isTagged,
  type Mfa,
  type Module,
  Pid,
  Raise,
  receive,
  receiveTagged,
  type Term,
} from "#beam/kernel/index.ts";
import { type From, replyTo } from "#beam/otp/index.ts";
import { report } from "./events.ts";
import {
  INTERFACE,
  inUs,
  type Lab,
  type LabService,
  type Layout,
  RUNS,
  type Solver,
  stageOf,
} from "./lab.ts";
import { fail, fromSolution, labClientOf, labProcessOf, type Setup, sleepUs } from "./lab-process.ts";
import { rootCauseOf } from "./supervisor-notes.ts";

const LAB_MODULE = "mabeam_lab";

/**
 * The first argument of each of the lab's processes. A solution can spawn any function of its node's code, and the reports of
 * such a process would count as the lab's. It cannot get hold of this object.
 */
const PERMIT: Term = {};

/** The lab's code may throw on whatever the solution has sent it. */
export function failOnError(ctx: Context, thrown: unknown, doing: string): never {
  if (!(thrown instanceof Error)) throw thrown;
  return fail(ctx, INTERFACE.id, `The lab could not ${doing}: ${thrown.message}`);
}

function* startSolution(ctx: Context, { lab, solver, layout }: Setup): Blocking<Pid | undefined> {
  const { servers, labNode, stage } = layout;
  const node = ctx.nodeName;
  const peers = servers.filter((other) => other !== node);
  const config = solver.fromLab({ ...stageOf(lab, stage).config, node, servers, peers, lab: labNode });
  const refuse = (check: string, text: string): undefined => void report(ctx, { is: "failed", check, text });
  const notStarted = (why: string) => refuse(RUNS.id, `The solution could not start on ${node}: ${why}`);
  try {
    const [module, name, args] = solver.start(config);
    const started = apply(findFunction(ctx.code, module, name) ?? error("undef"), ctx, args);
    const result = (yield* started as Blocking<Term>) as Term;
    if (isTagged(result, "error")) return notStarted(solver.format(rootCauseOf(result[1])));
    if (!isTagged(result, "ok") || !(result[1] instanceof Pid))
      return notStarted(`its start function returned ${solver.format(result)}`);
    ctx.link(result[1]);
    if (ctx.whereis(lab.info.server) !== undefined) return result[1];
    const server = solver.format(lab.info.server);
    return refuse(
      INTERFACE.id,
      `The solution has started on ${node}, but no process is registered as ${server}.`,
    );
  } catch (thrown) {
    return notStarted(
      thrown instanceof Raise ? solver.format(exitReasonOf(thrown)) : (thrown as Error).message,
    );
  }
}

function startOwnProcesses(ctx: Context, { lab, layout, seed }: Setup): Pid[] {
  const spawn = (label: string, name: string, args: readonly Term[]): Pid => {
    const pid = ctx.spawn([LAB_MODULE, name, [PERMIT, seed, ...args]], { link: true, label });
    ctx.register(label, pid);
    return pid;
  };
  const place =
    ctx.nodeName === layout.labNode ? "lab" : layout.clients.includes(ctx.nodeName) ? "clients" : "servers";
  const services = Object.entries(lab.services).filter(([, { on }]) => on === place);
  const pids = services.map(([name, { state }]) => spawn(name, "service", [name, state]));
  if (place === "servers") return pids;
  return [...pids, place === "lab" ? spawn("stage_clock", "clock", []) : spawn("workload", "client", [])];
}

/** Returns only if the node is to stop. */
function* boot(ctx: Context, setup: Setup): Blocking<undefined> {
  ctx.trapExit(true);
  ctx.setLabel("init");
  const { solver, layout } = setup;
  const own = startOwnProcesses(ctx, setup);
  const top = layout.servers.includes(ctx.nodeName) ? yield* startSolution(ctx, setup) : undefined;
  for (;;) {
    const [, pid, reason] = yield* receiveTagged("EXIT");
    const isOwn = own.includes(pid as Pid);
    if (isOwn ? reason === "normal" : pid !== top) continue;
    const text = isOwn
      ? `A process of the lab on ${ctx.nodeName} was ended: ${solver.format(reason)}`
      : `The solution's top process on ${ctx.nodeName} exited, and nothing restarts it. Reason: ${solver.format(reason)}`;
    report(ctx, { is: "failed", check: RUNS.id, text });
  }
}

function* client(ctx: Context, setup: Setup): Blocking<undefined> {
  try {
    yield* setup.lab.client?.(labClientOf(ctx, setup)) ?? [];
  } catch (thrown) {
    failOnError(ctx, thrown, `run its client on ${ctx.nodeName}`);
  }
  return undefined;
}

function* service(ctx: Context, setup: Setup, name: string, state: Term): Blocking<Become> {
  const { lab, solver, seed } = setup;
  const { handle } = lab.services[name] as LabService;
  const message = yield* receive();
  const isCall = isTagged(message, "$gen_call") && Array.isArray(message[1]) && message[1][0] instanceof Pid;
  const from = isCall ? (message[1] as From) : undefined;
  const sent = isCall ? message[2] : isTagged(message, "$gen_cast") ? message[1] : message;
  const request = fromSolution(ctx, solver, sent);
  try {
    const result = handle(labProcessOf(ctx, setup), request, state, from && nodeName(from[0].node));
    if (!Array.isArray(result) || result.length !== 2) throw new Error("handle must return [reply, state]");
    if (from !== undefined) replyTo(ctx, from, solver.fromLab(result[0]));
    return become(LAB_MODULE, "service", [PERMIT, seed, name, result[1]]);
  } catch (thrown) {
    return failOnError(ctx, thrown, `handle ${solver.format(sent)} in ${name}`);
  }
}

function* clock(ctx: Context, { layout }: Setup): Blocking<undefined> {
  report(ctx, { is: "started", stage: layout.stage, servers: layout.servers.length });
  yield* sleepUs(inUs(layout.durationMs) - ctx.now());
  report(ctx, { is: "finished" });
  return undefined;
}

type Seed = Setup["seed"];

/** What a node's first process runs. */
export function bootCallOf(seed: Seed): Mfa {
  return [LAB_MODULE, "boot", [PERMIT, seed]];
}

export function labModuleOf(lab: Lab, solver: Solver, layout: Layout): Module {
  const permitted =
    <Rest extends Term[]>(run: (ctx: Context, setup: Setup, ...rest: Rest) => unknown) =>
    (ctx: Context, permit: Term, seed: Seed, ...rest: Rest): unknown =>
      permit === PERMIT
        ? run(ctx, { lab, solver, seed, layout }, ...rest)
        : fail(ctx, RUNS.id, `The solution started a process of the lab on ${ctx.nodeName}.`);
  return {
    name: LAB_MODULE,
    functions: {
      boot: permitted(boot),
      client: permitted(client),
      clock: permitted(clock),
      service: permitted(service),
    },
  };
}
