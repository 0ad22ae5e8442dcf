/** `roadmap`: measures the roadmap's success criteria on the platform at one stage. */

import { availableParallelism } from "node:os";
import type { JobOutcome } from "#analysis/experiments/order.ts";
import type { CommandContext, FolderCommandBody } from "#api/node/folder-command.ts";
import { NATS_OPTIONS, type NatsServer, natsServerOf, natsUsage } from "#api/node/nats-options.ts";
import { startProgress } from "#api/node/progress.ts";
import { fail, note, noteUnused, parseOptions, wholeNumbers } from "#api/node/subcommand.ts";
import { ensure } from "#beam/base/index.ts";
import { LAST_STAGE } from "#mabeam/platform/index.ts";
import { CRITERIA } from "../criteria/all.ts";
import { CRITERION_BUGS } from "../criteria/bugs.ts";
import type { Configuration, Criterion, Readings } from "../criteria/criterion.ts";
import { evaluate, jobKey, planJobs, type Results, type Verdict } from "../measure/evaluate.ts";
import { formatResult, formatTarget, formatValue } from "../measure/format.ts";
import type { Job } from "../measure/job.ts";
import { orderOf } from "../measure/order.ts";
import { readRequest } from "../measure/request.ts";
import { isStandIn, type Tally, tally } from "../measure/tally.ts";

const USAGE = `usage: mabeam roadmap [options]

  --stage N      0 (all debt) to ${LAST_STAGE} (the default)
  --seeds N      samples for each criterion, on seeds 1 to N (default 2)
  --on FLAG,…    flags to switch on against the stage
  --off FLAG,…   flags to switch off against the stage
  --defect NAME  switch on a seeded bug, which the criteria that name it must catch; may be repeated
  --only ID,…    only these criteria, with their details
  --details      each criterion's method, further figures and seeded bugs, in the table
  --times        the wall time of each job, on standard error
  --threads N    worker threads (default: one for each processor)
${natsUsage(17)}
  --json         { stage, defects, summary, criteria: [{ id, title, kind, samples, value, target, met, defects }] }

A row's kind is simulated, or else static (the same for every seed) or model (follows from assumed costs); those two have
a standIn, which says what is measured instead. value combines the seeds, mostly as the worst or the sum, and is null if
one gave no value; met is then false. A row's defects are the seeded bugs that make it fail. summary is
{ measured: { met, total }, standIns: { met, total } }.

Exit code 0 when everything was measured, whether or not the criteria are met.`;

export const roadmapCommand: FolderCommandBody = {
  usage: USAGE,
  async run(args, cli) {
    const parsed = parseOptions(args, {
      values: ["stage", "seeds", "threads", ...NATS_OPTIONS],
      lists: ["only", "on", "off", "defect"],
      flags: ["details", "times", "json"],
    });
    if (!parsed.ok) return fail(parsed.error);
    const { values, flags } = parsed.value;
    const numbers = wholeNumbers(values, {
      stage: { initial: LAST_STAGE, min: 0, max: LAST_STAGE },
      seeds: { initial: 2, min: 1, max: 1_000 },
      threads: { initial: availableParallelism(), min: 1, max: 256 },
    });
    if (!numbers.ok) return fail(numbers.error);
    const { stage, seeds, threads } = numbers.value;
    const list = (name: string): string[] => values.get(name)?.split(",") ?? [];
    const request = readRequest({
      stage,
      only: list("only"),
      on: list("on"),
      off: list("off"),
      defects: list("defect"),
    });
    if (!request.ok) return fail(request.error);
    const nats = natsServerOf(values);
    if (!nats.ok) return fail(nats.error);
    if (nats.value !== undefined) noteUnused(parsed.value, ["threads"], "with --nats");
    const { criteria, configuration } = request.value;
    const results = await runJobs(
      cli,
      planJobs(criteria, configuration, seeds),
      nats.value ?? threads,
      flags.has("times"),
    );
    const rows = criteria.map((criterion) => ({
      criterion,
      verdict: ensure(evaluate(criterion, configuration, seeds, results), "every job has a result"),
    }));
    process.stdout.write(
      flags.has("json")
        ? reportJson(configuration, rows)
        : reportTable(configuration, rows, flags.has("details") || values.has("only")),
    );
    return 0;
  },
};

