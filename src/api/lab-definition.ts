/** Checks the argument of `defineLab` and fills in its defaults. Every mistake is named with its place. */

import { drawEpisodes, planOfFault, startUsOf } from "#analysis/labs/episodes.ts";
import {
  type FaultPlanner,
  INTERFACE,
  type Lab,
  type LabAgent,
  type LabCheck,
  type LabClient,
  type LabEpisode,
  type LabHistory,
  type LabService,
  RUNS,
  type Stage,
} from "#analysis/labs/lab.ts";
import type { Budget, LabInfo } from "#analysis/labs/results.ts";
import { nodeName, pluralize } from "#beam/base/index.ts";
import type { Blocking, Term } from "#beam/kernel/index.ts";
import { refuseUnknown, wholeNumber } from "./arguments.ts";

/** A stage's values replace the lab's. */
interface Sizes {
  /** The number of nodes that run the solution, from n1 on. Default 3, at most 15. */
  readonly servers?: number;
  /** The number of clients, each on a node of its own. Default 1, at most 15. */
  readonly clients?: number;
  /** Virtual time after which the progress and budget checks run. Default 3000, at most 60,000. */
  readonly durationMs?: number;
}

/** A budget check may give only `usage`: it then fails when more is used than allowed. */
type CheckDefinition = Omit<LabCheck, "check"> & Partial<Pick<LabCheck, "check">>;

interface StageDefinition extends Sizes {
  readonly id: string;
  readonly title: string;
  /** Earned if every seed passes. Those of all stages add up to 100. */
  readonly points: number;
  /** How many seeds a check runs. Default 10. */
  readonly seeds?: number;
  /** Settings for both the solution and the lab. */
  readonly config?: Readonly<Record<string, Term>>;
  /** Settings that the solution is not told. */
  readonly parameters?: Readonly<Record<string, Term>>;
  /** Draws the faults of one seed. */
  readonly faults?: (plan: FaultPlanner) => readonly LabEpisode[];
}

export interface LabDefinition extends Sizes {
  /** Lower-case letters, digits and hyphens. */
  readonly id: string;
  /** Its place in a course. */
  readonly order?: number;
  readonly title: string;
  readonly summary?: string;
  /** Markdown. A code block that is marked `ts` or `elixir` is shown for that language only. */
  readonly task: string;
  /** Students open them one at a time. */
  readonly hints?: readonly string[];
  /** The source that students begin with, as `{ typescript, elixir }`. */
  readonly starters?: LabInfo["starters"];
  /** The name at which clients call the solution, which must register it before its start returns. Required without `agent`. */
  readonly server?: string;
  /** The workload: a generator that runs on each client node. Required without `agent`. */
  readonly client?: (lab: LabClient) => Blocking<unknown>;
  /**
   * Makes it [a lab of agents](docs/writing-labs.md#a-lab-of-agents): the solution is one kind of agent, of which `servers` run
   * beside this one. It takes the place of `server`, `client`, `clients` and `services`.
   */
  readonly agent?: LabAgent;
  /** The lab's own servers by their registered names, each as `{ on, state, handle }`. */
  readonly services?: Readonly<Record<string, LabService>>;
  /**
   * Each is `{ id, kind, title, check }`, and at least one is of the kind `progress`. Every lab also has two safety
   * checks. `runs` fails when the top process exits, TypeScript throws, a process of the lab is killed, a node is switched
   * off or a limit is passed. `interface` fails when `server` is not registered, on `lab.reject`, and when a client or
   * service throws.
   */
  readonly checks: readonly CheckDefinition[];
  readonly stages: readonly StageDefinition[];
}

