/**
 * Drops the parameters and seeded bugs that no longer exist from a run's settings, renames its inputs' targets and
 * marks their presses. Links, journals, saved work and programs of earlier releases have the old forms, and their text
 * is never edited.
 *
 * Invariants: a user's own parameter with a retired name stays, and a value that no release accepted is still refused.
 */

import { listed, nodeName } from "../base/index.ts";
import { parsePid } from "./faults/targets.ts";
import type { InputRecord } from "./input.ts";
import { markPress } from "./press.ts";
import type { ParameterSpec, Parameters, ParameterValue } from "./scenario.ts";

export type DeclaredParameters = readonly Pick<ParameterSpec, "name" | "choices">[];

interface Retired {
  /** The values that meant today's behaviour. */
  readonly current: readonly ParameterValue[];
  /** The values whose behaviour is gone. */
  readonly gone: readonly ParameterValue[];
}

const SWITCH: Retired = { current: ["on"], gone: ["off"] };

const RETIRED_PARAMETERS: ReadonlyMap<string, Retired> = new Map([
  ["edition", { current: [5, "latest"], gone: [1, 2, 3, 4] }],
  ["resilience", SWITCH],
  ["configPush", SWITCH],
  ["thoroughTests", SWITCH],
  ["validateAveraged", SWITCH],
  ["preprocessing", { current: ["extended"], gone: ["basic"] }],
  ["boostingFamily", { current: [true], gone: [false] }],
]);

const RETIRED_SEEDED_BUGS: readonly string[] = [
  "auction_ignores_budget",
  "auction_burns_remainder",
  "tuning_forgets_cures",
];

/** These editions called an Elixir application's nodes `:n1@localhost`, which stored code may spell out. */
const EDITIONS_WITH_HOST_NAMES: readonly unknown[] = [3, 5, "latest"];

function judge(specs: DeclaredParameters, name: string, value: ParameterValue): "kept" | "current" | "gone" {
  const spec = specs.find((one) => one.name === name);
  // The market's `incentives` still exists, with one choice fewer.
  if (name === "incentives" && value === "basic" && spec?.choices?.join() === "on,off") return "gone";
  const retired = spec === undefined ? RETIRED_PARAMETERS.get(name) : undefined;
  if (retired?.current.includes(value)) return "current";
  return retired?.gone.includes(value) ? "gone" : "kept";
}

export function migrateParameters(specs: DeclaredParameters, given: Parameters): Parameters {
  const kept = Object.entries(given).filter(([name, value]) => judge(specs, name, value) === "kept");
  const hasHostNames =
    EDITIONS_WITH_HOST_NAMES.includes(given["edition"]) &&
    kept.every(([name]) => name !== "edition") &&
    specs.some(({ name }) => name === "hostNames");
  return { ...(hasHostNames && { hostNames: true }), ...Object.fromEntries(kept) };
}

/** Undefined unless `given` asks for a behaviour that is gone. */
export function retiredParametersNote(specs: DeclaredParameters, given: Parameters): string | undefined {
  const gone = Object.entries(given).filter(([name, value]) => judge(specs, name, value) === "gone");
  if (gone.length === 0) return undefined;
  const settings = listed(gone.map((setting) => setting.join("=")));
  const hostNames =
    migrateParameters(specs, given)["hostNames"] === given["hostNames"]
      ? ""
      : " The nodes keep names such as :n1@localhost; write hostNames=true for that.";
  return `${settings} ${gone.length === 1 ? "is" : "are"} ignored, because that behaviour no longer exists. Events and figures may differ from those of earlier versions.${hostNames}`;
}

export function migrateSeededBugs(defects: readonly string[]): readonly string[] {
  return defects.filter((id) => !RETIRED_SEEDED_BUGS.includes(id));
}

export function retiredSeededBugsNote(defects: readonly string[] = []): string | undefined {
  const gone = defects.filter((id) => RETIRED_SEEDED_BUGS.includes(id));
  return gone.length === 0
    ? undefined
    : `This run is without ${listed(gone)}: the code of that seeded bug is gone.`;
}

/** What a name in a stored input may be called today. A Registry's partition was `NAME.partition`, and the agents' supervisor `agents`. */
export function migrateProcessName(name: string): readonly string[] {
  if (name === "agents") return ["placed_children"];
  if (!name.endsWith(".partition")) return [];
  const today = name.replace(/partition$/, "PIDPartition0");
  return [today, `Elixir.${today}`];
}

/** Before they were presets of the platform, these scenarios ran a smaller tree of processes. */
const SMALL_TREE_SCENARIOS = ["learning-cluster", "partition-3-2", "variable-rollback", "tune-together"];

