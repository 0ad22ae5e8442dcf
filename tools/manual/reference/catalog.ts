// The pages that are made from the catalog: parameters, actions, invariants, seeded bugs, labs and export formats.
import { CONVERGENCE_CHECKS } from "../../../src/analysis/campaign/convergence.ts";
import { orThrow } from "../../../src/api/options.ts";
import { ensure } from "../../../src/beam/base/index.ts";
import type { ActionSpec, FieldSpec } from "../../../src/beam/world/faults/action-spec.ts";
import { CORE_ACTIONS } from "../../../src/beam/world/faults/core-actions.ts";
import type { ParameterSpec, Scenario } from "../../../src/beam/world/scenario.ts";
import { ALL_ACTIONS } from "../../../src/catalog/actions.ts";
import { ALL_FORMATS } from "../../../src/catalog/export-formats.ts";
import { folderOf } from "../../../src/catalog/folders.ts";
import { CRITERION_BUG_LISTS } from "../../../src/catalog/generated/criterion-bugs.ts";
import { PLATFORM_FEATURES } from "../../../src/catalog/generated/features.ts";
import { SCENARIO_LISTS } from "../../../src/catalog/generated/scenarios.ts";
import { LABS } from "../../../src/catalog/labs.ts";
import { findScenario, withFeaturesOf } from "../../../src/catalog/scenarios.ts";
import { SEEDED_BUGS } from "../../../src/catalog/seeded-bugs.ts";
import { SUMMARIES } from "../../../src/catalog/summaries.ts";
import { FEATURES, meaningOf } from "../../../src/cli/list-features.ts";
import { WITH_PARAMETER } from "../../../src/mabeam/platform/index.ts";
import { blocks, code, groupsOf, table } from "./markdown.ts";

const list = (names: readonly string[]): string => names.map(code).join(", ");

const PLATFORM = orThrow(findScenario("platform"));

/** The platform, each feature on it, and every other scenario, by id. */
const RUNS: ReadonlyMap<string, Scenario> = new Map([
  ["platform", PLATFORM],
  ...FEATURES.map(({ id }) => [id, orThrow(withFeaturesOf(PLATFORM, { [WITH_PARAMETER]: id }))] as const),
  ...SUMMARIES.filter(({ id }) => !FEATURES.some((feature) => feature.id === id)).map(
    ({ id }) => [id, orThrow(findScenario(id))] as const,
  ),
]);

function addsToPlatform(id: string, { parameters }: Scenario): boolean {
  return id !== "platform" && parameters.some(({ name }) => name === WITH_PARAMETER);
}

function parameterRow(spec: ParameterSpec): string[] {
  return [code(spec.name), spec.initial === "" ? "" : code(String(spec.initial)), meaningOf(spec)];
}

/** Without those that it has from the platform unchanged. */
function ownParameters(id: string, scenario: Scenario): readonly ParameterSpec[] {
  const inherited = addsToPlatform(id, scenario) ? PLATFORM.parameters : [];
  const isInherited = (spec: ParameterSpec): boolean =>
    inherited.some((other) => parameterRow(other).join() === parameterRow(spec).join());
  return scenario.parameters.filter((spec) => !isInherited(spec));
}

function parametersOf(id: string, scenario: Scenario): string {
  const preset = Object.entries(SUMMARIES.find((entry) => entry.id === id)?.preset ?? {});
  const rows = ownParameters(id, scenario).map(parameterRow);
  const notes = [
    ...(addsToPlatform(id, scenario) ? ["It also has the parameters of [`platform`](#platform)."] : []),
    ...(preset.length > 0 ? [`Its preset is ${list(preset.map((pair) => pair.join("=")))}.`] : []),
  ];
  if (rows.length === 0 && notes.length === 0) return "";
  return blocks(`## ${id}`, notes.join(" "), table(["parameter", "default", "meaning"], rows));
}

export function parametersPage(): string {
  const features = FEATURES.map(({ id, summary, conflictsWith }) => [
    `[${code(id)}](#${id})`,
    summary,
    list(conflictsWith),
  ]);
  return blocks(
    "# Parameters",
    "Set one with `--set NAME=VALUE`, or in the dashboard's form. `--preset` starts from a scenario's [preset](docs/features.md#presets).",
    "## Features",
    "`--with A,B` [adds them to the platform](docs/features.md).",
    table(["feature", "what it adds", "not with"], features),
    [...RUNS].map(([id, scenario]) => parametersOf(id, scenario)),
  );
}

