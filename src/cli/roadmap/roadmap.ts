/** `roadmap`: measures the roadmap's success criteria on the platform at one stage. */

import { readResources } from "../../api/resources.ts";
import { ensure } from "../../engine/base/index.ts";
import { LAST_STAGE, platform } from "../../features/platform/index.ts";
import {
  evaluate,
  jobKey,
  planJobs,
  type Readings,
  readRequest,
  runJob,
} from "../../features/roadmap/index.ts";
import { fail, note, parseOptions, type Subcommand, wholeNumbers } from "../subcommand.ts";
import { reportJson, reportTable } from "./report.ts";

export const roadmapCommand: Subcommand = {
  name: "roadmap",
  summary: "measure the roadmap's success criteria on the platform at a stage",
  usage: `usage: npm run -s cli -- roadmap [--stage N] [--seeds N] [--only ID,…] [--on FLAG,…] [--off FLAG,…] [--json]`,
  async run(args) {
    const parsed = parseOptions(args, { values: ["stage", "seeds"], lists: ["only", "on", "off"], flags: ["json"] });
    if (!parsed.ok) return fail(parsed.error);
    const { values, flags } = parsed.value;
    const numbers = wholeNumbers(values, {
      stage: { initial: LAST_STAGE, min: 0, max: LAST_STAGE },
      seeds: { initial: 2, min: 1, max: 1_000 },
    });
    if (!numbers.ok) return fail(numbers.error);
    const { stage, seeds } = numbers.value;
    const list = (name: string): string[] => values.get(name)?.split(",") ?? [];
    const request = readRequest({ stage, only: list("only"), on: list("on"), off: list("off") });
    if (!request.ok) return fail(request.error);
    const { criteria, configuration } = request.value;
    const host = { resources: readResources(platform), wallClockMs: () => performance.now() };
    const results = new Map<string, Readings>();
    for (const job of planJobs(criteria, configuration, seeds)) {
      const before = process.cpuUsage();
      results.set(jobKey(job), runJob(job, host));
      if (values.has("only")) note(`${jobKey(job)}: ${Math.round(process.cpuUsage(before).user / 1_000)} ms of CPU`);
    }
    const rows = criteria.map((criterion) => ({
      criterion,
      verdict: ensure(evaluate(criterion, configuration, seeds, results), "every job has a result"),
    }));
    process.stdout.write(flags.has("json") ? reportJson(stage, rows) : reportTable(stage, rows, values.has("only")));
    return 0;
  },
};
