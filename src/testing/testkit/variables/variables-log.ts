/**
 * A log of the variables being written, for tests: the state after each command, the last answer, and a subscriber's copy
 * of the state. Agents are `agent-0`, `agent-1` …, variables `rate` (from 0.01) and `depth` (from 2).
 */

import type { Term } from "#beam/kernel/index.ts";
import {
  applyEntry,
  type Decision,
  endProbation,
  findProposal,
  foldNotice,
  type MachineBug,
  NO_VARIABLES,
  type Proposal,
  type RuleName,
  type VariablesCommand,
  type VariablesState,
  variableOf,
} from "#mabeam/variables/index.ts";

const RATE = { name: "rate", type: "float", min: 0.001, max: 1, scale: "log", initial: 0.01 } as const;
const DEPTH = { name: "depth", type: "integer", min: 1, max: 9, initial: 2 } as const;

export interface OpenOptions {
  /** New values by variable. */
  readonly changes?: Readonly<Record<string, Term>>;
  /** The base version for all changes. Defaults to each variable's newest. */
  readonly baseVersion?: number;
  readonly rule?: RuleName;
  readonly hasProbation?: boolean;
}

export class VariablesLog {
  state: VariablesState = NO_VARIABLES;
  view: VariablesState = NO_VARIABLES;
  index = 0;
  readonly #seededBug: MachineBug | undefined;

  constructor(agents = 0, seededBug?: MachineBug) {
    this.#seededBug = seededBug;
    this.put({ kind: "declare", spec: RATE });
    this.put({ kind: "declare", spec: DEPTH });
    for (let i = 0; i < agents; i++) this.up(i);
  }

  put(command: Term | VariablesCommand) {
    const entry = { index: ++this.index, term: 1, command: command as Term };
    return this.#take(applyEntry(this.state, entry, this.#seededBug));
  }

  #take(outcome: ReturnType<typeof applyEntry>) {
    this.state = outcome.state;
    for (const notice of outcome.notices) this.view = foldNotice(this.view, notice);
    return outcome.answer;
  }

  up(i: number, incarnation = 1) {
    return this.put({ kind: "agent_up", agent: `agent-${i}`, incarnation, weight: 1, node: i });
  }

  down(i: number, incarnation = 1) {
    return this.put({ kind: "agent_down", agent: `agent-${i}`, incarnation });
  }

  open(id: string, { changes = { rate: 0.03 }, baseVersion, rule = "majority", ...rest }: OpenOptions = {}) {
    const wanted = Object.entries(changes).map(([variable, value]) => {
      const newest = variableOf(this.state, variable)?.version ?? 1;
      return { variable, baseVersion: baseVersion ?? newest, value };
    });
    const who = { proposer: "agent-0", session: "s", deadlineTicks: 50 };
    return this.put({ kind: "open", id, changes: wanted, rule, ...rest, ...who });
  }

  vote(id: string, i: number, decision: Decision = "accept", incarnation = 1) {
    const agent = `agent-${i}`;
    return this.put({ kind: "vote", proposal: id, agent, incarnation, decision, score: 5, reason: "better" });
  }

  activate(id: string) {
    return this.put({ kind: "activate", proposal: id, tick: 0 });
  }

  ack(i: number, versions: Readonly<Record<string, number>>, incarnation = 1) {
    return this.put({ kind: "ack", agent: `agent-${i}`, incarnation, versions });
  }

  endProbation(id: string, result: "passed" | "failed"): void {
    this.#take(endProbation(this.state, id, result, ++this.index));
  }

  rollback(id: string, reason: "guard" | "operator" = "operator") {
    return this.put({ kind: "rollback", proposal: id, reason, tick: 0 });
  }

  proposal(id: string): Proposal {
    return findProposal(this.state, id) as Proposal;
  }

  /** Value and version of each variable: `{ rate: "0.01 v1" }`. */
  values(): Readonly<Record<string, string>> {
    const of = ([name, { value, version }]: readonly [string, { value: unknown; version: number }]) => [
      name,
      `${String(value)} v${version}`,
    ];
    return Object.fromEntries(Object.entries(this.state.variables).map(of));
  }
}