function fieldText({ name, title, unit, type }: FieldSpec): string {
  const head = `${code(name)} (${title})`;
  if (type.is === "choice") return `${head}: ${list(type.of)}.`;
  if (type.is !== "number") return `${head}.`;
  const [min, max] = [type.min, type.max].map((end) => end.toLocaleString("en-US"));
  return `${head}: ${`${min} to ${max} ${unit}`.trim()}.`;
}

function actionRow({ phrases, aliases = [], clauses = {}, target, what, fields, end }: ActionSpec): string[] {
  const optional = Object.entries(clauses).map(([name, [before, after]]) => `[, ${before}{${name}}${after}]`);
  const wordings = [...phrases, ...aliases].map(({ words }, index) =>
    code(words.replace("{target}", `{${target}}`) + (index === 0 ? optional.join("") : "")),
  );
  const lasts = end === undefined ? [] : ["It takes `for TIME`."];
  return [[...new Set(wordings)].join(" or "), [what, ...fields.map(fieldText), ...lasts].join(" ")];
}

export function plansPage(): string {
  const placeOf = ({ kind }: ActionSpec): string => {
    if (CORE_ACTIONS.find(kind) !== undefined) return "Every scenario";
    const runs = [...RUNS].filter(([, { actions = [] }]) => actions.some((action) => action.kind === kind));
    const ids = runs.map(([id]) => id);
    if (ids.includes("platform")) return "The platform";
    const feature = FEATURES.find(({ id }) => ids.includes(id));
    if (feature !== undefined) return `With ${feature.id}`;
    return ids.length === 0 ? "Other runs" : `In ${ids.join(", ")}`;
  };
  const actions = ALL_ACTIONS.specs.filter(({ isAnnotation }) => isAnnotation !== true);
  return blocks(
    "# Actions of a plan",
    "A line of a [plan](docs/plans.md) is `at TIME: ACTION`. Braces stand for a value, and square brackets for an optional part.",
    groupsOf(actions, placeOf).map(([place, some]) =>
      blocks(`## ${place}`, table(["action", "effect"], some.map(actionRow))),
    ),
  );
}

export function invariantsPage(): string {
  const checkers = [...SCENARIO_LISTS.flat(), ...PLATFORM_FEATURES, ...RUNS.values()].flatMap(
    ({ checkers = [] }) => checkers,
  );
  const convergence: Readonly<Record<string, string>> = CONVERGENCE_CHECKS;
  const rows = groupsOf(SEEDED_BUGS, ({ checker }) => checker).map(([id, bugs]) => {
    const checker = checkers.find((one) => one.id === id);
    const title = ensure(checker?.title ?? convergence[id], `a seeded bug names the unknown checker ${id}`);
    const numbers = new Set(bugs.flatMap(({ invariant }) => invariant.match(/\b[A-Z]\d+\b/g) ?? []));
    const folder = folderOf(bugs[0]?.scenario ?? "");
    return {
      heading: checker === undefined ? "The healthy phase of a campaign" : folder,
      cells: [
        [...numbers].join(", "),
        title,
        code(id),
        checker?.source ?? "",
        list(bugs.map((bug) => bug.id)),
      ],
    };
  });
  const sections = groupsOf(rows, ({ heading = "other" }) => heading).sort(([a], [b]) => (a < b ? -1 : 1));
  const byNumber = ([a = ""]: string[], [b = ""]: string[]): number =>
    a.localeCompare(b, "en", { numeric: true });
  const head = ["number", "invariant", "checker", "source", "seeded bugs"];
  return blocks(
    "# Invariants",
    "They are grouped by the scenario or feature in which their [seeded bugs](docs/reference/seeded-bugs.md) are found. The numbers are those used in the source.",
    sections.map(([heading, some]) =>
      blocks(`## ${heading}`, table(head, some.map(({ cells }) => cells).sort(byNumber))),
    ),
  );
}

export function criterionBugTable(): string {
  const bugs = CRITERION_BUG_LISTS.flatMap((some) => Object.entries(some));
  return table(
    ["bug", "what it does"],
    bugs.map(([id, description]) => [code(id), description]),
  );
}

export function exportTable(): string {
  const rows = ALL_FORMATS.map(({ id, title, ending, opensIn }) => [code(id), title, code(ending), opensIn]);
  return table(["`--format`", "name", "file", "contents, and what opens it"], rows);
}

export function labsPage(): string {
  const labs = LABS.map(({ id, title, summary, stages }) => [
    title,
    code(`#/labs/${id}`),
    summary,
    stages.join("; "),
  ]);
  return blocks(
    "# All labs",
    "Students [solve a lab](docs/labs.md) in TypeScript or Elixir. `mabeam lab` takes the last part of the address as its id.",
    table(["lab", "address", "task", "stages"], labs),
  );
}
