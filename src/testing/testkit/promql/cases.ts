/** Series and expressions on which our PromQL and Prometheus's are compared. */

import * as fc from "fast-check";

/** One value a second, in promtool's notation: `_` is no sample, and `stale` ends a series. */
export const SERIES: readonly (readonly [labels: Readonly<Record<string, string>>, values: string])[] = [
  [{ __name__: "jobs", node: "n1", kind: "a" }, "0 3 7 8 12 2 5 9 9 14 20 21 25"],
  [{ __name__: "jobs", node: "n1", kind: "b" }, "_ _ _ 1 2 4 8 stale _ 1 3 3 6"],
  [{ __name__: "jobs", node: "n2", kind: "a" }, "_ _ _ _ _ 2 5 7 _ _ 13 17 18"],
  [{ __name__: "up", node: "n1" }, "1 1 1 1 1 1 1 1 1 1 1 1 1"],
  [{ __name__: "up", node: "n2" }, "1 1 0 0 0 1 1 1 1 0 stale _ _"],
  [{ __name__: "info", node: "n1", zone: "eu-west" }, "1 1 1 1 1 1 1 1 1 1 1 1 1"],
  [{ __name__: "info", node: "n2", zone: "us\neast" }, "_ _ 2 2 2 2 2 2 2 2 2 2 2"],
  [{ __name__: "free", node: "n1" }, "90 85.5 83 70.25 71 64 50 48.75 40 -3 22 17.5 9"],
  [{ __name__: "free", node: "n3" }, "4 4 4 4 4 4 4 4 NaN 4 Inf 4 4"],
  [{ __name__: "share", node: "n1" }, "0.1 0.1 0.1 0.1 0.1 0.1 0.1 0.1 0.1 0.1 0.1 0.1 0.1"],
  [{ __name__: "share", node: "n2" }, "0.2 0.7 0.3 0.9 0.35 0.6 0.15 0.1 0.45 0.8 0.3 0.55 0.7"],
  [{ __name__: "share", node: "n3" }, "0.3 0.4 0.95 0.2 0.45 0.3 0.85 0.1 0.6 0.7 0.05 0.9 0.35"],
  [{ __name__: "wait_bucket", le: "0.5" }, "0 1 1 2 4 4 5 8 8 9 9 9 12"],
  [{ __name__: "wait_bucket", le: "2" }, "0 1 3 5 7 9 10 14 15 17 19 20 24"],
  [{ __name__: "wait_bucket", le: "+Inf" }, "0 2 4 6 9 11 13 17 18 21 23 26 30"],
];

/** The last is exactly one lookback after the last samples. */
export const TIMES_S: readonly number[] = [0, 4, 7, 12, 312];

/** Error cases, and corners that the generator is unlikely to reach. */
export const CHOSEN: readonly string[] = String.raw`
count_over_time(up[5s])
delta(free[1s])
sum(share)
avg(share)
sum_over_time(share[10s])
avg_over_time(share[10s])
avg_over_time(share[3s])
avg_over_time(share[7s])
deriv(share[10s])
predict_linear(share[10s], 60)
increase(jobs[10s])
increase(jobs{node="n2"}[9s])
info{zone=~"us.east"}
info{zone!~".*"}
info{zone=~"(?i)EU-\\pL+|[[:alpha:]]+\\s\\w+"}
info{zone=~"(e+)+u-(?P<rest>.*)"}
info{zone=~"(?=e).*"}
info{zone=~"(e)\\1"}
absent(none{node="n9",node="n8"})
absent(none{node="n9",node=~"n.",kind="a"})
absent(none{node!="n9",node="n8"})
absent(none{node="n8",node!="n9"})
absent(none{node="n8",node="n8"})
absent(none{node=~"n.",node="n8"})
absent(none{node="",node="n8"})
absent((none{node="n9"} offset 2s))
absent(+none{node="n9"})
+up
up{__name__="up"}
{"up", "node"="n1"}
sum by ("node") (jobs)
jobs * on (node) up
up * on (node) jobs
free{node="n3"} * on (node) jobs
jobs > on (node) group_left (zone) info
info < on (node) group_right (zone) jobs
info < bool on (node) group_right (zone, __name__) jobs
jobs * on (node) group_left (kind) up
jobs * on (node) group_left (__name__) up
jobs * on (node) group_left (node) up
jobs * ignoring (kind) group_left (kind) up
jobs * on (node) group_right up
jobs and on (node) group_left up
jobs * on (node) group_left 2
jobs * on () group_left 2
jobs * group_left up
label_replace(info, "region", "$1/$2/$3/$0/$$/$", "zone", "(.*)-(.*)")
label_replace(info, "region", "$1x $01 ${"$"}{1}x ${"$"}{end} $end ${"$"}{1", "zone", "(.*)-(?P<end>.*)")
label_replace(info, "region", "$1", "zone", "(.*)")
label_replace(info, "region", "$1", "zone", "eu|(eu-)west")
label_replace(info, "zone", "", "zone", "eu.*")
label_replace(info, "zone", "none", "missing", "")
label_replace(info, "__name__", "other", "", "")
label_replace(info, ("a"), ("b"), ("zone"), (".*"))
label_replace(jobs, "kind", "all", "kind", ".*")
label_replace(info, "a-b", "x", "zone", ".*")
label_replace(info, "", "x", "zone", ".*")
label_replace(info, "a", "x", "zone", "(")
label_replace(info, "a", 1, "zone", ".*")
label_replace(info[5s], "a", "x", "zone", ".*")
abs(up or on (__name__) free)
rate((up or on (__name__) free)[5s:])
histogram_quantile(0.9, label_replace(wait_bucket, "le", "0.50", "le", "2"))
histogram_quantile(0.9, label_replace(wait_bucket, "le", "2x", "le", "2"))
predict_linear(free[5s] offset 3s, 60)
predict_linear(free[5s], up)
predict_linear(free[5s])
deriv(free[2s])
deriv(free)
count_over_time(vector(1)[1h:7s])
count_over_time(absent(up)[1m:] offset 5s)
sum_over_time(vector(time())[20s:3s])
sum_over_time(count_over_time(vector(1)[10s:3s])[20s:2s])
max_over_time(rate(jobs[3s])[30d:2s])
count_over_time(up[3s:250ms])
count_over_time(up[2s:5s])
last_over_time(up offset 2s[4s:] offset 1s)
max_over_time((jobs * on (node) up)[3s:])
max_over_time(up + up[5s:])
max_over_time(-up[5s:])
max_over_time(time()[5s:])
max_over_time(up[5s][5s:])
max_over_time(up[5s:0s])
max_over_time(up[300y:1y])
"text" + 1
`
  .trim()
  .split("\n");

