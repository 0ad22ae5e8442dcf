/** What may differ from a release's parameters and reports. Reports are compared by their fields, since the values belong to an engine version. */

/** Stored runs may name these, and today's runs do not have them. */
export const RETIRED_PARAMETERS: readonly string[] = [
  ...["edition", "resilience", "configPush", "thoroughTests", "validateAveraged"],
  ...["preprocessing", "boostingFamily"],
];

/** A link leaves defaults out, so a stored link gets today's value of these. No other default may change unnoticed. */
export const CHANGED_DEFAULTS: readonly string[] = [
  "protocolSafeguards",
  "canaryTest",
  "batchWaitMs",
  "incentives",
];

/** A link's inputs as they are read today. A pid of a scenario that has become a preset is replaced by its process's name. */
export function withProcessNames(scenario: string, inputs: unknown): unknown {
  if (scenario !== "partition-3-2") return inputs;
  return JSON.parse(JSON.stringify(inputs).replaceAll("<n1.12>", "n1:variables"));
}

/** 0.6.0 kept the quotes of an Elixir string in a result's id and in the keys of a team's summary. */
export function withoutQuotes(name: string): string {
  return name.replace(/^(agents\/\w+\/)?"(\w+)"$/, "$1$2");
}

/**
 * The paths of the released report that today's lacks or has with another type, such as `.report.classes.*.name`.
 * A null or an empty list says nothing about its fields, and a list has a field if any of its items does.
 */
export function listLostFields(released: unknown, today: unknown): string[] {
  return [...new Set(compare(followUpgradeSteps(released), [today], ""))];
}

/** From 0.8.0: a listed scenario's `topic` is read from `chapter`, and a regression's R² from `r2` and `baselineR2`. */
function followUpgradeSteps(report) {
  if (Array.isArray(report) && report[0]?.topic !== undefined)
    return report.map(({ topic, ...others }) => ({ ...others, chapter: topic }));
  if (report?.summary?.data?.metric !== "r2") return report;
  const { accuracy: r2, baselineAccuracy: baselineR2, ...others } = report.summary;
  return { ...report, summary: { ...others, r2, baselineR2 } };
}

function compare(released: unknown, candidates: readonly unknown[], path: string): string[] {
  const present = candidates.filter((value) => value !== undefined);
  if (present.length === 0) return [path];
  const values = present.filter((value) => value !== null);
  if (released === null || values.length === 0) return [];
  const alike = values.filter((value) => typeOf(value) === typeOf(released));
  if (alike.length === 0) return [`${path}: ${typeOf(released)}`];
  if (Array.isArray(released)) {
    const items = alike.flat();
    return items.length === 0 ? [] : released.flatMap((item) => compare(item, items, `${path}.*`));
  }
  if (typeof released !== "object") return [];
  // A trial has an effect only on those interests that it has happened to measure.
  if (path.endsWith(".effects")) return compare(Object.values(released), alike.map(Object.values), path);
  return Object.entries(released)
    .filter(([key]) => !(path.endsWith(".parameters") && RETIRED_PARAMETERS.includes(key)))
    .flatMap(([key, value]) =>
      compare(
        value,
        alike.map((one) => one[withoutQuotes(key)]),
        `${path}.${key}`,
      ),
    );
}

function typeOf(value: unknown): string {
  return Array.isArray(value) ? "array" : typeof value;
}
