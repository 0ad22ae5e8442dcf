/** A diagnosis as SARIF 2.1.0, which code scanning services read. */

import { type Diagnosis, FINDING_KINDS, type FindingKind } from "../../elixir/diagnosis/report.ts";
import type { Comparison } from "./baseline.ts";

const RULES: Readonly<Record<FindingKind, string>> = {
  bottleneck: "Callers queue at a server",
  unsupervised: "A process is outside every supervision tree",
  "unused-backend": "An implementation of a behaviour is not used",
  leak: "A process, name or table outlives its test",
  sleep: "A test waits by sleeping",
};

/** `folder` is the path from the root of the repository to the project, with a final slash, or empty. */
export function sarifOf(
  { findings, metrics, failures }: Diagnosis,
  folder: string,
  comparison?: Comparison,
): object {
  const rules = FINDING_KINDS.map((id) => ({ id, shortDescription: { text: RULES[id] } }));
  const results = findings.map(({ kind, file, line, message, remedy, observed, fingerprint }) => ({
    ruleId: kind,
    ruleIndex: FINDING_KINDS.indexOf(kind),
    level: "warning",
    // Brackets would begin a link.
    message: { text: `${message} ${remedy}`.replace(/[[\]]/g, "\\$&") },
    locations: [
      {
        physicalLocation: {
          artifactLocation: { uri: `${folder}${file}`.split("/").map(encodeURIComponent).join("/") },
          region: { startLine: Math.max(1, line) },
        },
      },
    ],
    partialFingerprints: { "mabeam/v1": fingerprint },
    ...(comparison && { baselineState: comparison.added.has(fingerprint) ? "new" : "unchanged" }),
    properties: { observed },
  }));
  const invocation = {
    executionSuccessful: failures.length === 0,
    toolExecutionNotifications: failures.map((text) => ({ level: "error", message: { text } })),
  };
  return {
    $schema: "https://json.schemastore.org/sarif-2.1.0.json",
    version: "2.1.0",
    runs: [
      {
        tool: { driver: { name: "mabeam diagnose", rules } },
        invocations: [invocation],
        results,
        properties: { metrics },
      },
    ],
  };
}