/** The names of that tree's processes on the node `n<number>`, in the order of their pids, which begin at 2. */
function listSmallTree({ scenario, parameters = {} }: StoredRun, number: number): readonly string[] {
  const { agentsPerNode = 2, tuners: tunerCount = 4, clients } = parameters;
  const perNode = Number(agentsPerNode);
  const agent = (i: number): string => `agent_${String((number - 1) * perNode + i + 1).padStart(2, "0")}`;
  const tuners = [-1, 3, 7].flatMap((i) => (number + i > Number(tunerCount) ? [] : `tuner_${number + i}`));
  const study = number === 1 ? ["study_room", "study", "study_owner"] : ["tuner_room", ...tuners];
  return [
    ..."root telemetry event_store registry_sup registry_tables process_registry consensus".split(" "),
    ..."agent_layer agent_directory agent_states variables placed_children".split(" "),
    ...Array.from({ length: perNode }, (_, i) => agent(i)),
    ...(scenario === "tune-together" ? study : `${clients}` === "true" ? ["variable_client"] : []),
  ];
}

interface StoredRun {
  readonly scenario: string;
  /** The engine version that stored it. */
  readonly engine: string;
  readonly parameters?: Parameters | undefined;
}

/** The engine versions before 7. */
const SMALL_TREE_ENGINES = /^[0-6]$/;

function hadSmallTree({ scenario, engine }: StoredRun): boolean {
  return SMALL_TREE_SCENARIOS.includes(scenario) && SMALL_TREE_ENGINES.test(engine);
}

/** Drops the selection of a process or an event of the smaller tree, because its number means another one on the platform. */
export function migrateSelection(run: StoredRun, selection: string | null): string | null {
  const isNumbered = selection !== null && (parsePid(selection) !== undefined || /^n\d+#/.test(selection));
  return isNumbered && hadSmallTree(run) ? null : selection;
}

export function migrateInputs(run: StoredRun, inputs: readonly InputRecord[]): readonly InputRecord[] {
  const named = hadSmallTree(run) ? nameProcesses(run, inputs) : inputs;
  return UNMARKED_PRESS_ENGINES.test(run.engine) ? markStoredPresses(named) : named;
}

/** The engine versions before 8. */
const UNMARKED_PRESS_ENGINES = /^[0-7]$/;

/** On Consensus, **Crash the leader** sent the platform its fault this long after its proposal. */
const CRASH_AFTER_PROPOSAL_US = 72_000;

function markStoredPresses(inputs: readonly InputRecord[]): readonly InputRecord[] {
  const marked: InputRecord[] = [];
  while (marked.length < inputs.length) {
    const from = marked.length;
    const size = countPressInputs(inputs, from);
    marked.push(...(size === 1 ? inputs.slice(from, from + 1) : markPress(inputs.slice(from, from + size))));
  }
  return marked;
}

/** Recognises the two buttons of Consensus, and a button that gave one action to several targets in successive microseconds. */
function countPressInputs(inputs: readonly InputRecord[], from: number): number {
  const [first, second, third] = inputs.slice(from, from + 3);
  if (first === undefined || second === undefined) return 1;
  const gapUs = second.atUs - first.atUs;
  if (first.action.kind === "propose" && second.action.kind === "crash_node")
    return gapUs === CRASH_AFTER_PROPOSAL_US ? 2 : 1;
  if (first.action.kind === "cut_links" && second.action.kind === "propose" && gapUs === 0) {
    const group = third?.action.kind === "partition" ? third.action.group : undefined;
    return group?.length === 1 && first.action.links[0]?.startsWith(`${group[0]}>`) ? 3 : 1;
  }
  const describeKind = ({ action }: InputRecord): string => JSON.stringify({ ...action, target: "" });
  const isRepeat = (one: InputRecord | undefined, place: number): boolean =>
    one?.atUs === first.atUs + place &&
    one.action.target !== first.action.target &&
    describeKind(one) === describeKind(first);
  let size = 1;
  while (isRepeat(inputs[from + size], size)) size++;
  return size;
}

/** Replaces the pid of a process of the smaller tree by its name, because another process has that pid on the platform. */
function nameProcesses(run: StoredRun, inputs: readonly InputRecord[]): readonly InputRecord[] {
  return inputs.map((input) => {
    const pid = parsePid(input.action.target);
    const name = pid && listSmallTree(run, pid.node + 1)[pid.serial - 2];
    return pid && name
      ? { ...input, action: { ...input.action, target: `${nodeName(pid.node)}:${name}` } }
      : input;
  });
}
