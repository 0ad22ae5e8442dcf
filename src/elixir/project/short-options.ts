/** Expands the short options of `platform_feature/0` into the long ones. */

/**
 * The short options stand for long ones. `APP` is the application of the first tuned setting, or else the first word of the span.
 *
 * | short option | what follows from it |
 * |---|---|
 * | `per_second: 45` | Clients outside the cluster call `request/0` that often in all, at most {@value PER_SECOND_MAX} times, on the running nodes in turn. The setting `APP.traffic` multiplies the rate, by up to 5. |
 * | `span: [:jobs, :job]` | A request ends with this `:telemetry` span. The `duration` of `:stop` is its latency, in native time units, and `:exception` is a failure. Without `per_second`, `:start` counts it as sent, and `APP.traffic` exists if your code names `:traffic`. |
 * | `within_ms: 500` | The metrics `APP.sent`, `APP.latency_ms` and `APP.failed` with their roles, and the objective `in_time`: 95% of requests are answered within that time. |
 * | `tune: ["jobs.pool_size": [initial: 2, max: 32]]` | That setting, and the variable `pool_size`, which minimizes the mean latency. `min` is 1, or a tenth of a float's `initial`. `title` and `choices` are as in `settings`, and `adds_capacity: :higher` or `:lower` as in `variables`. A name that the platform or another setting has becomes `jobs_pool_size`. |
 *
 * A long option wins: an entry of `settings`, `metrics`, `objectives` or `requests` replaces the derived one of that name, and a variable replaces
 * the one of its setting. Beside `interests` or your own agents, a variable of `tune` has no objective of its own.
 *
 * @format Elixir simulation module #5
 */

import type { Fields } from "./feature-options.ts";

export const SHORT_OPTIONS = ["per_second", "span", "within_ms", "tune"];
const PER_SECOND_MAX = 2_000;
const TARGET = 0.95;
const OBJECTIVE = "in_time";
const TUNE_EXAMPLE = '["jobs.pool_size": [initial: 2, max: 32]]';
const TUNE_OPTIONS = ["initial", "max", "min", "title", "choices", "addsCapacity", "isWhole"];

const snakeCase = (name: string): string => name.replace(/[A-Z]/g, (letter) => `_${letter.toLowerCase()}`);

/** A mistake in an option. `word` is how the source spells it, by which its line is found. */
export class OptionError extends Error {
  readonly word: string;

  constructor(word: string, message: string) {
    super(message);
    this.word = word;
  }
}

/** The short options as plain data. `tune` has the options of each setting. */
export interface ShortOptions {
  readonly perSecond?: unknown;
  readonly span?: unknown;
  readonly withinMs?: unknown;
  readonly tune: Fields;
}

/** What the program has besides its options. */
export interface ProgramFacts {
  /** The application's name, if no option gives one. */
  readonly app: string;
  readonly hasRequest: boolean;
  readonly hasWorkload: boolean;
  readonly hasTeam: boolean;
  readonly namesTraffic: boolean;
  readonly takenVariables: readonly string[];
}

/** What a run needs to know of the short options, beyond the long ones that they stand for. */
export interface Derived {
  readonly perSecond: number | undefined;
  /** Joined by dots. */
  readonly span: string | undefined;
  readonly tuned: readonly string[];
  /** The objective that the requests' outcomes feed, unless a long option has replaced it. */
  readonly objective: string | undefined;
}

interface Expanded {
  readonly options: Fields;
  readonly derived: Derived;
}

const fieldsOf = (option: unknown): Fields =>
  (Array.isArray(option) && option.length === 0 ? {} : (option as Fields)) ?? {};

/** Throws an `OptionError`. */
export function expandShortOptions(short: ShortOptions, long: Fields, facts: ProgramFacts): Expanded {
  const given = fieldsOf(long["requests"]);
  checkShortOptions(short, given, facts);
  const span = (short.span as readonly string[] | undefined)?.join(".");
  const perSecond = short.perSecond as number | undefined;
  const tuned = Object.keys(short.tune);
  const app = (tuned[0] ?? span)?.split(".")[0]?.toLowerCase() ?? facts.app;
  const isCounted = perSecond !== undefined || span !== undefined;
  const hasTraffic = perSecond !== undefined || (span !== undefined && facts.namesTraffic);
  const roles = { sent: `${app}.sent`, latency: `${app}.latency_ms`, failed: `${app}.failed` };
  const traffic = hasTraffic && given["traffic"] === undefined ? `${app}.traffic` : undefined;
  const requests: Fields | undefined =
    isCounted || short.withinMs !== undefined
      ? { ...(isCounted && roles), withinMs: short.withinMs, ...(traffic && { traffic }), ...given }
      : (long["requests"] as Fields | undefined);
  const fromSpan = (event: string): Fields => (span === undefined ? {} : { event: `${span}.${event}` });
  const metrics = Object.entries({
    sent: { kind: "counter", title: "Requests sent", ...(perSecond === undefined && fromSpan("start")) },
    latency: {
      ...{ kind: "histogram", title: "Response time", unit: "ms", ...fromSpan("stop") },
      ...{ measurement: "duration", divideBy: 1e6 },
    },
    failed: { kind: "counter", title: "Failures", ...fromSpan("exception") },
  }).flatMap(([role, metric]) => (isCounted && !(role in given) ? [[requests?.[role], metric]] : []));
  const hasObjective = short.withinMs !== undefined && !(OBJECTIVE in fieldsOf(long["objectives"]));
  const objective = { title: `Answers within ${requests?.["withinMs"]} ms`, target: TARGET };
  const settings = {
    ...Object.fromEntries(tuned.map((path) => [path, completeSetting(path, short.tune[path])])),
    ...(traffic && { [traffic]: { title: "Traffic factor", initial: 1, min: 0.1, max: 5 } }),
    ...fieldsOf(long["settings"]),
  };
  const options = {
    ...long,
    ...(requests && { requests }),
    settings,
    metrics: { ...Object.fromEntries(metrics), ...fieldsOf(long["metrics"]) },
    objectives: { ...(hasObjective && { [OBJECTIVE]: objective }), ...fieldsOf(long["objectives"]) },
  };
  const derived = { perSecond, span, tuned, objective: hasObjective ? OBJECTIVE : undefined };
  if (tuned.length === 0) return { options, derived };
  return { options: { ...options, variables: listVariables(short.tune, options, facts) }, derived };
}

