/** A diagnosis as SARIF 2.1.0, which code scanning services read. */

import { type Diagnosis, FINDING_KINDS, type FindingKind } from "#elixir/diagnosis/report.ts";
import type { ProjectFile } from "#elixir/project/bundle.ts";
import type { Comparison } from "./baseline.ts";

interface Rule {
  readonly short: string;
  readonly full: string;
  readonly help: string;
}

const RULES: Readonly<Record<FindingKind, Rule>> = {
  bottleneck: {
    short: "Callers queue at a server",
    full: "A GenServer handles one call at a time. If a handler blocks, or many callers only read its state, all of them wait.",
    help: "Move slow work into a supervised task that answers with GenServer.reply/2, and serve reads from an ETS table.",
  },
  unsupervised: {
    short: "A process is outside every supervision tree",
    full: "The process is no supervisor's child and nothing handles its exit, so it is not restarted after a crash.",
    help: "Start it as a supervisor's child, under a DynamicSupervisor, or with Task.Supervisor.start_child/2.",
  },
  "unused-backend": {
    short: "An implementation of a behaviour is not used",
    full: "The module implements one of the project's behaviours, but no code outside the tests uses it: nothing names it, or it is configured and never called.",
    help: "Choose it through the configuration, or delete it. If a library offers it to its users, name it in the README or a guide.",
  },
  leak: {
    short: "A process, name or table outlives its test",
    full: "A test leaves a process, a registered name or an ETS table behind, which can fail a later test.",
    help: "Start processes with start_supervised!/1, or clean up in on_exit/1.",
  },
  sleep: {
    short: "A test waits by sleeping",
    full: "A test sleeps for a fixed time to wait for another process. That slows the suite, and fails on a busy machine.",
    help: "Wait for the event itself with assert_receive, a monitor or a call. If the test is about a timeout or a delay, say so in its title.",
  },
};

const HASHED_CHARACTERS = 100;
const END_OF_FILE = "\uffff";

/**
 * For each line, the fingerprint by which GitHub matches alerts: a polynomial hash of the text from there on without
 * blanks, and its occurrence in the file. GitHub's upload action warns of any other value.
 */
export function lineHashesOf(source: string): string[] {
  const text = source.replace(/\r\n?/g, "\n").replace(/[ \t]/g, "") + END_OF_FILE;
  const counts = new Map<bigint, number>();
  return [...text.matchAll(/(?<=^|\n)/g)].map(({ index: start }) => {
    let hash = 0n;
    for (let index = start; index < start + HASHED_CHARACTERS; index++)
      hash = BigInt.asUintN(64, 37n * hash + BigInt(text.charCodeAt(index) || 0));
    counts.set(hash, (counts.get(hash) ?? 0) + 1);
    return `${hash.toString(16)}:${counts.get(hash)}`;
  });
}

/** `folder` is the path from the root of the repository to the project, with a final slash, or empty. */
export function sarifOf(
  { findings, metrics, failures }: Diagnosis,
  files: readonly ProjectFile[],
  folder: string,
  comparison?: Comparison,
): object {
  const rules = FINDING_KINDS.map((id) => ({
    id,
    shortDescription: { text: RULES[id].short },
    fullDescription: { text: RULES[id].full },
    help: { text: RULES[id].help },
  }));
  const reported = files.filter(({ file }) => findings.some((finding) => finding.file === file));
  const hashes = new Map(reported.map(({ file, text }) => [file, lineHashesOf(text)]));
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
    partialFingerprints: {
      primaryLocationLineHash: hashes.get(file)?.[Math.max(0, line - 1)],
      "mabeam/v1": fingerprint,
    },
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
