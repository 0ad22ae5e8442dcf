/**
 * Each child exit and the supervisor decision that followed, reconstructed from domain events.
 *
 * An episode begins when a child exits by itself, and holds everything its supervisor did in response. The causal chain in the
 * trace tells a child's own exits from those that its supervisor caused.
 */

import { field } from "../../analysis/narration/facts.ts";
import { eventIdText, whyChain } from "../../analysis/narration/why.ts";
import type { Run } from "../../analysis/run/run.ts";
import { EVENT_KIND, formatTerm, Pid, type Term, type TraceRecord } from "../../engine/kernel/index.ts";
import { decideRestart, serverModuleOf } from "../../engine/otp/index.ts";
import type { AnyEvent, DomainEvent, EventWith } from "../../engine/world/domain-log.ts";
import type { TreeRow } from "../../engine/world/read-tree.ts";
import type { Family } from "./family.ts";
import { Lives } from "./supervision-lives.ts";

export interface Told {
  readonly id: Term;
  readonly pid: Pid | undefined;
  readonly atUs: number;
  readonly event: string;
}

export interface Episode {
  readonly supervisor: Pid;
  readonly child: Told & { readonly reason: Term; readonly restart: RestartType | undefined };
  readonly stopped: Told[];
  readonly started: Told[];
  /** Restarts in the window including this one, the number allowed, and the period in seconds. */
  budget: { readonly used: number; readonly max: number; readonly periodS: number } | undefined;
  outcome: "restart" | "let_go" | "give_up" | "auto_shutdown";
  /** The event in which the supervisor gave up. */
  endEvent: { readonly atUs: number; readonly event: string } | undefined;
  failure: Told | undefined;
  delayUs: number | undefined;
  /** The causal chain of the exit, newest first, starting where the supervisor received the signal. */
  readonly causes: readonly TraceRecord[];
  readonly input: number | undefined;
}

type RestartType = Parameters<typeof decideRestart>[0];

const EPISODES_MAX = 400;

export class SupervisionHistory {
  readonly lives = new Lives();
  /** Oldest first. */
  readonly episodes: Episode[] = [];
  readonly #current = new Map<string, Episode>();
  readonly #types = new Map<string, RestartType>();
  /** Supervisors whose children are found by pid. */
  readonly #ofMany = new Set<string>();
  #read = 0;

  /** Records the child specifications of a tree. Call it before `read`. */
  learn(rows: readonly TreeRow[], family: Family): void {
    for (const row of rows) this.#learn(row, family);
  }

  /** Reads the domain events since the last call. */
  read(run: Run): void {
    for (const event of run.domain.since(this.#read)) {
      if (isOfSupervisor(event)) this.#take(run, event);
    }
    this.#read = run.domain.count;
    this.lives.settle(run);
  }

  isOfMany(supervisor: Pid): boolean {
    return this.#ofMany.has(supervisor.toString());
  }

  #learn(row: TreeRow, family: Family): void {
    const pid = row.process?.pid;
    const parent = family.parentOf(row);
    if (parent === undefined && pid !== undefined) this.lives.knowRoot(pid, row.path);
    if (pid !== undefined && findsByPid(row)) this.#ofMany.add(pid.toString());
    const above = parent?.process?.pid;
    if (above === undefined || row.child === undefined) return;
    this.#types.set(typeKey(above.toString(), row.child.id), row.child.restart);
    if (parent !== undefined) this.#types.set(typeKey(parent.path, row.child.id), row.child.restart);
  }

