/** A thread that runs the jobs of `worker`, with the same functions as a local command. */

import { workerData } from "node:worker_threads";
import { messageOf } from "#api/node/subcommand.ts";
import { err, ok, type Result } from "#beam/base/index.ts";
import { loadSimd } from "#worker/load-simd.ts";
import { carryOut } from "../campaign/block.ts";
import { adoptCode } from "../code-file.ts";
import { createNodeHost } from "../experiments/node-host.ts";
import { attachEmbedded } from "../file-parameters.ts";
import { objectiveOfScenario } from "../optimise-file.ts";
import { runSearch } from "../optimise-search.ts";
import { serveCalls } from "../thread.ts";
import type { JobFiles, RemoteJob } from "./job.ts";

const { attachments, code } = workerData as JobFiles;

await loadSimd();
attachEmbedded(attachments);
const scenario = code === undefined ? undefined : await adoptCode(code);

const experiments = createNodeHost(() => undefined);

async function runJob(job: RemoteJob): Promise<Result<unknown>> {
  if (job.kind === "block") return ok(carryOut(job.block));
  // A run that fails is a result of its sweep, which goes on.
  if (job.kind === "trial") return ok(await experiments.run(job.order));
  if (job.kind !== "experiment") return ok(runSearch(job.search, scenario && objectiveOfScenario(scenario)));
  return experiments.run(job.order);
}

serveCalls((job: RemoteJob) => runJob(job).catch((error: unknown) => err(messageOf(error))));
