/** `alerts SCENARIO --rules FILE`: when Prometheus rules would fire in a run. */

import { inBaseUnit } from "#analysis/exports/prometheus-names.ts";
import { scrape } from "#analysis/exports/scrape.ts";
import type { FiredAlert, PendingAlert, RuleEvaluator } from "#analysis/promql/evaluator.ts";
import { formatLabels } from "#analysis/promql/labels.ts";
import type { RefusedRule, RulesFile } from "#analysis/promql/rules-file.ts";
import { DEFAULT_VERSION, PROMETHEUS_VERSIONS, type PrometheusVersion } from "#analysis/promql/version.ts";
import { outcomesOf } from "#analysis/run/input-outcomes.ts";
import type { Run } from "#analysis/run/run.ts";
import { readBytes } from "#api/node/files.ts";
import { startProgress } from "#api/node/progress.ts";
import { PLAN_USAGE, type RunPlan } from "#api/node/run-options.ts";
import { type CommandBody, fail, note, parseOptions } from "#api/node/subcommand.ts";
import { tableNotesField } from "#api/node/table-text.ts";
import { decodeText, err, pluralize, type Result, SECOND_US } from "#beam/base/index.ts";
import { PROMETHEUS_RULES } from "#mabeam/platform/index.ts";
import { notesOf, openPlan, planOf, planOptions } from "./run-plan.ts";
import { reportFailure } from "./run-verdict.ts";

const USAGE = `usage: mabeam alerts [SCENARIO] [options]

  --rules FILE      a Prometheus rules file (default: the platform's rules); docs/reference/formats.md has the supported subset
  --prometheus 2|3  the version of Prometheus to follow (default ${DEFAULT_VERSION}); 3 leaves out the sample at the start of a range
  --skip-refused    evaluate the other rules when some are outside that subset
  --export          print the platform's rules, and run nothing
  --json            { alerts: [{ alert, labels, annotations, value, pendingAtS, firedAtS, resolvedAtS }], refused, failed,
                    pending: [{ alert, labels, annotations, value, pendingAtS, firesAtS }], prometheus }
${PLAN_USAGE}

SCENARIO is platform by default. Metrics are scraped at every virtual second, with the names of export --format prometheus-base-units.
Exit code 0, whether or not alerts fired; 1 when a rule failed to evaluate or the run violated an invariant;
2 for a usage error or a refused rule.`;

const OPTIONS = planOptions({ values: ["rules", "prometheus"], flags: ["skip-refused", "export", "json"] });

export const alertsCommand: CommandBody = {
  usage: USAGE,
  async run(args) {
    const parsed = parseOptions(args, OPTIONS);
    if (!parsed.ok) return fail(parsed.error);
    const { positional, values, flags } = parsed.value;
    if (flags.has("export")) {
      if (args.length > 1) return fail("--export takes no other option");
      process.stdout.write(PROMETHEUS_RULES);
      return 0;
    }
    const wanted = values.get("prometheus") ?? String(DEFAULT_VERSION);
    const version = PROMETHEUS_VERSIONS.find((one) => String(one) === wanted);
    if (version === undefined)
      return fail(`--prometheus must be ${PROMETHEUS_VERSIONS.join(" or ")}; got "${wanted}"`);
    const file = await rulesOf(values.get("rules"), version);
    if (!file.ok) return fail(file.error);
    const { rules, refused } = file.value;
    if (refused.length > 0 && !flags.has("skip-refused"))
      return fail([...refused.map(refusalOf), "Add --skip-refused to evaluate the other rules."].join("\n"));
    for (const rule of refused) note(refusalOf(rule));
    const isNamed = positional.length > 0 || values.has("input") || values.has("tree");
    const plan = await planOf({ ...parsed.value, positional: isNamed ? positional : ["platform"] });
    if (!plan.ok) return fail(plan.error);
    const { RuleEvaluator } = await import("#analysis/promql/evaluator.ts");
    const evaluator = new RuleEvaluator(file.value);
    const run = evaluateOn(plan.value, evaluator);
    const statuses = evaluator.statuses();
    const failed = statuses.flatMap(({ rule, error }) =>
      error === null ? [] : [{ name: rule.name, reason: error }],
    );
    for (const { name, reason } of failed) note(`rule ${name} failed ${reason}`);
    for (const name of new Set(statuses.flatMap(({ missingMetrics }) => missingMetrics)))
      note(`this run had no series of ${name}`);
    for (const warning of new Set(statuses.flatMap(({ warnings }) => warnings))) note(warning);
    const [alerts, pending] = [evaluator.history, evaluator.pending()];
    const waiting = pending.length === 0 ? "" : ` and ${pending.length} pending`;
    const lines = [
      ...alerts.map(lineOf),
      ...pending.map(pendingLineOf),
      `${pluralize(alerts.length, "alert")}${waiting} from ${pluralize(rules.length, "rule")} in ${plan.value.untilUs / 1e6} s, following Prometheus ${version}`,
    ];
    const report = {
      alerts,
      refused,
      failed,
      pending,
      prometheus: version,
      ...tableNotesField(plan.value.parameters),
    };
    process.stdout.write(`${flags.has("json") ? JSON.stringify(report) : lines.join("\n")}\n`);
    // A journal's hash may be that of the middle of an instant, and this run handles all of it.
    return reportFailure(run, { ...plan.value, expectedHash: undefined }) || failed.length > 0 ? 1 : 0;
  },
};

async function rulesOf(path: string | undefined, version: PrometheusVersion): Promise<Result<RulesFile>> {
  const { RULES_BYTES_MAX, readRules } = await import("#analysis/promql/rules-file.ts");
  if (path === undefined) return readRules(PROMETHEUS_RULES, version);
  const bytes = readBytes(path, RULES_BYTES_MAX);
  if (!bytes.ok)
    return err(
      `${path}: ${bytes.error.startsWith("cannot") ? bytes.error : "a rules file may have at most 200 kB"}`,
    );
  const text = decodeText(bytes.value);
  const file = text.ok ? readRules(text.value, version) : text;
  return file.ok ? file : err(`${path}: ${file.error}`);
}

function evaluateOn(plan: RunPlan, evaluator: RuleEvaluator): Run {
  const run = openPlan(plan, { checks: true, isLean: true });
  // Which alerts fire after a violation is worth knowing too.
  run.goOn();
  const progress = startProgress(plan.untilUs / 1e6, "virtual s");
  for (let atUs = 0; atUs <= plan.untilUs; atUs += SECOND_US) {
    run.advance(atUs, Number.POSITIVE_INFINITY);
    evaluator.step(atUs / 1_000, scrape(run.world, inBaseUnit));
    progress.update(atUs / 1e6);
  }
  run.advance(plan.untilUs, Number.POSITIVE_INFINITY);
  progress.clear();
  for (const text of notesOf(plan, outcomesOf(run), run)) note(text);
  return run;
}

function refusalOf({ group, name, reason }: RefusedRule): string {
  return `rule ${name} of group ${group} is refused: ${reason}`;
}

function pendingLineOf({ alert, labels, pendingAtS, firesAtS }: PendingAlert): string {
  return `${"pending".padEnd(18)}${alert}${formatLabels(labels)} since ${pendingAtS} s; would fire at ${firesAtS} s`;
}

function lineOf({ alert, labels, firedAtS, resolvedAtS }: FiredAlert): string {
  const span = resolvedAtS === null ? `from ${firedAtS} s` : `${firedAtS} s to ${resolvedAtS} s`;
  return `${span.padEnd(18)}${alert}${formatLabels(labels)}`;
}
