/** Reads a Prometheus rules file, or a Kubernetes `PrometheusRule` that holds one. */

import { isScalar, parseAllDocuments, visit } from "yaml";
import { err, ok, type Result } from "#beam/base/index.ts";
import { compileQuery, type Query } from "./compile.ts";
import { type Labels, RuleError } from "./labels.ts";
import { durationMs } from "./literals.ts";
import { EVALUATION_MS, SCRAPE_MS } from "./series-store.ts";
import type { PrometheusVersion } from "./version.ts";

/**
 * The size of a rules file.
 *
 * @limit Alert rules
 */
export const RULES_BYTES_MAX = 200_000;
/**
 * Rules in one file.
 *
 * @limit Alert rules
 */
const RULES_MAX = 500;

interface Heading {
  readonly group: string;
  /** Of the alert, or of the recorded metric. */
  readonly name: string;
  readonly expr: string;
}

export interface Rule extends Heading {
  readonly kind: "alert" | "record";
  readonly query: Query;
  readonly intervalMs: number;
  readonly forMs: number;
  readonly keepFiringForMs: number;
  readonly labels: Labels;
  readonly annotations: Labels;
  /** What is accepted here, although the chosen version of Prometheus would refuse it. */
  readonly warnings: readonly string[];
}

export interface RefusedRule extends Heading {
  readonly reason: string;
}

export interface RulesFile {
  readonly version: PrometheusVersion;
  readonly rules: readonly Rule[];
  readonly refused: readonly RefusedRule[];
}

/** A space other than U+0020 where YAML needs a plain one: in the indentation, or after a dash or a key. */
const ODD_SPACE = /^[ -]*(?:\w+: *)?(?! )[\p{Zs}\u200b]/u;

type Fields = Readonly<Record<string, unknown>>;

function fieldsOf(value: unknown): Fields | undefined {
  return typeof value === "object" && value !== null && !Array.isArray(value) ? (value as Fields) : undefined;
}

export function readRules(text: string, version: PrometheusVersion): Result<RulesFile> {
  if (text.length > RULES_BYTES_MAX)
    return err(`a rules file may have at most ${RULES_BYTES_MAX / 1_000} kB`);
  const groups = groupsOf(text);
  if (!groups.ok) return err(findPastingMistake(text) ?? groups.error);
  const listed = groups.value.flatMap((group) =>
    (group["rules"] as readonly unknown[]).map((rule) => ({ group, rule: fieldsOf(rule) ?? {} })),
  );
  if (listed.length === 0) return err("the file has no rules");
  if (listed.length > RULES_MAX) return err(`the file has ${listed.length} rules; the limit is ${RULES_MAX}`);
  const [rules, refused]: [Rule[], RefusedRule[]] = [[], []];
  for (const [index, { group, rule }] of listed.entries()) {
    const name = textOf(rule["alert"] ?? rule["record"]) || `rule ${index + 1}`;
    const heading = { group: textOf(group["name"]), name, expr: textOf(rule["expr"]).trim() };
    try {
      rules.push(ruleOf(heading, group, rule, version));
    } catch (error) {
      if (!(error instanceof RuleError)) throw error;
      const hasOddSpace = ["expr", "for"].some((field) => /(?! )\p{Zs}/u.test(textOf(rule[field])));
      const hint = hasOddSpace ? "; the rule has a no-break space, which does not count as a space" : "";
      refused.push({ ...heading, reason: error.message + hint });
    }
  }
  return ok(withoutDependents({ version, rules, refused }));
}

/** A rule that reads what a refused rule records would never fire, and so look healthy. */
function withoutDependents(file: RulesFile): RulesFile {
  const { version, rules, refused } = file;
  const isMissing = (metric: string): boolean => refused.some(({ name }) => name === metric);
  const dependent = rules.find(({ query }) => query.metrics.some(isMissing));
  if (dependent === undefined) return file;
  const { group, name, expr, query } = dependent;
  const reason = `it reads ${query.metrics.find(isMissing)}, whose rule is refused`;
  return withoutDependents({
    version,
    rules: rules.filter((rule) => rule !== dependent),
    refused: [...refused, { group, name, expr, reason }],
  });
}

