/** A small platform without features, which a test drives event by event. It runs no checkers unless the test adds some. */

import { type Node, sendFromOutside, type Term } from "#beam/kernel/index.ts";
import type { Action } from "#beam/world/faults/action.ts";
import type { Parameters } from "#beam/world/scenario.ts";
import { World } from "#beam/world/world.ts";
import { type AgentView, readAgent } from "#mabeam/agents/core/index.ts";
import type { CoordinatorState } from "#mabeam/coordination/coordinator-state.ts";
import { VARIABLES } from "#mabeam/coordination/index.ts";
import type { PlatformFeature } from "#mabeam/platform/index.ts";
import { readServerState } from "#mabeam/platform/readings/team.ts";
import { type Proposal, type Variable, type VariablesState, variableOf } from "#mabeam/variables/index.ts";
import { optionsFor } from "../sim/open-run.ts";

/** Three agents that train little and try nothing of their own, at a learning rate that is far too small. */
const QUIET = {
  nodes: 3,
  agentsPerNode: 1,
  learningRate: 0.000_5,
  taskEveryMs: 500,
  examplesPerTask: 32,
  trialEveryTasks: 0,
} as const;

interface TeamEvent {
  readonly atUs: number;
  readonly name: string;
  readonly data: Readonly<Record<string, Term>>;
}

export interface TeamOptions {
  readonly seed: number;
  readonly parameters?: Parameters;
  readonly defects?: readonly string[];
  /** A feature of the test's own. */
  readonly own?: Partial<PlatformFeature>;
}

export class Team {
  readonly world: World;
  readonly nodes: readonly Node[];
  readonly #events: TeamEvent[] = [];

  constructor({ seed, parameters, defects = [], own }: TeamOptions) {
    const options = optionsFor("platform", seed, { ...QUIET, ...parameters });
    const extended =
      own && options.scenario.withFeatures?.([{ id: "own", title: "Own", summary: "", ...own }]);
    if (extended?.ok === false) throw new Error(extended.error);
    this.world = new World({ ...options, scenario: extended?.value ?? options.scenario, defects });
    this.nodes = this.world.nodes;
    for (const node of this.nodes)
      node.onEmit = (name, data) => this.#events.push({ atUs: this.nowUs, name, data } as TeamEvent);
  }

  get nowUs(): number {
    return this.world.nowUs;
  }

  run(untilUs: number): void {
    this.world.runUntil(untilUs, Number.POSITIVE_INFINITY);
  }

  /** Runs until the condition holds, or fails. */
  runUntil(condition: () => boolean, limitUs: number): void {
    while (!condition())
      if (this.world.runUntil(limitUs, 1) === 0) throw new Error(`not reached within ${limitUs / 1e6} s`);
  }

  /** Applies the action in the next microsecond. */
  give(action: Action): void {
    this.run(this.world.take(action).atUs);
  }

  /** Splits the nodes into the group and the rest. */
  partition(group: readonly number[]): void {
    this.give({ kind: "partition", target: "network", group: group.map((index) => `n${index + 1}`) });
  }

  heal(): void {
    this.give({ kind: "heal_all", target: "network" });
  }

  crash(index: number): void {
    this.give({ kind: "crash_node", target: `n${index + 1}` });
  }

  restart(index: number): void {
    this.give({ kind: "restart_node", target: `n${index + 1}` });
  }

  kill(index: number, name: string): void {
    this.give({ kind: "kill_process", target: `n${index + 1}:${name}`, reason: "kill" });
  }

  propose(index: number, variable: string, value: Term): void {
    this.tell(index, VARIABLES, ["propose", variable, value]);
  }

  tell(index: number, name: string, message: Term): void {
    const node = this.nodes[index] as Node;
    node.idleUntil(this.nowUs);
    sendFromOutside(node, name, message, 0);
    this.world.refresh(node);
  }

  /** Views of all agents that run, in order of nodes. */
  agents(): AgentView[] {
    return this.nodes.flatMap((node) =>
      node.up ? node.processes().flatMap((one) => readAgent(one) ?? []) : [],
    );
  }

  /** The version of the learning rate that each of those agents uses. */
  versionsInUse(): (number | undefined)[] {
    return this.agents().map(
      ({ applied }) => applied.find((one) => one.variable === "learning_rate")?.version,
    );
  }

  /** The index of the first node whose variables server acts as the leader's, or -1. */
  leader(): number {
    return this.nodes.findIndex((node) => readServerState<CoordinatorState>(node, VARIABLES)?.isLeader);
  }

  /** That node's copy of the replicated state. */
  view(index: number): VariablesState | undefined {
    return readServerState<CoordinatorState>(this.nodes[index], VARIABLES)?.view;
  }

  rate(index: number): Variable | undefined {
    const view = this.view(index);
    return view && variableOf(view, "learning_rate");
  }

  newest(index: number): Proposal | undefined {
    return this.view(index)?.proposals.at(-1);
  }

  named(name: string): TeamEvent[] {
    return this.#events.filter((event) => event.name === name);
  }
}
