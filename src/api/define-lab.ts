/** Public API: labs that grade themselves, and their solutions. docs/writing-labs.md is the guide. */

import * as labs from "#analysis/labs/lab.ts";
import { mistake } from "#beam/base/index.ts";
import type { RemoteName } from "#beam/kernel/index.ts";
import { refuseUnknown } from "./arguments.ts";
import type { AgentOptions } from "./feature-options.ts";
import { type LabDefinition, labOf } from "./lab-definition.ts";
import type { Module } from "./processes.ts";
import type { ChildSpec } from "./supervisors.ts";

/**
 * An exercise with its workload, faults and checks, made by `defineLab`. Its members other than `info` are internal.
 *
 * @example
 * const maximum = (lab: Lab) => lab.info.stages.reduce((sum, stage) => sum + stage.points, 0);
 * const checks = [{ id: "never", kind: "progress", title: "Never passes.", check: () => "No." }] as const;
 * const stages = [{ id: "only", title: "Only stage", points: 100 }];
 * maximum(defineLab({ id: "a", title: "A", task: "…", server: "a", *client() {}, checks, stages })); // => 100
 */
export type Lab = labs.Lab;

/**
 * What a lab's workload can do on its client node: call the solution, wait, and record what it observes.
 *
 * @example
 * function* client(lab: LabClient): Blocking<void> {
 *   const answer = yield* lab.call(lab.random.pick(lab.servers), "get", 200);
 *   if (answer.ok) lab.record("answered", answer.value);
 * }
 * client.length; // => 1
 */
export type LabClient = labs.LabClient;

/**
 * What a lab's processes have observed so far, with the faults and the network's count of messages. Checks judge only this.
 *
 * @example
 * const withinBudget = ({ messages }: Pick<LabHistory, "messages">) =>
 *   messages > 100 ? `The servers sent ${messages} messages.` : undefined;
 * withinBudget({ messages: 140 }); // => "The servers sent 140 messages."
 */
export type LabHistory = labs.LabHistory;

/**
 * A fault and its repair. Shrinking keeps or drops an episode as a whole.
 *
 * @example
 * const crash: LabEpisode = { atMs: 500, forMs: 300, fault: "crash n1" };
 * crash.atMs + (crash.forMs ?? 0); // => 800
 */
export type LabEpisode = labs.LabEpisode;

/**
 * One step of a sequence of faults, which an episode's function may return. It ends after `forMs`, or when `until` is true.
 *
 * @example
 * const alone: LabPhase = { fault: "crash n2", forMs: 500, until: (_history, sent) => sent.length > 0 };
 * alone.forMs; // => 500
 */
export type LabPhase = labs.LabPhase;

/**
 * What a solution is told when its node starts: its node, all server nodes, the others among them, the lab's node, and the
 * stage's `config`.
 *
 * @example
 * const majority = (config: LabConfig) => Math.floor(config.servers.length / 2) + 1;
 * majority({ node: "n1", servers: ["n1", "n2", "n3"], peers: ["n2", "n3"], lab: "n5" }); // => 2
 */
export type LabConfig<Settings = unknown> = {
  readonly node: string;
  readonly servers: readonly string[];
  readonly peers: readonly string[];
  readonly lab: string;
} & Settings;

interface SolutionDefinition<Config> {
  /** Every module of yours that a process starts. */
  readonly modules: readonly Module[];
  /** The top process of a server node: a server or a supervisor. Nothing restarts it while the node is up. */
  readonly start: (config: Config) => ChildSpec;
}

interface AgentSolutionDefinition {
  /** For a lab with an `agent`: one kind of agent by its name, as in `defineFeature`. The lab sets its `count`. */
  // biome-ignore lint/suspicious/noExplicitAny: only the student knows the type of the state
  readonly agents: Readonly<Record<string, AgentOptions<any>>>;
}

/**
 * A student's code for one lab, made by `defineSolution`. Its members other than `lab` are internal.
 *
 * @example
 * const solution: Solution = defineSolution("echo", { modules: [counter], start: () => serverChild(counter, 0) });
 * solution.lab; // => "echo"
 */
export type Solution = SolutionDefinition<never> &
  Partial<AgentSolutionDefinition> & { readonly lab: string };

/**
 * Defines a lab: a task, a workload, checks on what the workload observes, and stages with faults. Export it as the
 * default of a file, and give that file to `mabeam lab check` or open it on the Labs page.
 *
 * @example
 * const lab = defineLab({
 *   id: "echo",
 *   title: "Echo",
 *   task: "Reply to each call with its request.",
 *   server: "echo",
 *   servers: 1,
 *   *client(lab) {
 *     const answer = yield* lab.call("n1", "hello", 100);
 *     if (answer.ok && answer.value === "hello") lab.record("echoed");
 *   },
 *   checks: [
 *     {
 *       id: "answers",
 *       kind: "progress",
 *       title: "The request comes back.",
 *       check: (history) => (history.named("echoed").length > 0 ? undefined : "hello did not come back."),
 *     },
 *   ],
 *   stages: [{ id: "no-faults", title: "No faults", points: 100 }],
 * });
 * lab.info.checks.map(({ id }) => id); // => ["runs", "interface", "answers"]
 */
export function defineLab(definition: LabDefinition): Lab {
  return labOf(definition);
}

/**
 * Defines a solution of the lab with this id. Export it as the default of a file.
 *
 * Its server on another node is `address("bank", "n2")`, or in Elixir `{:bank, :n2}`. The disk survives crashes: use
 * `ctx.diskGet`, `diskPut` and `diskDelete`, or in Elixir `MABEAM.Disk.get/2`, `put/2` and `delete/1`. A key is a string,
 * or in Elixir also an atom.
 *
 * A solution is also an ordinary run, without a stage's faults: `mabeam run SOLUTION --set stage=ID`, with
 * `--set lab=FILE` for your own lab. With `--input JOURNAL --until 10s`, it meets the seed and faults of a saved failure.
 *
 * @example
 * const solution = defineSolution("supervised-counter", { modules: [counter], start: () => serverChild(counter, 0) });
 * solution.lab; // => "supervised-counter"
 */
export function defineSolution<Config = LabConfig>(
  lab: string,
  definition: SolutionDefinition<Config> | AgentSolutionDefinition,
): Solution {
  if (typeof lab !== "string")
    throw new Error("defineSolution takes the id of a lab, and then { modules, start }");
  refuseUnknown("defineSolution", definition, ["modules", "start", "agents"]);
  if ("agents" in definition) {
    const { agents, ...others } = definition;
    if (
      typeof agents !== "object" ||
      Object.keys(agents ?? {}).length !== 1 ||
      Object.keys(others).length > 0
    )
      throw new Error(
        "a solution with agents has one kind and no other option: { agents: { name: behaviour } }",
      );
    return { lab, agents, modules: [], start: () => mistake("a solution with agents has no top process") };
  }
  const { modules, start } = definition;
  if (!Array.isArray(modules))
    throw new Error("defineSolution needs modules: a list of your servers and supervisors");
  if (typeof start !== "function")
    throw new Error("defineSolution needs a function start, such as (config) => serverChild(server, config)");
  return { lab, modules, start };
}

/**
 * The process that is registered under `name` on a node, for `call`, `cast` and `ctx.send`.
 *
 * @example
 * // In a process:
 * yield* call(ctx, address("counter", "n1"), "get"); // => 0
 */
export function address(name: string, node: string): RemoteName {
  return { name, node: labs.indexOfNode(node) };
}
