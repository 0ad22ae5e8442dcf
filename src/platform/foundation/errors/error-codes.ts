/** The error taxonomy. A code's thousands give its category, and its hundreds the subcategory. The README says what gives each. */

export type Severity = "low" | "medium" | "high" | "critical";
export type RetryStrategy = "none" | "immediate" | "fixed" | "exponential";

export const ERROR_CODES = {
  invalid_config_structure: [1101, "high"],
  missing_required_field: [1102, "high"],
  invalid_config_value: [1201, "medium"],
  constraint_violation: [1202, "medium"],
  range_error: [1203, "low"],
  config_not_found: [1301, "high"],
  config_update_forbidden: [1401, "medium"],
  initialization_failed: [2101, "critical"],
  service_unavailable: [2102, "high"],
  resource_exhausted: [2201, "high"],
  dependency_failed: [2301, "high"],
  internal_error: [2401, "critical"],
  serialization_failed: [3101, "medium"],
  deserialization_failed: [3102, "medium"],
  type_mismatch: [3201, "low"],
  format_error: [3202, "low"],
  validation_failed: [3203, "medium"],
  invalid_input: [3204, "low"],
  data_corruption: [3301, "critical"],
  data_not_found: [3401, "low"],
  network_error: [4101, "medium"],
  external_service_error: [4201, "medium"],
  timeout: [4301, "medium"],
  authentication_failed: [4401, "high"],
} as const satisfies Readonly<Record<string, readonly [code: number, severity: Severity]>>;

export type ErrorName = keyof typeof ERROR_CODES;

const CATEGORIES = [
  ["config", "structure", "validation", "access", "runtime"],
  ["system", "initialization", "resources", "dependencies", "runtime"],
  ["data", "serialization", "validation", "corruption", "not found"],
  ["external", "network", "service", "timeout", "authentication"],
] as const;

export interface ErrorClass {
  readonly type: ErrorName;
  readonly code: number;
  readonly severity: Severity;
  readonly category: string;
  readonly subcategory: string;
  readonly retry: RetryStrategy;
}

export function classOf(type: ErrorName): ErrorClass {
  const [code, severity] = ERROR_CODES[type];
  const names: readonly string[] = CATEGORIES[Math.floor(code / 1_000) - 1] ?? [];
  const [category = "", subcategory = ""] = [names[0], names[Math.floor((code % 1_000) / 100)]];
  const kind = { type, code, severity, category, subcategory };
  return { ...kind, retry: retryOf(kind) };
}

function retryOf({ type, severity, category, subcategory }: Omit<ErrorClass, "retry">): RetryStrategy {
  if (type === "timeout" || type === "network_error") return "exponential";
  // The same input would be refused again.
  if (severity === "critical" || category === "config" || subcategory === "validation") return "none";
  return severity === "high" ? "immediate" : "fixed";
}