/** What copying from a web page or a chat brings along. The parser's message for it points elsewhere. */
function findPastingMistake(text: string): string | undefined {
  for (const [index, line] of text.split(/\r\n?|\n/).entries()) {
    if (/^ {0,3}(```|~~~)/.test(line))
      return `line ${index + 1} is a Markdown code fence; remove the fences around the rules`;
    if (ODD_SPACE.test(line))
      return `line ${index + 1} has a no-break space or another special space, which YAML does not take for a space; replace it with a plain one`;
  }
  return undefined;
}

function textOf(value: unknown): string {
  return typeof value === "string" ? value : "";
}

function groupsOf(text: string): Result<readonly Fields[]> {
  const groups: Fields[] = [];
  // Every scalar is read as text, as Prometheus reads `severity: 1` and `expr: 1`.
  const options = { schema: "failsafe", merge: true, logLevel: "silent" } as const;
  for (const document of parseAllDocuments(text.replace(/\r\n?/g, "\n"), options)) {
    const [problem] = document.errors;
    if (problem !== undefined) return err(`not valid YAML: ${problem.message.split(":\n")[0]}`);
    let hasOddKey = false;
    visit(document, {
      Pair(_, { key }) {
        hasOddKey ||= isScalar(key) && ODD_SPACE.test(String(key.value));
      },
    });
    // Such a line is valid YAML, but belongs to another mapping than it seems to, so its rules would be lost.
    if (hasOddKey) return err("a key starts with a no-break space; replace it with a plain one");
    let value: unknown;
    try {
      value = document.toJS();
    } catch (error) {
      return err(`not valid YAML: ${(error as Error).message}`);
    }
    if (value === null || value === "") continue;
    const list = fieldsOf(fieldsOf(value)?.["spec"] ?? value)?.["groups"];
    if (!Array.isArray(list))
      return err('a rules file starts with "groups:", a list of groups with a name and rules');
    for (const group of list.map(fieldsOf)) {
      if (group === undefined || textOf(group["name"]) === "")
        return err(`group ${groups.length + 1} has no name`);
      const rules = group["rules"] || [];
      if (!Array.isArray(rules)) return err(`the rules of group ${textOf(group["name"])} must be a list`);
      groups.push({ ...group, rules });
    }
  }
  return ok(groups);
}

const FIELDS = {
  group: ["name", "interval", "labels", "rules"],
  alert: ["alert", "expr", "for", "keep_firing_for", "labels", "annotations"],
  record: ["record", "expr", "labels"],
};

const METRIC_NAME = { 2: /^[a-zA-Z_:][\w:]*$/, 3: /^[^{}]+$/ };

function ruleOf(heading: Heading, group: Fields, rule: Fields, version: PrometheusVersion): Rule {
  const kind = "record" in rule ? "record" : "alert";
  if (textOf(rule[kind]) === "") throw new RuleError('a rule needs "alert" or "record" with a name');
  if (kind === "record" && !METRIC_NAME[version].test(heading.name))
    throw new RuleError("that is not a metric name");
  for (const [what, fields] of [
    ["group", group],
    [kind, rule],
  ] as const) {
    const unknown = Object.keys(fields).find((field) => !FIELDS[what].includes(field));
    if (unknown !== undefined)
      throw new RuleError(`the ${what} field ${unknown} is not supported; known: ${FIELDS[what].join(", ")}`);
  }
  const intervalMs = durationIn(group, "interval") || EVALUATION_MS;
  if (intervalMs % SCRAPE_MS !== 0)
    throw new RuleError("the group's interval must be a whole number of seconds");
  const labels = { ...labelsIn(group, "labels"), ...labelsIn(rule, "labels") };
  const template = Object.values(labels).find(
    (value) => kind === "alert" && value.replace(TEMPLATE, "").includes("{{"),
  );
  if (template !== undefined) throw new RuleError(`the label template ${template} is not supported`);
  const times = {
    intervalMs,
    forMs: durationIn(rule, "for"),
    keepFiringForMs: durationIn(rule, "keep_firing_for"),
  };
  return {
    ...heading,
    kind,
    query: compileQuery(heading.expr, version),
    ...times,
    labels,
    annotations: labelsIn(rule, "annotations"),
    warnings:
      version === 2 && "labels" in group
        ? [`the labels of group ${heading.group} are applied, but only Prometheus 3 accepts them`]
        : [],
  };
}

/** `{{ $labels.name }}` and `{{ $value }}`. */
export const TEMPLATE = /\{\{\s*(?:\$labels\.(\w+)|\$value)\s*\}\}/g;

function durationIn(fields: Fields, name: string): number {
  const ms = fields[name] === undefined ? 0 : durationMs(textOf(fields[name]));
  if (ms === undefined) throw new RuleError(`${name} must be a duration such as 30s or 5m`);
  return ms;
}

function labelsIn(fields: Fields, name: string): Labels {
  const labels = fieldsOf(fields[name] || {});
  if (labels === undefined || Object.values(labels).some((value) => typeof value !== "string"))
    throw new RuleError(`${name} must map names to text`);
  return labels as Labels;
}
