/** Takes the runtime's own processes and handshakes out of an exchange, and gives the engine's messages the form that they have in OTP. */

import { isTagged, Pid, REX, Ref, type Term } from "../../engine/kernel/index.ts";
import { isRecord, isTuple, type RecordMap } from "../terms/kinds.ts";
import { listOf } from "../terms/lists.ts";
import type { Exchange, Step } from "./exchange-log.ts";
import { identityOf } from "./identities.ts";

export interface VisibleStep extends Step {
  /** Its place in the exchange's steps. */
  readonly index: number;
}

export const isSpawn = ({ kind }: Step): boolean => kind === "spawn" || kind === "spawn_link";

export function visibleSteps(exchange: Exchange): readonly VisibleStep[] {
  /** What the runtime has spawned, with the process that asked for it. */
  const clients = new Map<string, Pid>();
  const helpers = new Set<string>();
  const isHidden = (pid: Pid): boolean =>
    helpers.has(String(pid)) ||
    (String(pid) !== String(exchange.evaluator) && identityOf(exchange, pid)?.isRuntime === true);
  /** The last process to ask the runtime for anything, and whether the last remote spawn was the runtime's own. */
  let [client, isOwnSpawn] = [exchange.evaluator, false];

  const toRuntime = (step: VisibleStep): VisibleStep | undefined => {
    const { kind, from, term } = step;
    if (isTagged(term, "spawn")) isOwnSpawn = isHidden(from);
    if (isHidden(from) || isTagged(term, "EXIT") || isTagged(term, "DOWN")) return undefined;
    const to = clients.get(String(from));
    if (kind === "reply" || kind === "ack") return to && { ...step, to };
    client = from;
    return undefined;
  };
  const fromRuntime = (step: VisibleStep): VisibleStep | undefined => {
    const { kind, from, to, term } = step;
    const sender = identityOf(exchange, from)?.name;
    if (isSpawn(step) && sender === REX && isOwnSpawn) return void helpers.add(String(to));
    if (isSpawn(step)) {
      clients.set(String(to), client);
      return { ...step, kind: "spawn", from: client };
    }
    const isTimer = sender === "timer_server" && !isTagged(term, "started");
    if (kind === "exit signal" || (isTimer && kind === "receive")) return { ...step, from: to };
    return isTimer && kind === "message" ? { ...step, kind: "timer", from: to } : undefined;
  };

  return exchange.steps.flatMap((recorded, index) => {
    const step = { ...recorded, index, term: asInOtp(exchange, recorded, index) };
    if (isHidden(step.to)) return toRuntime(step) ?? [];
    if (isHidden(step.from)) return fromRuntime(step) ?? [];
    const isRelease = step.kind === "reply" && step.term === "go" && clients.has(String(step.to));
    if (isRelease || isTaskAssignment(step)) return [];
    const { plainMessage: term } = step;
    return onRegistryLifeline(exchange, term === undefined ? step : { ...step, kind: "message", term }) ?? [];
  });
}

/** As in the process tree, a Registry stands for its partitions. What passes between them is left out. */
function onRegistryLifeline(exchange: Exchange, step: VisibleStep): VisibleStep | undefined {
  const [from = step.from, to = step.to] = [step.from, step.to].map(
    (pid) => identityOf(exchange, pid)?.registry,
  );
  if (from === step.from && to === step.to) return step;
  return String(from) === String(to) ? undefined : { ...step, from, to };
}

/** `{owner, ref, origin, {module, function, arguments}}`, by which a new task gets its work. */
function isTaskAssignment({ term }: Step): boolean {
  if (!isTuple(term) || term.length !== 4) return false;
  const [owner, ref, origin, work] = term;
  return owner instanceof Pid && ref instanceof Ref && isTuple(origin) && isTuple(work) && work.length === 3;
}

const listed = (term: Term): Term => (isTuple(term) ? listOf(term) : term);

/** The engine's supervisors hold lists as tuples, and its servers wrap their timeouts. */
function asInOtp(exchange: Exchange, { kind, from, to, term }: Step, index: number): Term {
  if (kind === "timer" && isTagged(term, "timeout") && typeof term[2] === "string" && term[2].startsWith("$"))
    return "timeout";
  if (kind === "call" && isTagged(term, "start_child") && identityOf(exchange, to)?.isSupervisor)
    return ["start_child", isRecord(term[1]) ? childSpecOf(term[1] as RecordMap) : listed(term[1])];
  if (kind !== "reply" || !identityOf(exchange, from)?.isSupervisor) return term;
  const request = exchange.steps.findLast(
    (one, at) => at < index && one.tag !== undefined && one.from.serial === to.serial,
  );
  if (request?.term === "count_children" && isRecord(term))
    return listOf(
      ["specs", "active", "supervisors", "workers"].map((key) => [key, (term as RecordMap)[key]]),
    );
  if (request?.term !== "which_children" || !isTuple(term)) return term;
  return listOf(term.map((row) => (isTuple(row) ? [...row.slice(0, 3), listed(row[3])] : row)));
}

/** Without the defaults that the engine has filled in. */
function childSpecOf({ id, start }: RecordMap): Term {
  return { id, start: isTuple(start) ? [start[0], start[1], listed(start[2])] : start };
}