function checkShortOptions(
  { perSecond, span, withinMs }: ShortOptions,
  roles: Fields,
  facts: ProgramFacts,
): void {
  const refuse = (word: string, problem: string): never => {
    throw new OptionError(word, `${word} ${problem}`);
  };
  const isPositive = (value: unknown): value is number => typeof value === "number" && value > 0;
  if (perSecond !== undefined && !(isPositive(perSecond) && perSecond <= PER_SECOND_MAX))
    refuse("per_second", `must be a number above 0, and at most ${PER_SECOND_MAX}`);
  if (perSecond !== undefined && !facts.hasRequest)
    refuse("per_second", "needs a public function request/0 in this module, which makes one request");
  const isName = Array.isArray(span) && span.length > 0 && span.every((one) => typeof one === "string");
  if (span !== undefined && !isName) refuse("span", "must be a list of atoms, such as [:jobs, :job]");
  if (isName && ["start", "stop", "exception"].includes(span.at(-1) as string))
    refuse("span", `is the prefix of its events, so leave out :${span.at(-1)}`);
  if (withinMs !== undefined && !isPositive(withinMs))
    refuse("within_ms", "must be a number above 0: the time after which an answer is late");
  const counter = perSecond === undefined ? span !== undefined && "span" : "per_second";
  if (counter && withinMs === undefined && roles["withinMs"] === undefined)
    refuse(counter, "needs within_ms, the time after which an answer is late");
  if (!counter && withinMs !== undefined && roles["latency"] === undefined)
    refuse("within_ms", "needs requests to judge: add per_second and request/0, or a span");
  if (counter === "span" && facts.hasRequest && !facts.hasWorkload)
    refuse("span", "has no requests to measure: add per_second, so that clients call request/0");
  const overlaps = roles["failedIncludesLate"] || roles["latencyIncludesFailed"];
  if (overlaps && (withinMs ?? perSecond) !== undefined)
    refuse(withinMs === undefined ? "per_second" : "within_ms", "needs metrics that count each request once");
}

function completeSetting(path: string, option: unknown): Fields {
  const refuse = (problem: string): never => {
    throw new OptionError(path, `tune: ${path} ${problem}`);
  };
  const [, key] = /^[a-z][a-z0-9_]*\.([a-z][a-z0-9_]*)$/.exec(path) ?? [];
  if (key === undefined) return refuse(`must be an application and a key, as in ${TUNE_EXAMPLE}`);
  const { addsCapacity: _ofVariable, ...given } =
    typeof option === "object" && !Array.isArray(option) ? (option as Fields) : {};
  const unknown = Object.keys(given).find((name) => !TUNE_OPTIONS.includes(name));
  if (unknown !== undefined)
    refuse(
      `has no option ${snakeCase(unknown)}; there are: ${snakeCase(TUNE_OPTIONS.slice(0, -1).join(", "))}`,
    );
  const { initial, max, isWhole } = given;
  if (initial === undefined) refuse(`needs its initial value, as in ${TUNE_EXAMPLE}`);
  const words = key.replace(/_(ms|us|s)$/, " ($1)").replaceAll("_", " ");
  const title = words.charAt(0).toUpperCase() + words.slice(1);
  if (typeof initial !== "number") return { title, ...given };
  if (max === undefined) refuse("needs max, the highest value that the agents may try");
  return { title, min: Math.min(initial, isWhole ? 1 : initial / 10), ...given };
}

function listVariables(tune: Fields, options: Fields, facts: ProgramFacts): unknown {
  const { variables: written = [], requests, interests, settings } = options;
  if (!Array.isArray(written)) return written;
  const { sent, latency } = fieldsOf(requests);
  const paths = Object.keys(tune).filter((path) => written.every((one) => one?.setting !== path));
  const hasObjective = !facts.hasTeam && interests === undefined;
  if (hasObjective && latency === undefined && paths.length > 0)
    throw new OptionError(
      "tune",
      "tune needs requests to judge its values by: add per_second or span, and within_ms",
    );
  const keyOf = (path: string): string => path.slice(path.indexOf(".") + 1);
  const derived = paths.map((setting) => {
    const others = paths.filter((path) => path !== setting).map(keyOf);
    const taken = [...facts.takenVariables, ...others, ...written.map((one) => one?.name)];
    const { min = 0 } = fieldsOf(fieldsOf(settings)[setting]) as { readonly min?: number };
    const { addsCapacity } = fieldsOf(tune[setting]);
    return {
      name: taken.includes(keyOf(setting)) ? setting.replace(".", "_") : keyOf(setting),
      setting,
      ...(min > 0 && { scale: "log" }),
      ...(addsCapacity !== undefined && { addsCapacity, load: sent }),
      ...(hasObjective && { load: sent, metric: "mean response time (ms)", objective: { metric: latency } }),
    };
  });
  return [...derived, ...written];
}
