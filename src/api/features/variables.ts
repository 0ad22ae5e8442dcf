/** Completes a feature's variables that are bound to its own settings. */

import { nearestName } from "../../engine/base/index.ts";
import type { SettingSpec } from "../../platform/foundation/config/index.ts";
import type { SettingVariable, VariableDefinition } from "../../platform/mabeam/variable-definition/index.ts";
import type { ValueOption } from "../feature-options.ts";
import { settingSpecs } from "./values.ts";

interface Options {
  readonly id: string;
  readonly settings?: Readonly<Record<string, ValueOption>>;
  readonly variables?: readonly (VariableDefinition | SettingVariable)[];
}

/** What is malformed stays so, for `variablesOfFeatures` to report. */
export function variableDefinitions({
  id,
  settings,
  variables = [],
}: Options): readonly VariableDefinition[] {
  if (!Array.isArray(variables)) return variables as readonly VariableDefinition[];
  const specs = settingSpecs(`feature ${id}: settings`, settings);
  return variables.map((variable) => {
    if (typeof variable?.setting !== "string") return variable;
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

function fieldsOf(setting: SettingSpec): object {
  const { type, initial } = setting;
  if (type === "boolean") return { type, initial };
  if (type === "choice") return { type, initial, choices: setting.choices };
  return { type: type === "number" ? "float" : "integer", initial, min: setting.min, max: setting.max };
}
