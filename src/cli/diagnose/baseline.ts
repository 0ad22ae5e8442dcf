/** A baseline is the JSON report of an earlier diagnosis. Findings are matched by their fingerprints, which have no lines. */

/**
 * `mabeam diagnose --json` prints `version`, `findings`, `metrics`, `tree`, `unsupervised`, `servers`, `handlers`,
 * `leaks`, `spawns`, `notes` and `failures`. A finding has `kind`, `file`, `line`, `observed`, `message`, `remedy`,
 * `source`, `fingerprint` and `journal`.
 *
 * `--baseline` reads this object. It matches findings by their kind and their function, test or module, within that by the
 * text of their line, and then by order.
 *
 * @format Diagnosis
 */

import * as v from "valibot";
import { readText } from "#api/node/files.ts";
import { err, ok, parseJson, type Result } from "#beam/base/index.ts";
import type { Finding } from "#elixir/diagnosis/report.ts";

export const REPORT_VERSION = 1;

const BYTES_MAX = 50_000_000;
const HOW_TO_MAKE = "make one with: mabeam diagnose PATH --json > FILE";

const BASELINE = v.object({
  findings: v.array(
    v.object({
      kind: v.string(),
      file: v.string(),
      line: v.number(),
      message: v.string(),
      source: v.optional(v.string()),
      fingerprint: v.string(),
    }),
  ),
  metrics: v.record(v.string(), v.nullable(v.number())),
});

export type Baseline = v.InferOutput<typeof BASELINE>;

export interface Comparison {
  readonly before: Baseline;
  /** The fingerprints of the findings that the baseline lacks. */
  readonly added: ReadonlySet<string>;
  readonly fixed: Baseline["findings"];
}

function parseBaseline(text: string): Result<Baseline> {
  if (text.trim() === "") return err("the file is empty");
  const json = parseJson(text);
  if (!json.ok) return err(`the file is not JSON (${json.error})`);
  const version = (json.value as { readonly version?: unknown } | null)?.version;
  if (typeof version !== "number") return err('this is no report of a diagnosis: it has no "version" number');
  if (version !== REPORT_VERSION)
    return err(
      `a baseline of version ${version} cannot be read here; this program reads version ${REPORT_VERSION}`,
    );
  const parsed = v.safeParse(BASELINE, json.value, { abortEarly: true });
  if (parsed.success) return ok(parsed.output);
  const [issue] = parsed.issues;
  return err(`${v.getDotPath(issue)} is ${issue.input === undefined ? "missing" : `no ${issue.expected}`}`);
}

export function readBaseline(file: string): Result<Baseline> {
  const text = readText(file, BYTES_MAX);
  const baseline = text.ok ? parseBaseline(text.value) : text;
  if (baseline.ok) return baseline;
  return err(`--baseline ${file}: ${baseline.error.replace(/ \(--no-limits.*/, "")}; ${HOW_TO_MAKE}`);
}

type Known = Pick<Baseline["findings"][number], "fingerprint" | "source">;

const withoutNumber = ({ fingerprint }: Known): string => fingerprint.replace(/ #\d+$/, "");

/** Of several findings of one kind in one function, those with the same text in their line are paired first. */
export function compare(before: Baseline, findings: readonly Finding[]): Comparison {
  const [fixed, added] = [new Set(before.findings), new Set(findings)];
  for (const keyOf of [(one: Known) => `${withoutNumber(one)}\n${one.source}`, withoutNumber]) {
    const candidates = Map.groupBy(fixed, keyOf);
    for (const finding of added) {
      const match = candidates.get(keyOf(finding))?.shift();
      if (match === undefined) continue;
      fixed.delete(match);
      added.delete(finding);
    }
  }
  return { before, added: new Set([...added].map(({ fingerprint }) => fingerprint)), fixed: [...fixed] };
}
