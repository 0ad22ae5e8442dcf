/** The error taxonomy. A code's thousands give its category, and its hundreds the subcategory. */

export type Severity = "low" | "medium" | "high" | "critical";
export type RetryStrategy = "none" | "immediate" | "fixed" | "exponential";

/** The types, numbers and severities are those of the Elixir module `Foundation.Error`. */
export const ERROR_CODES = {
  invalid_config_structure: [1101, "high"], // A setting's path is malformed.
  missing_required_field: [1102, "high"], // A change of a setting has no value.
  invalid_config_value: [1201, "medium"], // A setting gets a value of another kind.
  constraint_violation: [1202, "medium"], // A setting would exceed another that limits it.
  range_error: [1203, "low"], // A setting gets a value outside its range.
  config_not_found: [1301, "high"], // A setting does not exist.
  config_update_forbidden: [1401, "medium"], // A setting is read-only.
  initialization_failed: [2101, "critical"], // An agent ends while it starts.
  service_unavailable: [2102, "high"], // The config server or Comms cannot be reached.
  resource_exhausted: [2201, "high"], // An event buffer or the queue of config changes is full.
  dependency_failed: [2301, "high"], // A service loses one that it depends on.
  internal_error: [2401, "critical"], // An agent, a Comms helper or a writing config server crashes.
  serialization_failed: [3101, "medium"], // The config server cannot write its record to disk.
  deserialization_failed: [3102, "medium"], // An agent's checkpoint on disk cannot be read.
  type_mismatch: [3201, "low"], // A setting gets no number, boolean or short text.
  format_error: [3202, "low"], // The event store gets a malformed event.
  validation_failed: [3203, "medium"], // The Raft log refuses a proposed value.
  invalid_input: [3204, "low"], // The roster refuses a lifecycle request.
  data_corruption: [3301, "critical"], // Raft finds a damaged record on its disk.
  data_not_found: [3401, "low"], // The Raft log is asked about an unknown variable or proposal.
  network_error: [4101, "medium"], // The cluster gives up on a node.
  external_service_error: [4201, "medium"], // A circuit breaker opens.
  timeout: [4301, "medium"], // A Comms request or a vote misses its deadline.
  authentication_failed: [4401, "high"], // A coordinator's ballots or verdict are refused.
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