const SIZES = ["servers", "clients", "durationMs"];
const TEXTS = ["id", "order", "title", "summary", "task", "hints", "starters"];
const LAB_OPTIONS = [...TEXTS, ...SIZES, "server", "client", "agent", "services", "checks", "stages"];
const STAGE_OPTIONS = ["id", "title", "points", "seeds", "config", "parameters", "faults", ...SIZES];
const KINDS = ["safety", "progress", "budget"];
const CONFIG_KEYS = ["node", "servers", "peers", "lab"];
const ID = /^[a-z][a-z0-9_-]{0,49}$/;
const NAME = /^[a-z][a-z0-9_]{0,49}$/;

function need(holds: boolean, problem: string): asserts holds {
  if (!holds) throw new Error(`defineLab: ${problem}`);
}

function text(name: string, value: string): string {
  need(typeof value === "string" && value.trim() !== "", `${name} must be a text`);
  return value;
}

function identifier(name: string, value: string, pattern = ID): string {
  const rule = `lower-case letters, digits${pattern === ID ? ", -" : ""} and _`;
  need(
    typeof value === "string" && pattern.test(value),
    `${name} must be up to 50 ${rule}; got ${JSON.stringify(value)}`,
  );
  return value;
}

function listOf<T>(name: string, items: readonly T[]): readonly T[] {
  need(Array.isArray(items), `${name} must be a list`);
  return items;
}

function needDistinct(what: string, ids: readonly string[]): void {
  const twice = ids.find((id, i) => ids.indexOf(id) !== i);
  need(twice === undefined, `${what} "${twice}" is taken`);
}

function whyOverBudget({ used, allowed }: Budget): string | undefined {
  if (!Number.isFinite(used + allowed)) throw new Error("usage must return the numbers { used, allowed }");
  return used > allowed
    ? `The solution sent ${pluralize(used, "message")}, but the budget is ${allowed}.`
    : undefined;
}

function checkOf(given: CheckDefinition): LabCheck {
  refuseUnknown("a check", given, ["id", "kind", "title", "check", "usage"]);
  const { kind, usage } = given;
  const id = identifier("a check's id", given.id);
  need(KINDS.includes(kind), `the kind of the check ${id} must be one of ${KINDS.join(", ")}`);
  const isMeasured = kind === "budget" && typeof usage === "function";
  need(usage === undefined || isMeasured, `in ${id}: usage is a function, and only a budget check has one`);
  const check = given.check ?? (usage && ((history: LabHistory) => whyOverBudget(usage(history))));
  need(typeof check === "function", `the check ${id} needs a function check(history)`);
  text(`the title of the check ${id}`, given.title);
  return { ...given, check };
}

function serviceOf([name, given]: readonly [string, LabService]): [string, LabService] {
  identifier("a service's name", name, NAME);
  refuseUnknown(`the service ${name}`, given, ["on", "state", "handle"]);
  const { on = "lab", state = null, handle } = given;
  need(
    ["lab", "servers", "clients"].includes(on),
    `the service ${name} must be on "lab", "servers" or "clients"`,
  );
  need(
    typeof handle === "function",
    `the service ${name} needs a function handle(lab, request, state, from)`,
  );
  return [name, { on, state, handle }];
}

function checkAgent(lab: LabDefinition, agent: LabAgent): void {
  refuseUnknown("the lab's agent", agent, ["state", "everyMs", "step", "onMessage"]);
  need(typeof agent.step === "function", "the lab's agent needs a function step(lab, state)");
  need(
    typeof agent.onMessage === "function",
    "the lab's agent needs a function onMessage(lab, message, state, from)",
  );
  wholeNumber("defineLab: everyMs of the lab's agent", agent.everyMs ?? 10, 10, 60_000);
  const replaced = (["server", "client", "clients", "services"] as const).find((name) => name in lab);
  need(replaced === undefined, `a lab with an agent has no ${replaced}`);
  for (const stage of listOf("stages", lab.stages)) {
    const misplaced = ["servers", "clients", "config"].find((name) => name in Object(stage));
    need(misplaced === undefined, `in a lab with an agent, a stage has no ${misplaced}`);
  }
}