/** Joins literal text and generated parts. */
function text(literals: TemplateStringsArray, ...parts: fc.Arbitrary<string>[]): fc.Arbitrary<string> {
  return fc.tuple(...parts).map((values) => String.raw({ raw: literals }, ...values));
}

const oneOf = (...choices: string[]): fc.Arbitrary<string> => fc.constantFrom(...choices);
const word = (words: string): fc.Arbitrary<string> => oneOf(...words.split(" "));

const SELECTOR = oneOf(
  ...["jobs", "jobs", "up", "up", "info", "free", 'free{node="n1"}', 'jobs{kind="a"}'],
  ...['jobs{node=~"n[12]",kind!="a"}', 'info{zone=~".+t"}', 'up{node!~"n1|n3"}', 'none{node="n1"}'],
);
const OFFSET = oneOf("", "", "", " offset 2s", " offset 1500ms");
const RANGE = word("1s 2s 3s 5s 4500ms 10s 5m");
const LABELS = oneOf("node", "node", "node", "kind", "node, kind", "zone", "");
const OPERATOR = oneOf("+", "-", "*", "/", "%", ">", "<=", "==", "!=", "> bool", "== bool");
const GROUP = oneOf("", "group_left ()", "group_right ()", "group_left (zone)", "group_right (kind)");
const MATCHING = fc.oneof(oneOf(""), text`on (${LABELS}) ${GROUP}`, text`ignoring (kind, zone) ${GROUP}`);
const OVER_RANGE = word(
  "rate irate increase delta deriv deriv changes resets sum_over_time avg_over_time min_over_time max_over_time count_over_time last_over_time",
);

function scalars(depth: number): fc.Arbitrary<string> {
  const simple = word("0 1 2 2.5 10 -3 time()");
  return depth === 0 ? simple : fc.oneof(simple, simple, simple, text`scalar(${vectors(depth - 1)})`);
}

function vectors(depth: number): fc.Arbitrary<string> {
  if (depth === 0) return text`${SELECTOR}${OFFSET}`;
  const [inner, number] = [fc.oneof(vectors(0), vectors(depth - 1)), scalars(depth - 1)];
  const range = fc.oneof(
    text`${SELECTOR}[${RANGE}]${OFFSET}`,
    text`(${inner})[${RANGE}:${oneOf("", "2s", "3s", "700ms")}]${OFFSET}`,
  );
  const join = text`(${inner} ${OPERATOR} ${MATCHING} ${inner})`;
  const overRange = text`${OVER_RANGE}(${range})`;
  return fc.oneof(
    ...[join, join, join, overRange, overRange, overRange],
    text`predict_linear(${range}, ${number})`,
    text`(${inner} ${word("and or unless")} ${oneOf("", "on (node)", "ignoring (kind)")} ${inner})`,
    fc.oneof(text`${inner} ${OPERATOR} ${number}`, text`(${number} ${OPERATOR} ${inner})`, text`-${inner}`),
    text`${word("sum avg min max count")} ${word("by without")} (${LABELS}) (${inner})`,
    text`label_replace(${inner}, "${word("zone node kind")}", "${oneOf("$1", "x$2", "")}", "${word("node zone")}", "${word("(.)(.*) n(1) (.*)t")}")`,
    fc.oneof(
      text`${word("abs ceil floor absent")}(${inner})`,
      text`${word("clamp_min clamp_max")}(${inner}, ${number})`,
      text`vector(${number})`,
      text`histogram_quantile(${word("0 0.3 0.9 1")}, ${word("rate increase last_over_time")}(wait_bucket[${RANGE}]))`,
    ),
  );
}

export async function generated(seed: number, count: number): Promise<readonly string[]> {
  return [...new Set(await fc.sample(fc.noBias(vectors(3)), { seed, numRuns: count }))];
}
