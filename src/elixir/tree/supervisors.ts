/** Stand-ins for the functions that start processes. They record the process; a supervisor's also call its children's start functions. */

import type { Term } from "#beam/kernel/index.ts";
import { raiseMessage } from "../runtime/errors.ts";
import { type ElixirMap, isList, isMap, isTuple, type Tuple } from "../terms/kinds.ts";
import { EMPTY, itemsOf, listOf } from "../terms/lists.ts";
import { entriesOf } from "../terms/map-entries.ts";
import { mapGet, mapPut } from "../terms/maps.ts";
import { same } from "../terms/order.ts";
import { oldSpec, overridden, specOf } from "./child-specs.ts";
import { type Child, type Evaluation, isUsersError, type Process, type StandIn } from "./evaluation.ts";
import { knownOption } from "./options.ts";
import { describe, isSpread, isUnknown, itemsOrSpread, placeText, type Unknown } from "./unknown.ts";

/** Above the limits of the tree format, which has the messages for them. */
const CHILDREN_MAX = 2_000;
const DEPTH_MAX = 22;
const FLAGS = {
  strategy: "strategy",
  max_restarts: "intensity",
  max_seconds: "period",
  auto_shutdown: "auto_shutdown",
};

function record(run: Evaluation, process: Process): Term {
  const pid = run.unknown(`process ${++run.serial}`);
  run.processes.set(pid, process);
  return ["ok", pid];
}

export const processIn = (run: Evaluation, result: Term): Process | undefined =>
  isTuple(result) && result[0] === "ok" ? run.processes.get(result[1]) : undefined;

function flagsOf(run: Evaluation, options: Term): ElixirMap {
  const hidden = itemsOrSpread(options)?.find(isSpread);
  if (hidden !== undefined)
    run.note(`${describe(hidden)} is not known, and is taken to set no option of the supervisor.`);
  const given = Object.entries(FLAGS).map(([option, flag]) => [flag, knownOption(options, option)] as const);
  return Object.fromEntries(given.filter(([, value]) => value !== undefined));
}

const init: StandIn = (run, [children, options = EMPTY]) => {
  run.initialised = ["ok", [flagsOf(run, options), children]];
  return run.initialised;
};

const initDynamic: StandIn = (run, [options = EMPTY]) => {
  run.initialised = ["ok", [mapPut(flagsOf(run, options), "strategy", "dynamic"), EMPTY]];
  return run.initialised;
};

function startFrom(run: Evaluation, spec: ElixirMap): Child {
  const start = mapGet(spec, "start");
  const [module, name, list] = isTuple(start) ? start : [];
  const args = itemsOf(list);
  const own = run.findModule(module);
  if (typeof name !== "string" || args === undefined) return { spec, process: undefined };
  // A pasted supervisor often comes without its start_link.
  const isBare =
    own?.functions.has("init/1") &&
    !own.functions.has(`${name}/${args.length}`) &&
    /Supervisor\.init\b/.test(own.source.text);
  const result = isBare ? startModule(run, module, args[0] ?? EMPTY, null) : run.apply(module, name, args);
  if (result === "ignore")
    return {
      spec,
      process: undefined,
      isLeftOut: true,
      remark: "is left out, because its start returns :ignore",
    };
  if (isTuple(result) && result[0] === "error")
    raiseMessage("RuntimeError", `the start returns ${describe(result)}`);
  return { spec, process: processIn(run, result) };
}

function startChild(run: Evaluation, child: Term): Child {
  const { place } = run;
  if (++run.childCount > CHILDREN_MAX) run.refuse("the tree has more than 500 processes");
  if (isSpread(child)) {
    const remark = `${placeText((child as Unknown).place)}: left out the children from ${describe(child)}, which is known only at run time.`;
    return { spec: undefined, process: undefined, remark };
  }
  let spec: ElixirMap | undefined;
  try {
    spec = specOf(run, child);
    return startFrom(run, spec);
  } catch (thrown) {
    const reason = run.fail(thrown);
    const module = isTuple(child) ? child[0] : child;
    spec ??= typeof module === "string" ? { id: module } : undefined;
    const remark =
      spec === undefined
        ? `${reason}, so it is left out.`
        : `runs as one worker, because its start could not be evaluated (${reason})`;
    return { spec, process: undefined, remark };
  } finally {
    run.place = place;
  }
}

/** `initialised` is what a supervisor's `init/1` has returned. */
export function startSupervisor(run: Evaluation, module: Term, initialised: Term, name: Term): Term {
  const [given, list] = isTuple(initialised) && isTuple(initialised[1]) ? initialised[1] : [];
  if (given === undefined)
    return initialised === "ignore" ? initialised : run.resultOf(`${describe(module)}.init`, []);
  const { place } = run;
  const entries = isTuple(given)
    ? Object.values(FLAGS).map((flag, index) => [flag, given[index]])
    : isMap(given)
      ? entriesOf(given)
      : [];
  const flags = new Map(entries as [string, Term][]);
  const isTemplate = flags.get("strategy") === "simple_one_for_one";
  if (isTemplate) flags.set("strategy", "dynamic");
  const items =
    itemsOrSpread(list) ??
    raiseMessage("ArgumentError", `the children must be a list, got: ${describe(list)}`);
  if (++run.supervisorDepth > DEPTH_MAX)
    run.refuse(`${describe(module)} is among its own children, or nested too deeply`);
  const process: Process = { place, module: describe(module), name, flags, children: [] };
  const result = record(run, process);
  for (const item of isTemplate ? [] : items) process.children.push(startChild(run, item));
  run.supervisorDepth--;
  return result;
}

