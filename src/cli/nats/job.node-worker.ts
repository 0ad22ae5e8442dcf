/** A thread that runs the jobs of `worker`, with the same functions as a local command. */

import { parentPort, workerData } from "node:worker_threads";
import { err, ok, type Result } from "../../engine/base/index.ts";
import { serveExperiments } from "../../host/experiment-host.ts";
import { loadSimd } from "../../host/load-simd.ts";
import { readResource } from "../../host/node/resources.ts";
import { messageOf } from "../../host/node/subcommand.ts";
import { carryOut } from "../campaign/block.ts";
import { adoptCode } from "../code-file.ts";
import { attachEmbedded } from "../file-parameters.ts";
import { objectiveOfScenario } from "../optimise-file.ts";
import { runSearch } from "../optimise-search.ts";
import type { JobFiles, RemoteJob } from "./job.ts";

const { attachments, code } = workerData as JobFiles;
const answer = (result: Result<unknown>): void => parentPort?.postMessage(result);

await loadSimd();
attachEmbedded(attachments);
const scenario = code === undefined ? undefined : await adoptCode(code);

const serve = serveExperiments({
  post(reply) {
    if (reply.kind !== "progress") answer(reply.kind === "done" ? ok(reply.outcome) : err(reply.error));
  },
  loadResource: (name) => Promise.resolve(readResource(name)),
  nowMs: () => performance.now(),
});

parentPort?.on("message", (job: RemoteJob) => {
  try {
    if (job.kind === "experiment") void serve({ id: 0, order: job.order });
    else if (job.kind === "block") answer(ok(carryOut(job.block)));
    else answer(ok(runSearch(job.search, scenario && objectiveOfScenario(scenario))));
  } catch (error) {
    answer(err(messageOf(error)));
  }
});