// Runs the roadmap's jobs on local threads, or on workers of other machines.

/** `where` is a number of threads or a server. Rejects with the first job that fails. */
async function runJobs(
  cli: CommandContext,
  jobs: readonly Job[],
  where: number | NatsServer,
  notesTimes: boolean,
): Promise<Results> {
  const progress = startProgress(jobs.length, "jobs");
  const results = new Map<string, Readings>();
  const describe = ({ experiment, seed }: Job): string => `experiment ${experiment}, seed ${seed}`;
  const onOutcome = ({ result, ms }: JobOutcome, job: Job): void => {
    results.set(jobKey(job), result as Readings);
    if (notesTimes) note(`${jobKey(job)} took ${Math.round(ms)} ms`);
    else progress.update(results.size);
  };
  try {
    await cli.runJobs({ jobs, orderOf, describe, onOutcome }, where);
    return results;
  } finally {
    progress.clear();
  }
}

// The output of `roadmap`, as JSON and as a table.

interface Row {
  readonly criterion: Criterion;
  readonly verdict: Verdict;
}

function reportJson({ stage, defects = [] }: Configuration, rows: readonly Row[]): string {
  const criteria = rows.map(({ criterion, verdict: { samples, value, met } }) => {
    const { id, title, kind, standIn } = criterion;
    return {
      id,
      title,
      kind,
      samples,
      value,
      target: formatTarget(criterion),
      met,
      defects: criterion.defects ?? [],
      standIn,
    };
  });
  return `${JSON.stringify({ stage, defects, criteria, summary: tallyOf(rows) })}\n`;
}

function reportTable(configuration: Configuration, rows: readonly Row[], withDetails: boolean): string {
  const header = ["phase", "criterion", "kind", "samples", "value", "target", "met"];
  const cells = rows.map(({ criterion, verdict }) => [
    String(criterion.phase),
    criterion.id,
    criterion.kind,
    String(verdict.samples),
    formatResult(verdict.value, criterion),
    formatTarget(criterion),
    verdict.met ? "yes" : "NO",
  ]);
  const widths = header.map((title, at) =>
    Math.max(title.length, ...cells.map((row) => row[at]?.length ?? 0)),
  );
  const line = (row: readonly string[]): string =>
    row
      .map((cell, at) => cell.padEnd(widths[at] ?? 0))
      .join("  ")
      .trimEnd();
  const body = rows.flatMap((row, at) => [line(cells[at] ?? []), ...(withDetails ? detailLines(row) : [])]);
  return [line(header), ...body, "", ...summaryLines(configuration, rows), ""].join("\n");
}

function tallyOf(rows: readonly Row[]): Tally {
  return tally(rows.map(({ criterion: { kind }, verdict: { met } }) => ({ kind, met })));
}

function summaryLines({ stage, defects = [] }: Configuration, rows: readonly Row[]): string[] {
  const { measured, standIns } = tallyOf(rows);
  const apart = rows.filter(({ criterion }) => isStandIn(criterion));
  return [
    `Stage ${stage}: ${measured.met} of ${measured.total} criteria met.`,
    ...(apart.length === 0
      ? []
      : [
          `Counted apart, because only a stand-in can be measured: ${standIns.met} of ${standIns.total} met.`,
        ]),
    ...apart.map(({ criterion }) => `  ${criterion.id}: ${criterion.standIn}`),
    ...defects.map((name) => {
      const catchers = CRITERIA.filter((criterion) => criterion.defects?.includes(name)).map(({ id }) => id);
      return `Seeded bug ${name} is on, which must fail ${catchers.join(", ")}. ${CRITERION_BUGS[name]}`;
    }),
  ];
}

function detailLines({ criterion, verdict }: Row): string[] {
  const figures = (criterion.details ?? []).map(
    ({ title, unit }, at) => `${title}: ${formatValue(verdict.details[at] ?? null, unit)}`,
  );
  const bugs = criterion.defects?.length ? [`Seeded bugs: ${criterion.defects.join(", ")}`] : [];
  return [`${criterion.title}. ${criterion.method}`, ...figures, ...bugs].map((text) => `        ${text}`);
}
