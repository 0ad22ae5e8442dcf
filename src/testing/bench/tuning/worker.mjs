// A thread of the pool. It finds a job by the name of its function; an error ends the benchmark.
import { serveCalls } from "#cli/thread.ts";
import { ROWS } from "./rows/index.mjs";

const JOBS = ROWS.flatMap(({ jobs }) => jobs);

serveCalls({
  /** @param {{ name: string, input: any }} task */
  run({ name, input }) {
    const job = JOBS.find((one) => one.name === name);
    if (job === undefined) throw new Error(`no row lists ${name} among its jobs`);
    return job(input);
  },
});
