/** A thread that runs the jobs of `worker`, with the same functions as a local command. */

import { workerData } from "node:worker_threads";
import { err, ok, type Result } from "../../engine/base/index.ts";
import { createExperimentHost } from "../../host/experiment-host.ts";
import { loadSimd } from "../../host/load-simd.ts";
import { readResource } from "../../host/node/resources.ts";
import { messageOf } from "../../host/node/subcommand.ts";
import { carryOut } from "../campaign/block.ts";
import { adoptCode } from "../code-file.ts";
import { attachEmbedded } from "../file-parameters.ts";
import { objectiveOfScenario } from "../optimise-file.ts";
import { runSearch } from "../optimise-search.ts";
import { serveCalls } from "../thread.ts";
import type { JobFiles, RemoteJob } from "./job.ts";

const { attachments, code } = workerData as JobFiles;

await loadSimd();
attachEmbedded(attachments);
const scenario = code === undefined ? undefined : await adoptCode(code);

const experiments = createExperimentHost({
  report: () => undefined,
  loadResource: (name) => Promise.resolve(readResource(name)),
  nowMs: () => performance.now(),
});

async function runJob(job: RemoteJob): Promise<Result<unknown>> {
  if (job.kind === "block") return ok(carryOut(job.block));
  if (job.kind !== "experiment") return ok(runSearch(job.search, scenario && objectiveOfScenario(scenario)));
  return experiments.run(job.order);
}

serveCalls((job: RemoteJob) => runJob(job).catch((error: unknown) => err(messageOf(error))));