function stageOf(given: StageDefinition, lab: LabDefinition): Stage {
  refuseUnknown("a stage", given, STAGE_OPTIONS);
  const id = identifier("a stage's id", given.id);
  const { config = {}, parameters = {}, faults } = given;
  const whole = (name: string, value: number, min: number, max: number): number =>
    wholeNumber(`defineLab: ${name} of the stage ${id}`, value, min, max);
  const servers = whole("servers", given.servers ?? lab.servers ?? 3, 1, 15);
  const clients = lab.agent ? 0 : whole("clients", given.clients ?? lab.clients ?? 1, 1, 15);
  const names = Array.from({ length: servers + clients }, (_, index) => nodeName(index));
  need(faults === undefined || typeof faults === "function", `faults of the stage ${id} must be a function`);
  needDistinct(`in the config of the stage ${id}, the key`, [...CONFIG_KEYS, ...Object.keys(config)]);
  const layout = {
    stage: id,
    servers: names.slice(0, servers),
    clients: names.slice(servers),
    labNode: nodeName(names.length),
    durationMs: whole("durationMs", given.durationMs ?? lab.durationMs ?? 3_000, 1, 60_000),
    parameters: { ...config, ...parameters },
  };
  const title = text(`the title of the stage ${id}`, given.title);
  const points = whole("points", given.points, 0, 100);
  const stage = {
    id,
    title,
    points,
    seeds: whole("seeds", given.seeds ?? 10, 1, 1_000),
    layout,
    config,
    faults,
  };
  // The faults of one seed show most mistakes before a student meets them.
  for (const episode of drawEpisodes(stage, 1))
    if (typeof episode.fault !== "function")
      planOfFault(stage, episode.fault, startUsOf(episode), episode.forMs);
  return stage;
}

export function labOf(given: LabDefinition): Lab {
  refuseUnknown("defineLab", given, LAB_OPTIONS);
  const { order, summary = "", hints = [], starters = {}, client, agent } = given;
  const id = identifier("id", given.id);
  if (agent !== undefined) checkAgent(given, agent);
  const server = agent ? "" : identifier("server", given.server as string, NAME);
  need(agent !== undefined || typeof client === "function", "client must be a generator: *client(lab) { … }");
  need(typeof summary === "string", "summary must be a text");
  refuseUnknown("starters", starters, ["typescript", "elixir"]);
  for (const [language, source] of Object.entries(starters)) text(`the starter in ${language}`, source);
  const services = Object.entries(given.services ?? {}).map(serviceOf);
  needDistinct("the name", ["stage_clock", "workload", server, ...services.map(([name]) => name)]);
  const checks = listOf("checks", given.checks).map(checkOf);
  need(
    checks.some(({ kind }) => kind === "progress"),
    "a lab needs a progress check, or a solution that does nothing would pass",
  );
  const allChecks = [RUNS, INTERFACE, ...checks].map((one) => ({
    id: one.id,
    kind: one.kind,
    title: one.title,
  }));
  needDistinct(
    "the check id",
    allChecks.map((one) => one.id),
  );
  const stages = listOf("stages", given.stages).map((stage) => stageOf(stage, given));
  needDistinct(
    "the stage id",
    stages.map((one) => one.id),
  );
  const points = stages.reduce((sum, stage) => sum + stage.points, 0);
  need(points === 100, `the points of the stages must add up to 100; they add up to ${points}`);
  const info: LabInfo = {
    id,
    order: order === undefined ? order : wholeNumber("defineLab: order", order, 0, 1_000),
    title: text("title", given.title),
    summary,
    task: text("task", given.task),
    hints: listOf("hints", hints).map((hint) => text("a hint", hint)),
    server,
    hasAgent: agent !== undefined,
    starters,
    checks: allChecks,
    stages: stages.map((one) => ({ id: one.id, title: one.title, points: one.points, seeds: one.seeds })),
  };
  return { info, stages, checks, services: Object.fromEntries(services), client, agent };
}