function startModule(run: Evaluation, module: Term, argument: Term, name: Term): Term {
  return startSupervisor(run, module, run.apply(module, "init", [argument]), name);
}

const nameIn = (options: Term): Term => knownOption(options, "name") ?? null;

const startLink: StandIn = (run, [first, second, third]) => {
  if (third !== undefined || !(isList(first) || isUnknown(first)))
    return startModule(run, first, second, nameIn(third));
  return startSupervisor(run, run.owner(), init(run, [first, second]), nameIn(second));
};

const startDynamic: StandIn = (run, args) => {
  const [first = EMPTY, second, third] = args;
  if (args.length > 1) return startModule(run, first, second, nameIn(third));
  return startSupervisor(run, run.owner(), initDynamic(run, [first]), nameIn(first));
};

const startPartitions: StandIn = (run, [options]) => {
  const count = knownOption(options, "partitions") ?? run.apply("Elixir.System", "schedulers_online", []);
  const child = knownOption(options, "child_spec");
  if (typeof count !== "number" || child === undefined) return undefined;
  const name = describe(nameIn(options)).replace(/^:/, "");
  const spec = specOf(run, child);
  const children = Array.from({ length: Math.min(count, CHILDREN_MAX) }, (_, index) =>
    mapPut(spec, "id", `${name}.${index}`),
  );
  return startSupervisor(
    run,
    "Elixir.PartitionSupervisor",
    ["ok", [{ strategy: "one_for_one", ...flagsOf(run, options) }, listOf(children)]],
    nameIn(options),
  );
};

const startWorker: StandIn = (run) => record(run, { place: run.place, module: "", name: null, children: [] });

/** A server's `init/1` is evaluated only if it might decline to start, or start a supervisor. */
const startServer: StandIn = (run, args) => {
  const [module, argument] = args;
  const own = run.findModule(module);
  if (own?.functions.has("init/1") && /:ignore\b|Supervisor\.start_(link|child)/.test(own.source.text))
    try {
      if (run.apply(module, "init", [argument]) === "ignore") return "ignore";
    } catch (thrown) {
      if (!isUsersError(thrown)) throw thrown;
      run.notes.add(`${run.fail(thrown)}. ${describe(module)} is taken to start all the same.`);
    }
  return startWorker(run, args);
};

const addChild: StandIn = (run, [supervisor, child]: Tuple) => {
  const named = [...run.processes.values()].find(({ name }) => name !== null && same(name, supervisor));
  const process = run.processes.get(supervisor) ?? named;
  if (process?.flags !== undefined && !isList(child)) process.children.push(startChild(run, child));
  else run.note(`left out a child that is added to ${describe(supervisor)} at run time.`);
  return ["ok", run.unknown(`process ${++run.serial}`)];
};

/** No supervisor can own a process that is started without a link. The call's result stays unknown. */
const startUnlinked =
  (call: string): StandIn =>
  (run) => {
    run.note(`left out a process that ${call} starts outside the tree.`);
    return undefined;
  };

const UNLINKED = [
  "Kernel.spawn",
  ":erlang.spawn",
  ":proc_lib.spawn",
  "Task.start",
  "Agent.start",
  "GenServer.start",
];

export const SUPERVISORS: Readonly<Record<string, StandIn>> = {
  ...Object.fromEntries(UNLINKED.map((call) => [call, startUnlinked(call.replace("Kernel.", ""))])),
  "Supervisor.start_link": startLink,
  "Supervisor.init": init,
  "Supervisor.child_spec": (run, [child, overrides]) => overridden(run, specOf(run, child), overrides),
  "Supervisor.start_child": addChild,
  "Supervisor.Spec.worker": (_run, args) => oldSpec("worker", args),
  "Supervisor.Spec.supervisor": (_run, args) => oldSpec("supervisor", args),
  "Supervisor.Spec.supervise": init,
  ":supervisor.start_link": (run, args) => {
    const [name] = args;
    return startModule(
      run,
      args.at(-2),
      args.at(-1),
      args.length === 3 && isTuple(name) ? name.at(-1) : null,
    );
  },
  "DynamicSupervisor.start_link": startDynamic,
  "DynamicSupervisor.init": initDynamic,
  "DynamicSupervisor.start_child": addChild,
  "Task.Supervisor.start_link": startDynamic,
  "PartitionSupervisor.start_link": startPartitions,
  "GenServer.start_link": startServer,
  "Agent.start_link": startWorker,
  "Task.start_link": startWorker,
  "Registry.start_link": startWorker,
};
