/** Type-checks a function call and compiles it. */

import { pluralize } from "../../engine/base/index.ts";
import { type Compiled, scalar, spend, typed, vector } from "./compiled.ts";
import { ELEMENT_FUNCTIONS, RANGE_FUNCTIONS } from "./functions.ts";
import { histogramQuantile } from "./histogram-quantile.ts";
import { distinct, LimitError, labelOf, RuleError, withLabels, withoutNames } from "./labels.ts";
import { regexOf, replaceMatch } from "./regex.ts";
import type { PrometheusVersion } from "./version.ts";

const OTHER_FUNCTIONS = ["absent", "histogram_quantile", "label_replace", "scalar", "vector", "time"];

export const FUNCTION_NAMES: readonly string[] = [
  ...RANGE_FUNCTIONS.keys(),
  ...ELEMENT_FUNCTIONS.keys(),
  ...OTHER_FUNCTIONS,
];

/** The others take one. */
const ARGUMENT_COUNTS: Readonly<Record<string, number>> = {
  time: 0,
  clamp_min: 2,
  clamp_max: 2,
  histogram_quantile: 2,
  predict_linear: 2,
  label_replace: 5,
};

/**
 * Characters in a value that `label_replace` makes. Nested or recorded replacements could otherwise double it without end.
 *
 * @limit Alert rules
 */
const LABEL_LENGTH_MAX = 4_000;
const REPLACEMENTS_KEPT = 10_000;

export function call(
  name: string,
  compileArguments: () => readonly Compiled[],
  version: PrometheusVersion,
): Compiled {
  if (!FUNCTION_NAMES.includes(name)) throw new RuleError(`the function ${name} is not supported`);
  const given = compileArguments();
  const count = ARGUMENT_COUNTS[name] ?? 1;
  if (given.length !== count)
    throw new RuleError(`${name} takes ${pluralize(count, "argument")}; got ${given.length}`);
  const [first, second] = given;
  if (name === "time") return scalar((_evaluation, atMs) => atMs / 1_000);
  if (name === "label_replace") return labelReplace(given, version);
  if (RANGE_FUNCTIONS.has(name)) return overRange(name, given, version);
  if (name === "vector") {
    const { at } = typed(first, "scalar", name);
    return vector((evaluation, atMs) => [{ labels: {}, value: at(evaluation, atMs) }]);
  }
  if (name === "histogram_quantile") {
    const [share, buckets] = [typed(first, "scalar", name), typed(second, "instant vector", name)];
    return vector((evaluation, atMs) =>
      histogramQuantile(share.at(evaluation, atMs), buckets.at(evaluation, atMs), version),
    );
  }
  const { at, fixedLabels = {} } = typed(first, "instant vector", name);
  if (name === "absent")
    return vector((evaluation, atMs) =>
      at(evaluation, atMs).length > 0 ? [] : [{ labels: fixedLabels, value: 1 }],
    );
  if (name === "scalar")
    return scalar((evaluation, atMs) => {
      const [one, another] = at(evaluation, atMs);
      return one === undefined || another !== undefined ? Number.NaN : one.value;
    });
  const apply = ELEMENT_FUNCTIONS.get(name) as (value: number, limit: number) => number;
  const limit = second && typed(second, "scalar", name).at;
  return vector((evaluation, atMs) => {
    const bound = limit?.(evaluation, atMs) ?? 0;
    return withoutNames(
      at(evaluation, atMs).map(({ labels, value }) => ({ labels, value: apply(value, bound) })),
    );
  });
}

function overRange(name: string, [first, second]: readonly Compiled[], version: PrometheusVersion): Compiled {
  const { at } = typed(first, "range vector", name);
  const ahead = second && typed(second, "scalar", name).at;
  return vector((evaluation, atMs) => {
    const { series, startMs, endMs } = at(evaluation, atMs);
    const aheadS = ahead?.(evaluation, atMs) ?? 0;
    const result = series.flatMap(({ labels, points }) => {
      spend(evaluation, points.length);
      const value = RANGE_FUNCTIONS.get(name)?.({ points, startMs, endMs, atMs, version }, aheadS);
      return value === undefined ? [] : [{ labels, value }];
    });
    return name === "last_over_time" ? result : withoutNames(result);
  });
}

function labelReplace([first, ...strings]: readonly Compiled[], version: PrometheusVersion): Compiled {
  const { at } = typed(first, "instant vector", "label_replace");
  const [target = "", template = "", source = "", pattern = ""] = strings.map(
    (one) => typed(one, "string", "label_replace").text,
  );
  const regex = regexOf(pattern, version);
  if (version === 2 ? !/^[a-zA-Z_]\w*$/.test(target) : target === "")
    throw new RuleError(`${JSON.stringify(target)} is not a label name in Prometheus ${version}`);
  // The same values come back at every evaluation.
  const known = new Map<string, string | undefined>();
  const replace = (value: string): string | undefined => {
    if (known.size > REPLACEMENTS_KEPT) known.clear();
    if (!known.has(value)) known.set(value, replaceMatch(regex, value, template));
    return known.get(value);
  };
  return vector((evaluation, atMs) =>
    distinct(
      at(evaluation, atMs).map(({ labels, value }) => {
        const text = replace(labelOf(labels, source));
        if (text === undefined) return { labels, value };
        if (text.length > LABEL_LENGTH_MAX)
          throw new LimitError(`label_replace made a value of more than ${LABEL_LENGTH_MAX} characters`);
        return { labels: withLabels(labels, { [target]: text }), value };
      }),
    ),
  );
}