  #take(run: Run, event: EventWith<"supervisor">): void {
    const { name, data } = event;
    const { supervisor } = data;
    const id = name === "otp.supervisor_gave_up" ? undefined : data.id;
    const hasPid =
      name === "otp.child_started" || name === "otp.child_terminated" || name === "otp.child_restarted";
    const pid = hasPid && data.pid instanceof Pid ? data.pid : undefined;
    const told = { id, pid, atUs: event.atUs, event: eventIdText(event.node, event.seq) };
    const episode = this.#current.get(supervisor.toString());
    switch (name) {
      case "otp.child_started":
        if (pid !== undefined) {
          const facts = { pid, supervisor, bornUs: told.atUs, bornEvent: told.event };
          this.lives.born(run, facts, id, this.isOfMany(supervisor));
        }
        return;
      case "otp.child_terminated":
        this.#terminated(run, { ...told, supervisor, reason: data.reason }, episode);
        return;
      case "otp.child_restarted":
        if (pid !== undefined && data.previous instanceof Pid && this.isOfMany(supervisor))
          this.lives.succeeded(data.previous, pid);
        if (episode !== undefined) {
          episode.started.push(told);
          episode.outcome = "restart";
          episode.budget = budgetOf(data, data.restartsInWindow);
        }
        return;
      case "otp.child_start_failed":
        if (episode !== undefined) episode.failure = told;
        return;
      case "otp.restart_delayed":
        if (episode !== undefined) episode.delayUs = data.delayUs;
        return;
      case "otp.restart_intensity_reached":
        if (episode === undefined) return;
        episode.outcome = "give_up";
        episode.budget = budgetOf(data, data.restarts);
        return;
      case "otp.auto_shutdown":
        if (episode !== undefined) episode.outcome = "auto_shutdown";
        return;
      case "otp.supervisor_gave_up":
        if (episode !== undefined) episode.endEvent = told;
    }
  }

  #terminated(
    run: Run,
    told: Told & { readonly supervisor: Pid; readonly reason: Term },
    episode: Episode | undefined,
  ): void {
    const { supervisor, pid, reason, atUs } = told;
    if (pid === undefined) return;
    const causes = causesOf(run, told.event);
    const isOwn = isOwnEnd(causes.records, pid as Pid, supervisor, reason);
    const isTaken = !isOwn && episode !== undefined && isGoingOn(episode);
    const ended = isOwn ? "itself" : isTaken && episode.outcome === "restart" ? "sibling" : "supervisor";
    this.lives.died(pid, { diedUs: atUs, reason, ended, endEvent: told.event });
    if (isTaken) episode.stopped.push(told);
    if (!isOwn) return;
    // If the supervisor is already dead, its replacement has the same specification.
    const restart =
      this.#types.get(typeKey(supervisor.toString(), told.id)) ??
      this.#types.get(typeKey(this.lives.rowOf(supervisor) ?? "", told.id));
    const next: Episode = {
      supervisor,
      child: { ...told, restart },
      stopped: [],
      started: [],
      budget: undefined,
      // A child that is gone from its supervisor's list was a temporary one.
      outcome: decideRestart(restart ?? "temporary", reason),
      endEvent: undefined,
      failure: undefined,
      delayUs: undefined,
      causes: causes.records,
      input: causes.input,
    };
    this.#current.set(supervisor.toString(), next);
    this.episodes.push(next);
    if (this.episodes.length > EPISODES_MAX) this.episodes.shift();
  }
}

/** Whether further stopped siblings belong to this episode: nothing has been started yet, and the supervisor has more to do. */
function isGoingOn({ outcome, started }: Episode): boolean {
  return started.length === 0 && outcome !== "let_go";
}

/** The server's module gives the kind, since the supervisor's view names the callback module of an Elixir project. */
function findsByPid({ process, supervisor }: TreeRow): boolean {
  if (process === undefined || supervisor === undefined) return false;
  return supervisor.strategy === "simple_one_for_one" || serverModuleOf(process) !== "supervisor";
}

function typeKey(supervisor: string, id: Term): string {
  return `${supervisor} ${formatTerm(id)}`;
}

function isOfSupervisor(event: AnyEvent): event is EventWith<"supervisor"> {
  return event.name.startsWith("otp.") && field(event, "supervisor") instanceof Pid;
}

function budgetOf(data: EventWith<"intensity">["data"], used: number): NonNullable<Episode["budget"]> {
  return { used, max: data.intensity, periodS: data.period };
}

/** Whether the child of an `otp.child_terminated` event exited without being stopped by its supervisor. */
export function isOwnExit(run: Run, { node, seq, data }: DomainEvent<"otp.child_terminated">): boolean {
  const { pid, supervisor, reason } = data;
  if (reason !== "shutdown" && reason !== "killed") return true;
  return isOwnEnd(causesOf(run, eventIdText(node, seq)).records, pid as Pid, supervisor, reason);
}

function causesOf(run: Run, event: string) {
  const [node = "", seq = ""] = event.slice(1).split("#");
  const chain = whyChain(run.world.nodes, { node: Number(node) - 1, seq: Number(seq) });
  return {
    records: chain.records.slice(0, 12),
    input: chain.origin.kind === "input" ? chain.origin.number : undefined,
  };
}

/** Whether the child exited without being stopped by its supervisor. Falls back on the reason once the trace has lost the causes. */
function isOwnEnd(causes: readonly TraceRecord[], pid: Pid, supervisor: Pid, reason: Term): boolean {
  const at = causes.findIndex(({ kind, actor }) => kind === EVENT_KIND.exited && actor === pid.serial);
  const before = causes[at + 1];
  if (at < 0 || before === undefined) return reason !== "shutdown";
  if (before.kind === EVENT_KIND.exit_signal) return before.peer !== supervisor.serial;
  const body = before.payload;
  const isAsked = Array.isArray(body) && body[0] === "EXIT" && body[1] === supervisor;
  return !(before.kind === EVENT_KIND.message && isAsked);
}
