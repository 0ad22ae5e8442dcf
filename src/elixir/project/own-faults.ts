/** The functions `fault_NAME/0` and `cure_NAME/0` of a simulation module, as actions that each node's first process carries out. */

/**
 * `fault_NAME/0` is a fault button, the line `fault NAME` of a plan, and a fault of campaigns (`--kinds custom`). It is called on every node
 * that runs the application, in a process of its own. With `cure_NAME/0` it lasts until `cure NAME`, or for the time after `for`.
 *
 * | case | what happens |
 * |---|---|
 * | There is no cure. | The fault is over at once, as a kill is. |
 * | The application is still starting. | The function is called when it has started. |
 * | A process is restarted that held the fault: the function changed its state or an ETS table of its own, also through other processes. | The function is called again on that node. |
 * | A node starts while the fault lasts. | The function is called there too. |
 * | The function does not return. | It runs until the cure, which stops its process first. |
 * | The function raises or exits. | The error is logged. If it fails on all nodes, the action is refused. Unless another fault came first, it also breaks `application_runs`. |
 * | Your other code calls `fault_NAME/0`. | It is an ordinary function, and so is its cure. |
 *
 * `healthy_for?` is false while the fault lasts.
 *
 * @format Elixir simulation module #3
 */

import { type Node, type Pid, sendFromOutside } from "#beam/kernel/index.ts";
import type { Control } from "#beam/world/controls.ts";
import type { Action, ActionKind } from "#beam/world/faults/action.ts";
import type { ActionSpec, Affected } from "#beam/world/faults/action-spec.ts";
import { holdsRequest } from "#beam/world/faults/request-action.ts";
import { functionIn, nodesIn } from "../diagnosis/source-syntax.ts";
import type { Definition } from "../runtime/modules.ts";
import type { CompiledProject } from "./compile-project.ts";
import { hasApplication, hasStartedOn, initOn, ownFaultsOn } from "./node-facts.ts";
import { isStartUnderWay } from "./stuck-start.ts";

const OWN_FUNCTION = /^(fault|cure)_([a-z0-9][a-z0-9_]*)$/;
/** How often a lasting fault looks for nodes that have not got it. */
const RECHECK_US = 100_000;
/** How often a fault looks whether an application has finished starting. */
const STARTING_RECHECK_US = 5_000;
const NOWHERE = "the application is not running on any node";

export interface OwnFaults {
  readonly actions: readonly ActionSpec[];
  /** Sentences about cures that are never called, each with its place. */
  readonly notes: readonly string[];
}

export function findOwnFaults(project: CompiledProject, simulation: string): OwnFaults {
  const functions = [...(project.program.modules.get(simulation)?.functions.values() ?? [])].filter(
    ({ name, arity, kind }) => kind === "def" && arity === 0 && OWN_FUNCTION.test(name),
  );
  if (functions.length === 0) return { actions: [], notes: [] };
  const called = listCalledNames(project, functions);
  const has = (name: string): boolean => functions.some((one) => one.name === name);
  const listUncalled = (prefix: string): (readonly [string, Definition])[] =>
    functions
      .filter(({ name }) => name.startsWith(prefix) && !called.has(name))
      .map((one) => [one.name.slice(prefix.length), one]);
  const names = listUncalled("fault_").map(([name]) => name);
  // A plan may write a plural as a singular, so `drop` has to be tried before `drops`.
  const ordered = names.toSorted((a, b) => Number(has(`fault_${b}s`)) - Number(has(`fault_${a}s`)));
  return {
    actions: ordered.flatMap((name) =>
      has(`cure_${name}`) ? lastingFault(simulation, name) : momentaryFault(simulation, name),
    ),
    notes: listUncalled("cure_")
      .filter(([name]) => !names.includes(name))
      .map(([name, { line }]) => {
        const reason = has(`fault_${name}`)
          ? `your code calls fault_${name}/0, which makes that an ordinary function`
          : `there is no fault_${name}/0`;
        return `${project.files.get(simulation)}:${line}: cure_${name}/0 is never called, because ${reason}`;
      }),
  };
}

/** The names that the user's functions call or capture. What a candidate calls counts only if the candidate is called too. */
function listCalledNames(
  { program, files }: CompiledProject,
  candidates: readonly Definition[],
): ReadonlySet<unknown> {
  const called = new Set(
    [...files.keys()]
      .flatMap((module) => [...(program.modules.get(module)?.functions.values() ?? [])])
      .filter((one) => !candidates.includes(one))
      .flatMap(listCalls),
  );
  // The loop also visits the names that it adds.
  for (const name of called)
    for (const next of candidates.filter((one) => one.name === name).flatMap(listCalls)) called.add(next);
  return called;
}

function listCalls({ clauses = [] }: Definition): readonly unknown[] {
  return clauses
    .flatMap(({ body }) => nodesIn(body))
    .flatMap((ast): unknown[] => {
      if (ast.kind !== "call") return [];
      const [captured] = ast.target === "/" ? ast.args : [];
      return [ast.target, functionIn(ast), captured?.kind === "variable" && captured.name];
    });
}

const inWords = (name: string): string => name.replaceAll("_", " ").trim();

function listRunning({ nodes }: Affected): readonly Node[] {
  return nodes.filter((node) => hasApplication(node) && hasStartedOn(node));
}

