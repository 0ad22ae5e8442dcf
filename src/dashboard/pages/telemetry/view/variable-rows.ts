/** A variable as a row with its trials, and the decisions on it. */

import { formatVariableValue } from "#analysis/figures/numbers.ts";
import { variableTitle, variableWords } from "#analysis/narration/variable-wording.ts";
import type { Run } from "#analysis/run/run.ts";
import { SECOND_US } from "#beam/base/index.ts";
import {
  isAboutOwnSystem,
  listTeamVariables,
  readMoves,
  readRangeName,
  readSource,
  readTeam,
  type TelemetrySample,
} from "#mabeam/platform/index.ts";
import { needsVote, type Variable, type VariableValue, variablesOf } from "#mabeam/variables/index.ts";
import type { Happening, Row } from "#worker/assigns/board.ts";
import type { Moment, RowHeading } from "#worker/telemetry-rows.ts";
import { capitalised } from "../../shared/view/messages.ts";
import { readTrialSpans } from "../../shared/view/trial-spans.ts";

export interface VariableRowSpec extends RowHeading {
  readonly variable: Variable;
}

/** A metric may have the name of a variable. */
export function variableRowId(name: string): string {
  return `variable-${name}`;
}

export function variableRows(
  { world }: Run,
  titles: Readonly<Record<string, string>>,
): readonly VariableRowSpec[] {
  const ordinary = variablesOf(readTeam(world.nodes)).filter(
    ({ spec }) => !readRangeName(world.nodes, spec.name),
  );
  return ordinary.map((variable) => {
    const { name } = variable.spec;
    const words = variableWords(world.scenario, name);
    const title = Object.hasOwn(titles, name)
      ? String(titles[name])
      : capitalised(words.isLabel ? variableTitle(words) : name.replace(/[_.]/g, " "));
    const hint = listTeamVariables(world.scenario).includes(name) ? "set by your agents" : "and trials";
    return { id: variableRowId(name), title, hint, unit: "", variable };
  });
}

function changesOf({ scoreboard }: Run, { spec, history }: Variable) {
  return history.flatMap((entry) => {
    const activation = scoreboard.activations.find(
      ({ variable, version }) => variable === spec.name && version === entry.version,
    );
    return activation === undefined || entry.version === 1
      ? []
      : { ...entry, atS: activation.atUs / SECOND_US };
  });
}

export function renderVariable(
  run: Run,
  { variable, ...heading }: VariableRowSpec,
  moments: readonly Moment[],
): Row {
  const { spec } = variable;
  const [fromS, toS] = [(moments[0]?.atUs ?? Infinity) / SECOND_US, (moments.at(-1)?.atUs ?? 0) / SECOND_US];
  const categories: string[] = [];
  const placeOf = (value: VariableValue): number => {
    if (spec.type === "float" || spec.type === "integer") return Number(value);
    if (!categories.includes(String(value))) categories.push(String(value));
    return categories.indexOf(String(value));
  };
  const values = moments.map(({ telemetry }) => {
    const value = (telemetry as TelemetrySample).values[spec.name];
    return value === undefined ? null : placeOf(value);
  });
  const moves = readMoves(run.world.nodes).flatMap(({ variable: name, atUs, value }) =>
    name === spec.name ? { atS: atUs / SECOND_US, value } : [],
  );
  const changes = [...changesOf(run, variable), ...moves]
    .toSorted((a, b) => a.atS - b.atS)
    .filter(({ atS }) => atS >= fromS && atS <= toS)
    .map(({ atS, value }) => ({ atS, value: placeOf(value) }));
  const trials = readTrialSpans(run, variable.spec.name)
    .filter(({ span }) => span[1] >= fromS && span[0] <= toS)
    .map((trial) => ({ ...trial, value: placeOf(trial.value) }));
  const isLogarithmic = "scale" in spec && spec.scale === "log";
  return {
    ...heading,
    lines: [{ name: spec.name, values }],
    variable: { isLogarithmic, categories: categories.length === 0 ? null : categories, changes, trials },
  };
}

function valueText(value: VariableValue): string {
  return formatVariableValue(value).slice(0, 16);
}

/** The decisions on the shown variables, and on those judged by the same evidence, because they move the same rows. */
export function decisionsOf(
  run: Run,
  all: readonly VariableRowSpec[],
  shownIds: readonly string[],
): readonly Happening[] {
  const sourceOf = ({ variable }: VariableRowSpec) => readSource(run.world.nodes, variable.spec.name);
  const voted = new Set(
    readTeam(run.world.nodes).proposals.flatMap(({ id, electorate }) => (electorate.length === 0 ? [] : id)),
  );
  const adopted = readTeam(run.world.nodes).proposals.flatMap(({ id, isInForce }) => (isInForce ? id : []));
  const sources = all.filter(({ id }) => shownIds.includes(id)).map(sourceOf);
  const isRelated = (one: VariableRowSpec): boolean =>
    needsVote(one.variable.spec) &&
    ((sources.length === 0 && !isAboutOwnSystem(run.world.nodes)) || sources.includes(sourceOf(one)));
  return all
    .filter((one) => shownIds.includes(one.id) || isRelated(one))
    .flatMap(({ variable, title }) => {
      const name = title.toLowerCase();
      return changesOf(run, variable).map(
        ({ atS, value, rollback, proposal }): Happening => ({
          ...{
            atS,
            kind: "decision",
            label: `${rollback ? "rolled back to" : name} ${valueText(value)}`,
          },
          isUnvoted: !rollback && !voted.has(proposal ?? ""),
          text:
            !rollback && voted.has(proposal ?? "")
              ? adopted.includes(proposal ?? "")
                ? `The agents kept the controller's ${name} ${valueText(value)}.`
                : `The agents' choice of ${name} ${valueText(value)} took effect.`
              : `The ${name} ${rollback ? "was rolled back" : "changed"} to ${valueText(value)}.`,
        }),
      );
    });
}
