/** `roadmap`: measures the roadmap's success criteria on the platform at one stage. */

import { availableParallelism } from "node:os";
import { ensure } from "../../../engine/base/index.ts";
import type { FeatureCommandBody } from "../../../host/node/feature-command.ts";
import { NATS_OPTIONS, natsServerOf, natsUsage } from "../../../host/node/nats-options.ts";
import { fail, noteUnused, parseOptions, wholeNumbers } from "../../../host/node/subcommand.ts";
import { LAST_STAGE } from "../../../platform/cluster/index.ts";
import { evaluate, planJobs } from "../measure/evaluate.ts";
import { readRequest } from "../measure/request.ts";
import { reportJson, reportTable } from "./report.ts";
import { runJobs } from "./run-jobs.ts";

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

export const roadmapCommand: FeatureCommandBody = {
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
