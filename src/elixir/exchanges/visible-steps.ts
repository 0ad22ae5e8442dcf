/** Takes the runtime's own processes and handshakes out of an exchange, and gives the engine's messages the form that they have in OTP. */

import { isTagged, Pid, REX, Ref, type Term } from "#beam/kernel/index.ts";
import { isTuple } from "../terms/kinds.ts";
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
    const step = { ...recorded, index, term: asInOtp(recorded) };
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

/** `{owner, ref, reply_to, callers, {module, function, arguments}}`, by which a new task gets its work. */
function isTaskAssignment({ term }: Step): boolean {
  if (!isTuple(term) || term.length !== 5) return false;
  const [owner, ref, replyTo, , work] = term;
  return owner instanceof Pid && ref instanceof Ref && replyTo === ref && isTuple(work) && work.length === 3;
}

/** The engine's servers wrap their timeouts. */
function asInOtp({ kind, term }: Step): Term {
  const isWrapped = isTagged(term, "timeout") && typeof term[2] === "string" && term[2].startsWith("$");
  return kind === "timer" && isWrapped ? "timeout" : term;
}
