/** A diagnosis as text: the metrics, the findings by kind, the servers, and what has changed since a baseline. */

import {
  type Diagnosis,
  FINDING_KINDS,
  type FindingKind,
  type Metrics,
} from "../../elixir/diagnosis/report.ts";
import { shortList } from "../../elixir/diagnosis/wording.ts";
import { percentText, pluralize } from "../../engine/base/index.ts";
import { alignedLines } from "../columns.ts";
import type { Comparison } from "./baseline.ts";
import type { ReportedFinding } from "./journals.ts";

const SERVERS_SHOWN = 10;

const TITLES: Readonly<Record<FindingKind, string>> = {
  bottleneck: "Bottlenecks",
  unsupervised: "Unsupervised processes",
  "unused-backend": "Unused backends",
  leak: "Leaks in tests",
  sleep: "Sleeps in tests",
};

type Figures = Partial<Record<keyof Metrics, number | null>>;

const shareText = (share: number | null | undefined, detail: string): string =>
  share === null || share === undefined ? "none" : `${percentText(share)} (${detail})`;

const METRICS: readonly (readonly [title: string, text: (figures: Figures) => string])[] = [
  [
    "Supervision coverage",
    ({ supervisionCoverage, supervisedProcesses: inside, unsupervisedProcesses: outside }) =>
      shareText(
        supervisionCoverage,
        `${inside} of ${pluralize((inside ?? 0) + (outside ?? 0), "process", "processes")}`,
      ),
  ],
  ["Calls : casts, handled", ({ calls, casts }) => `${calls ?? "?"} : ${casts ?? "?"}`],
  ["Calls : casts, in the source", ({ callSites, castSites }) => `${callSites ?? "?"} : ${castSites ?? "?"}`],
  ["Leaks in tests", ({ leaks }) => `${leaks ?? "?"}`],
  ["Sleeps in tests", ({ sleeps }) => `${sleeps ?? "?"}`],
  [
    "Code that ran",
    ({ codeCoverage, linesRun, lines }) =>
      shareText(codeCoverage, `${linesRun} of ${pluralize(lines ?? 0, "line")}`),
  ],
  [
    "Tests that passed",
    ({ testsRun, testsNotPassed }) => `${(testsRun ?? 0) - (testsNotPassed ?? 0)} of ${testsRun ?? 0}`,
  ],
];

function head({ metrics, findings }: Diagnosis, comparison: Comparison | undefined): string[] {
  const sides = [...(comparison ? [comparison.before] : []), { metrics, findings }];
  return alignedLines([
    ...(comparison ? [["", "before", "after"]] : []),
    ...METRICS.map(([title, text]) => [title, ...sides.map((side) => text(side.metrics))]),
    ["Findings", ...sides.map((side) => String(side.findings.length))],
  ]);
}

function findingLines(finding: ReportedFinding, comparison: Comparison | undefined): string[] {
  const { file, line, kind, observed, message, remedy, journal, fingerprint } = finding;
  const age = comparison && (comparison.added.has(fingerprint) ? ", NEW" : ", in the baseline");
  return [
    `  ${file}:${line}  ${kind} (${observed ? "observed" : "read from the source"}${age ?? ""})`,
    `    ${message}`,
    `    remedy:  ${remedy}`,
    ...(journal === undefined ? [] : [`    journal: ${journal}`]),
  ];
}

function serverLines({ servers }: Diagnosis): string[] {
  const rows = servers.slice(0, SERVERS_SHOWN).map((one) => {
    const { calls, casts, callers, queueMax, waitMeanMs, waitTotalMs, blockingCalls, reads } = one;
    const figures = [calls, casts, callers, queueMax, waitMeanMs, waitTotalMs, blockingCalls, reads];
    const total = `${one.moduleTotal.calls} : ${one.moduleTotal.casts}`;
    return [one.name, ...figures.map(String), total, `${one.file}:${one.line}`];
  });
  const titles = [
    "calls",
    "casts",
    "callers",
    "max queue",
    "mean wait ms",
    "total wait ms",
    "blocking",
    "reads",
  ];
  return [
    ...alignedLines([["server", ...titles, "in all", "place"], ...rows]),
    `  A row is a module's worst or busiest process in one run. "in all" is the module's calls : casts in all runs.`,
    `  "blocking" counts the calls whose handler waited for 1 ms or more, and "reads" those that changed nothing.`,
  ];
}

function handlerLines({ handlers }: Diagnosis): string[] {
  const rows = handlers
    .filter(({ waits, reads }) => waits.length + reads.length > 0)
    .slice(0, SERVERS_SHOWN)
    .flatMap(({ server, file, clauses, waits, reads }) => {
      const places = waits.map((wait) => `${wait.call} at ${wait.file}:${wait.line}`);
      const lines = shortList(reads.map(String));
      return [
        `  ${server}: ${pluralize(clauses, "clause")} of handle_call/3`,
        waits.length > 0 && `    blocks in ${shortList(places)}`,
        reads.length > 0 && `    only reads its state, and could use a table, at ${file}:${lines}`,
      ];
    });
  return rows.filter((row) => row !== false);
}

function spawnLines({ spawns }: Diagnosis): string[] {
  return alignedLines(
    spawns.map(({ file, line, call, observed, isFinding, reason }) => [
      `${file}:${line}`,
      call,
      observed ? "observed" : "source",
      `${isFinding ? "finding" : "no finding"}: ${reason}`,
    ]),
  );
}

function outcome({ findings, failures }: Diagnosis, comparison: Comparison | undefined): string {
  const count = findings.length === 0 ? "No findings" : pluralize(findings.length, "finding");
  const change = comparison && `: ${comparison.added.size} new, ${comparison.fixed.length} fixed`;
  return `${count}${change ?? ""}.${failures.length > 0 ? " The diagnosis is incomplete, because a run failed." : ""}`;
}

export function reportText(
  name: string,
  diagnosis: Diagnosis & { readonly findings: readonly ReportedFinding[] },
  { comparison, showsSpawns }: { readonly comparison: Comparison | undefined; readonly showsSpawns: boolean },
): string {
  const { findings, servers, failures } = diagnosis;
  const ofKind = (kind: FindingKind): string[] =>
    findings.filter((one) => one.kind === kind).flatMap((one) => findingLines(one, comparison));
  const sections: readonly (readonly [title: string, lines: readonly string[]])[] = [
    [`Diagnosis of ${name}`, head(diagnosis, comparison)],
    ["Failures", failures.map((text) => text.replace(/^/gm, "  "))],
    ...FINDING_KINDS.map((kind) => [TITLES[kind], ofKind(kind)] as const),
    ["Servers, by their callers' waiting time", servers.length === 0 ? [] : serverLines(diagnosis)],
    ["Call handlers, read from the source", handlerLines(diagnosis)],
    ["Spawns and task starts", showsSpawns ? spawnLines(diagnosis) : []],
    [
      "Fixed since the baseline",
      comparison?.fixed.map(({ file, line, kind, message }) => `  ${file}:${line}  ${kind}: ${message}`) ??
        [],
    ],
  ];
  const shown = sections.flatMap(([title, lines]) => (lines.length === 0 ? [] : [title, ...lines, ""]));
  return `${[...shown, outcome(diagnosis, comparison)].join("\n")}\n`;
}
