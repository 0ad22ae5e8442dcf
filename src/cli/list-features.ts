/** `list --features` and `list --with`: what can be added to the platform, and the parameters of a combination. */

import { fail, noteUnused, type ParsedOptions } from "#api/node/subcommand.ts";
import type { ParameterSpec } from "#beam/world/scenario.ts";
import { findScenario } from "#catalog/scenarios.ts";
import { FEATURE_SUMMARIES } from "#catalog/summaries.ts";
import { type FeatureSummary, WITH_PARAMETER, whyInConflict } from "#mabeam/platform/index.ts";
import { configure } from "./settings.ts";

export const FEATURES = FEATURE_SUMMARIES.toSorted((a, b) => (a.id < b.id ? -1 : 1)).map((feature) => {
  const { id, title, summary } = feature;
  return { id, title, summary, conflictsWith: conflictsOf(feature) };
});

function conflictsOf(feature: FeatureSummary): readonly string[] {
  const others = FEATURE_SUMMARIES.filter((other) => other !== feature);
  return others.filter((other) => whyInConflict([feature, other]) !== undefined).map(({ id }) => id);
}

export function listFeatures(options: ParsedOptions): number {
  const [word] = options.positional;
  if (word !== undefined) return fail(`unexpected argument "${word}"; --features lists all features`);
  noteUnused(options, ["markdown"], "with --features");
  process.stdout.write(options.flags.has("json") ? `${JSON.stringify(FEATURES)}\n` : featuresText());
  return 0;
}

export function featuresText(): string {
  const rows = FEATURES.flatMap(({ id, title, summary, conflictsWith }) => [
    [id, title],
    ["", conflictsWith.length === 0 ? summary : `${summary} Not with ${conflictsWith.join(", ")}.`],
  ]);
  return `Features (mabeam run platform --preset --with A,B; mabeam list --with A,B shows their parameters)\n${table(rows)}`;
}

export async function listParameters(options: ParsedOptions): Promise<number> {
  const [id = "platform", word] = options.positional;
  if (word !== undefined) return fail(`unexpected argument "${word}"; separate features with commas`);
  const found = findScenario(id);
  const configured = found.ok ? await configure(found.value, options) : found;
  if (!configured.ok) return fail(configured.error);
  noteUnused(options, ["markdown", "features"], "with --with");
  const { parameters, features = [] } = configured.value.scenario;
  const specs = parameters
    .filter(({ name }) => name !== WITH_PARAMETER)
    .map((spec) => ({
      ...spec,
      feature: features.find((one) => one.parameters?.some(({ name }) => name === spec.name))?.id,
    }));
  const rows = specs.map((spec) => [spec.feature ?? "", spec.name, String(spec.initial), meaningOf(spec)]);
  const text = table([["feature", "parameter", "default", "meaning"], ...rows]);
  process.stdout.write(options.flags.has("json") ? `${JSON.stringify(specs)}\n` : text);
  return 0;
}

export function meaningOf(spec: ParameterSpec): string {
  const { title, choices, min, max, file } = spec;
  const limits = [...(min === undefined ? [] : [`from ${min}`]), ...(max === undefined ? [] : [`to ${max}`])];
  const values = choices?.join(", ") ?? (file === undefined ? limits.join(" ") : `a ${file.accept} file`);
  return values === "" ? title : `${title}: ${values}`;
}

function table(rows: readonly (readonly string[])[]): string {
  const widthOf = (column: number): number => Math.max(...rows.map((row) => row[column]?.length ?? 0));
  const lineOf = (row: readonly string[]): string =>
    row.map((cell, column) => cell.padEnd(widthOf(column))).join("  ");
  return rows.map((row) => `  ${lineOf(row).trimEnd()}\n`).join("");
}
