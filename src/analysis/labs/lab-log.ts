/** Collects what a lab's processes report during one run, and makes the history that checks and aimed faults read. */

import { nodeName } from "#beam/base/index.ts";
import type { Term } from "#beam/kernel/index.ts";
import { serverStateOf } from "#beam/otp/index.ts";
import type { WorldView } from "#beam/world/checkers/checker.ts";
import { AppendList } from "#beam/world/checkers/memory/append-list.ts";
import { Cell, type Memory } from "#beam/world/checkers/memory/memory.ts";
import { CORE_ACTIONS } from "#beam/world/faults/core-actions.ts";
import { writePhrase } from "#beam/world/faults/phrases.ts";
import type { InputRecord } from "#beam/world/input.ts";
import { countSolutionMessages } from "./agent-messages.ts";
import { withBadReturn } from "./bad-returns.ts";
import { type Report, reportIn } from "./events.ts";
import {
  type AppliedFault,
  type Conversions,
  indexOfNode,
  type Lab,
  type LabHistory,
  type LabOperation,
  type LabRecord,
  type Layout,
  nodesOf,
  stageOf,
} from "./lab.ts";
import { whyNotLinearizable } from "./linearizable.ts";
import { type SupervisorNotes, withEvent, withNotes } from "./supervisor-notes.ts";

interface Entry {
  readonly report: Report;
  readonly node: string;
  readonly atMs: number;
  /** With a record: by node, the state of the solution's server at that time. */
  readonly states: readonly Term[] | undefined;
}

type Observations = Pick<LabHistory, "records" | "operations">;

interface Status {
  readonly layout?: Layout;
  /** The first one. */
  readonly failure?: { readonly check: string; readonly text: string };
  readonly isFinished?: boolean;
}

/** Aimed faults read the history after every message, and writing a phrase is slow. */
const APPLIED = new WeakMap<InputRecord, AppliedFault>();

function appliedFaultOf(input: InputRecord): AppliedFault {
  const known = APPLIED.get(input);
  if (known !== undefined) return known;
  const { atUs, action } = input;
  const { kind, target } = action;
  const spec = CORE_ACTIONS.find(kind);
  const fault = {
    atMs: atUs / 1_000,
    kind,
    target,
    text: spec === undefined ? kind : writePhrase(action, spec),
  };
  APPLIED.set(input, fault);
  return fault;
}

export class LabLog {
  readonly memory: readonly Memory[];
  readonly #world: WorldView;
  readonly #lab: Lab;
  readonly #solver: Conversions;
  readonly #eventsRead = new Cell(0);
  readonly #entries = new AppendList<Entry>();
  readonly #status = new Cell<Status>({});
  readonly #notes = new Cell<SupervisorNotes>({});
  #cache: (Observations & { readonly last: Entry | undefined }) | undefined;

