/** Completes a feature's variables that are bound to settings. */

import { nearestName } from "#beam/base/index.ts";
import type { SettingSpec } from "#foundation/config/index.ts";
import type { Interest, SettingVariable, VariableDefinition } from "#mabeam/variable-definition/index.ts";
import type { ValueOption } from "../feature-options.ts";
import { settingSpecs } from "./values.ts";

interface Options {
  readonly id: string;
  readonly settings?: Readonly<Record<string, ValueOption>>;
  readonly variables?: readonly (VariableDefinition | SettingVariable)[];
  readonly interests: Readonly<Record<string, Interest>>;
  readonly agents?: object;
}

/** What is malformed stays so, for `variablesOfFeatures` to report. */
export function variableDefinitions({
  id,
  settings,
  variables = [],
  interests,
  agents,
}: Options): readonly VariableDefinition[] {
  if (!Array.isArray(variables)) return variables as readonly VariableDefinition[];
  const specs = settingSpecs(`feature ${id}: settings`, settings);
  const [firstInterest] = Object.values(interests);
  return variables.map((written) => {
    // A user's own agents vote on a variable even though they cannot measure it.
    if (typeof written?.setting !== "string")
      return agents && written ? { conflictRule: "consensus", ...written } : written;
    const variable = firstInterest === undefined ? written : withObjective(id, written, firstInterest);
    const setting = specs.find(({ path }) => path === variable.setting);
    const given = Object.entries(variable).filter(([, value]) => value !== undefined);
    if (setting !== undefined) return { ...fieldsOf(setting), ...Object.fromEntries(given) };
    if (variable.type !== undefined) return variable;
    const nearest = nearestName(
      variable.setting,
      specs.map(({ path }) => path),
    );
    throw new Error(
      `feature ${id}: variable ${variable.name}: the feature has no setting "${variable.setting}"; ${nearest === undefined ? "" : `did you mean ${nearest}? `}A setting of the platform or of another feature needs type, initial and its range here`,
    );
  });
}

/**
 * The titles of the variables' settings, for use within a sentence. A title that two settings share would name neither.
 * A setting can be proposed under its path, so that has a label too.
 */
export function variableLabels({
  id,
  settings,
  variables,
}: Omit<Options, "interests">): ReadonlyMap<string, string> {
  const titled = settingSpecs(`feature ${id}: settings`, settings).filter(
    ({ path, title }, _, all) => title !== path && all.filter((one) => one.title === title).length === 1,
  );
  const plain = titled.map(({ path }) => ({ name: path, setting: path }));
  return new Map(
    [...(Array.isArray(variables) ? variables : []), ...plain].flatMap((variable) => {
      const title = titled.find(({ path }) => path === variable?.setting)?.title.trim();
      return title
        ? [[variable.name, title.replace(/^[A-Z](?=[a-z])/, (first) => first.toLowerCase())] as const]
        : [];
    }),
  );
}

function withObjective(id: string, variable: VariableDefinition, interest: Interest): VariableDefinition {
  if (variable.objective !== undefined || variable.measure !== undefined) return variable;
  const { metric, statistic, per, direction = "minimize" } = interest;
  if (variable.direction !== undefined && variable.direction !== direction)
    throw new Error(
      `feature ${id}: variable ${variable.name}: without an objective it takes the first interest's direction, ${direction}`,
    );
  return {
    ...variable,
    objective: { metric, ...(statistic && { statistic }), ...(per && { per }) },
    direction,
  };
}

function fieldsOf(setting: SettingSpec): object {
  const { type, initial } = setting;
  if (type === "boolean") return { type, initial };
  if (type === "choice") return { type, initial, choices: setting.choices };
  return { type: type === "number" ? "float" : "integer", initial, min: setting.min, max: setting.max };
}
