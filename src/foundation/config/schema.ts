/** The rules for settings: which exist, which may change at run time, and to what. Pure, so a form can check input too. */

import type { Term } from "#beam/kernel/index.ts";
import { type PlatformError, platformError } from "../errors/index.ts";
import type { Settings, SettingValue } from "../service/index.ts";

export type SettingSpec = {
  /** Dotted, with the unit in the name: `health.interval_ms`. */
  readonly path: string;
  readonly title: string;
  /** Fixed when the cluster starts. */
  readonly isReadOnly?: boolean;
  /** A constraint: the path of another setting that this one may not exceed. */
  readonly atMost?: string;
} & (
  | {
      readonly type: "integer" | "number";
      readonly initial: number;
      readonly min: number;
      readonly max: number;
    }
  | { readonly type: "boolean"; readonly initial: boolean }
  | { readonly type: "choice"; readonly initial: string; readonly choices: readonly string[] }
);

export type ConfigSchema = readonly SettingSpec[];

const PATH = /^[a-z][a-z0-9_]*(\.[a-z][a-z0-9_]*)*$/;
const TEXT_LENGTH_MAX = 200;

export function defaultsOf(schema: ConfigSchema): Settings {
  return Object.fromEntries(schema.map(({ path, initial }) => [path, initial]));
}

/** Why this change of `current` is not allowed, or undefined if it is. */
export function checkUpdate(
  schema: ConfigSchema,
  current: Settings,
  path: Term,
  value: Term,
): PlatformError | undefined {
  if (typeof path !== "string" || path.length > TEXT_LENGTH_MAX || !PATH.test(path))
    return platformError("invalid_path", "A setting's path is lower-case words joined by dots");
  const spec = schema.find((one) => one.path === path);
  if (spec === undefined) return platformError("unknown_setting", `There is no setting ${path}`);
  if (spec.isReadOnly) return platformError("config_update_forbidden", `${path} cannot change at run time`);
  if (value === undefined || value === null) return platformError("missing_value", `${path} needs a value`);
  if (!isScalar(value))
    return platformError("unsafe_value", `${path} takes a number, true, false or a short text`);
  const problem = checkValue(spec, value);
  if (problem !== undefined) return problem;
  const broken = brokenConstraints(schema, { ...current, [path]: value }).find(
    (one) => one.path === path || one.atMost === path,
  );
  return broken && platformError("constraint_violation", `${broken.path} may not exceed ${broken.atMost}`);
}

function isScalar(value: Term): value is SettingValue {
  if (typeof value === "string") return value.length <= TEXT_LENGTH_MAX;
  return typeof value === "number" || typeof value === "boolean";
}

export function checkValue(spec: SettingSpec, value: SettingValue | undefined): PlatformError | undefined {
  const invalid = (wanted: string): PlatformError =>
    platformError("invalid_config_value", `${spec.path} must be ${wanted}; got ${value}`);
  if (spec.type === "boolean") return typeof value === "boolean" ? undefined : invalid("true or false");
  if (spec.type === "choice")
    return spec.choices.some((one) => one === value)
      ? undefined
      : invalid(`one of ${spec.choices.join(", ")}`);
  if (typeof value !== "number" || !Number.isFinite(value)) return invalid("a number");
  if (spec.type === "integer" && !Number.isInteger(value)) return invalid("a whole number");
  if (value >= spec.min && value <= spec.max) return undefined;
  return platformError("range_error", `${spec.path} must be from ${spec.min} to ${spec.max}; got ${value}`);
}

/** The settings that exceed the one they may not exceed. */
export function brokenConstraints(schema: ConfigSchema, settings: Settings): ConfigSchema {
  return schema.filter(
    ({ path, atMost }) => atMost !== undefined && Number(settings[path]) > Number(settings[atMost]),
  );
}