function awaitsStart({ nodes }: Affected): boolean {
  return nodes.some(
    (node) => node.up && hasApplication(node) && !hasStartedOn(node) && isStartUnderWay(node),
  );
}

function tell(node: Node, verb: string, argument: readonly string[], inputSeq: number): void {
  sendFromOutside(node, initOn(node) as Pid, [verb, argument, inputSeq], inputSeq);
}

/** A name that begins with a digit is no word of a plan by itself. */
function phrasesOf(verb: string, name: string): ActionSpec["phrases"] {
  return [...(/^\d/.test(name) ? [] : [{ words: `${verb} ${name}` }]), { words: `${verb}_${name}` }];
}

function commonParts(name: string) {
  const mark = inWords(name);
  const title = mark.charAt(0).toUpperCase() + mark.slice(1);
  const spec = {
    kind: `fault_${name}` as ActionKind,
    family: "custom",
    role: "fault",
    target: "world",
    title,
    what: `Calls fault_${name}/0 on every node.`,
    fields: [],
    phrases: phrasesOf("fault", name),
    reportsOutcome: true,
    narration: { en: (_: Action, who: string) => `${who} injected the fault “${mark}”` },
  } as const;
  const declare = ({ nodes }: Affected) => ({
    mark,
    subject: "",
    nodes: nodes.filter(hasApplication).map((node) => node.name),
    began: () => title,
  });
  /** Whether the node has yet to handle this input, or has called its function. */
  const hasReached = (node: Node, inputSeq: number): boolean =>
    holdsRequest(node, initOn(node) as Pid, ["fault", inputSeq]) ||
    ownFaultsOn(node).some((one) => one.name === name && one.inputSeq >= inputSeq);
  const isUnderWay = (world: Affected, inputSeq: number): boolean =>
    listRunning(world).some((node) => hasReached(node, inputSeq));
  return { spec, mark, declare, hasReached, isUnderWay };
}

function momentaryFault(simulation: string, name: string): ActionSpec {
  const { spec, declare, hasReached, isUnderWay } = commonParts(name);
  const isWaiting = ({ controls }: Affected, inputSeq: number): boolean =>
    controls.snapshot().some(({ control }) => control.kind === "effect" && control.inputSeq === inputSeq);
  return {
    ...spec,
    fault: (_, world) => declare(world),
    whySkipped: (world) => (listRunning(world).length > 0 || awaitsStart(world) ? undefined : NOWHERE),
    whyLost: (world, _, inputSeq) =>
      isWaiting(world, inputSeq) || isUnderWay(world, inputSeq) ? undefined : NOWHERE,
    apply(world, action, inputSeq) {
      for (const node of listRunning(world).filter((one) => !hasReached(one, inputSeq)))
        tell(node, "fault", [simulation, name, "momentary"], inputSeq);
      if (awaitsStart(world))
        world.controls.schedule(world.nowUs + STARTING_RECHECK_US, { kind: "effect", action, inputSeq });
    },
  };
}

/** The fault outlasts the nodes, as a provider's outage does. The world remembers it as the control that repeats it. */
function lastingFault(simulation: string, name: string): readonly ActionSpec[] {
  const { spec, mark, declare, isUnderWay } = commonParts(name);
  const cure = { kind: `cure_fault_${name}`, target: "network" } as unknown as Action;
  const isRepetition = (control: Control): boolean =>
    control.kind === "effect" && control.action.kind === spec.kind;
  const isOn = ({ controls }: Affected): boolean =>
    controls.snapshot().some(({ control }) => isRepetition(control));
  const fault: ActionSpec = {
    ...spec,
    end: () => cure,
    fault: (_, world) => ({
      ...declare(world),
      cure: `End: ${mark}`,
      ended: () => `The fault “${mark}” ended`,
    }),
    whyLost: (world, _, inputSeq) =>
      isOn(world) || isUnderWay(world, inputSeq) ? undefined : "it was cured before any node had it",
    apply(world, action, inputSeq) {
      world.controls.drop(isRepetition);
      const stateOn = (node: Node): string | undefined =>
        ownFaultsOn(node).find((one) => one.name === name && one.inputSeq === inputSeq)?.state;
      const nodes = listRunning(world).filter(({ paused }) => !paused);
      if (nodes.length > 0 && nodes.every((node) => stateOn(node) === "failed")) return;
      for (const node of nodes.filter((one) => stateOn(one) === undefined))
        tell(node, "fault", [simulation, name, "lasting"], inputSeq);
      const waitUs = awaitsStart(world) ? STARTING_RECHECK_US : RECHECK_US;
      world.controls.schedule(world.nowUs + waitUs, { kind: "effect", action, inputSeq });
    },
  };
  const undo: ActionSpec = {
    kind: cure.kind,
    family: "custom",
    role: "cure",
    target: "world",
    fields: [],
    title: `End: ${mark}`,
    what: `Calls cure_${name}/0 on every node that has the fault.`,
    phrases: phrasesOf("cure", name),
    narration: { en: (_, who) => `${who} ended the fault “${mark}”` },
    whySkipped: (world) => (isOn(world) ? undefined : `the fault “${mark}” is not on`),
    apply(world, _, inputSeq) {
      world.controls.drop(isRepetition);
      for (const node of listRunning(world)) tell(node, "cure", [simulation, name], inputSeq);
    },
  };
  return [fault, undo];
}