  constructor(world: WorldView, lab: Lab, solver: Conversions) {
    this.#world = world;
    this.#lab = lab;
    this.#solver = solver;
    this.memory = [this.#eventsRead, this.#entries, this.#status, this.#notes];
  }

  /** The number of records, invocations and completions. */
  get length(): number {
    return this.#entries.length;
  }

  get status(): Status {
    return this.#status.value;
  }

  /** Reads the events that are new. Those after the end of the stage do not count. */
  update(): void {
    const { emitted } = this.#world;
    if (emitted === undefined || emitted.count === this.#eventsRead.value) return;
    for (const event of emitted.since(this.#eventsRead.value)) {
      const report = reportIn(event);
      const { status } = this;
      if (report === undefined) this.#notes.value = withEvent(this.#notes.value, event);
      if (report === undefined || status.isFinished === true) continue;
      if (report.is === "started")
        this.#status.value = { ...status, layout: stageOf(this.#lab, report.stage).layout };
      else if (report.is === "failed") this.#status.value = { failure: report, ...status };
      else if (report.is === "finished") this.#status.value = { ...status, isFinished: true };
      else {
        const states = report.is === "recorded" ? this.#serverStates() : undefined;
        this.#entries.push({ report, node: nodeName(event.node), atMs: event.atUs / 1_000, states });
      }
    }
    this.#eventsRead.value = emitted.count;
  }

  /** The cause of a failure, with the crashes that may lie behind it. */
  explain(cause: string | undefined): string | undefined {
    // The supervisors around a solution's agents are the platform's.
    if (this.#lab.agent !== undefined) return cause;
    return cause && withBadReturn(withNotes(cause, this.#notes.value, this.#solver), this.#world.nodes);
  }

  history(layout: Layout): LabHistory {
    const { nodes, nowUs } = this.#world;
    const { records, operations } = this.#cachedObservations();
    const faults = this.#faults();
    const show = (term: Term): string => this.#solver.format(this.#solver.fromLab(term));
    const ofAgents = this.#lab.agent && countSolutionMessages(nodes);
    return {
      ...layout,
      nowMs: nowUs / 1_000,
      records,
      named: (name) => records.filter((record) => record.name === name),
      operations,
      whyNotLinearizable: (model) => whyNotLinearizable(operations, show, model),
      faults,
      quietSinceMs: faults.at(-1)?.atMs ?? 0,
      isUp: (node) => nodes[indexOfNode(node)]?.up === true,
      stateOf: (node, atMs) => this.#stateOf(node, atMs),
      messages: ofAgents ?? this.#sent(layout.servers.length, nodesOf(layout).length),
      peerMessages: ofAgents ?? this.#sent(layout.servers.length, layout.servers.length),
      show,
    };
  }

  /** All checks read the same, and the last entry identifies it on every branch of a run. */
  #cachedObservations(): Observations {
    const last = this.#entries.at(this.length - 1);
    if (this.#cache === undefined || this.#cache.last !== last)
      this.#cache = { last, ...this.#observations() };
    return this.#cache;
  }

  #observations(): Observations {
    const records: LabRecord[] = [];
    const operations = new Map<string, LabOperation>();
    for (let i = 0; i < this.length; i++) {
      const { report, node, atMs } = this.#entries.at(i) as Entry;
      if (report.is === "recorded") records.push({ name: report.name, node, atMs, data: report.data });
      else if (report.is === "invoked") {
        const { id, op, key, value } = report;
        operations.set(id, { client: node, op, key, value, result: null, callMs: atMs, returnMs: undefined });
      } else if (report.is === "completed") {
        const invoked = operations.get(report.id);
        if (invoked !== undefined && invoked.returnMs === undefined)
          operations.set(report.id, { ...invoked, result: report.result, returnMs: atMs });
      }
    }
    return { records, operations: [...operations.values()] };
  }

  #faults(): AppliedFault[] {
    const { inputs = [], nowUs } = this.#world;
    return inputs
      .filter(({ atUs }) => atUs <= nowUs)
      .sort((a, b) => a.atUs - b.atUs)
      .map(appliedFaultOf);
  }

  #serverStates(): readonly Term[] {
    return this.#world.nodes.map((node) => {
      const pid = node.up ? node.names.get(this.#lab.info.server) : undefined;
      const process = pid && node.find(pid);
      return process && serverStateOf(process)?.state;
    });
  }

  #stateOf(node: string, atMs: number): Term {
    const { toLab } = this.#solver;
    for (let i = this.length - 1; i >= 0; i--) {
      const entry = this.#entries.at(i) as Entry;
      if (entry.states === undefined || entry.atMs > atMs) continue;
      const state = entry.states[indexOfNode(node)];
      if (state === undefined) return undefined;
      // An Elixir struct would be converted to its text as a whole.
      if (state?.constructor !== Object) return toLab(state);
      return Object.fromEntries(Object.entries(state).map(([name, field]) => [name, toLab(field)]));
    }
    return undefined;
  }

  /** From the first `senders` nodes to the first `receivers`. */
  #sent(senders: number, receivers: number): number {
    let sent = 0;
    for (let from = 0; from < senders; from++)
      for (let to = 0; to < receivers; to++) sent += this.#world.network?.peek(from, to).sent ?? 0;
    return sent;
  }
}
