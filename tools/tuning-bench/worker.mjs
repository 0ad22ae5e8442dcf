// A thread of the pool. It finds a job by the name of its function; an error ends the benchmark.
import { parentPort } from "node:worker_threads";
import { ROWS } from "./rows/index.mjs";

const JOBS = ROWS.flatMap(({ jobs }) => jobs);

parentPort?.on("message", async ({ name, input }) => {
  const job = JOBS.find((one) => one.name === name);
  if (job === undefined) throw new Error(`no row lists ${name} among its jobs`);
  parentPort?.postMessage(await job(input));
});
