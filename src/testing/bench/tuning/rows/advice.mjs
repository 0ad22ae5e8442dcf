// The advice of `measure --search` for the services of `fixtures/tuning/services`, against no tuning on unused seeds.
import { printTable } from "../../../commands/measuring/table.ts";
import { runServiceTrial, searchService } from "../../../testkit/sim/searched-service.ts";

/** @type {import("./index.mjs").Row} */
export const advice = {
  id: "advice",
  title: "the agents within the ranges of a search, two virtual minutes each",
  goal: "on each of three unused seeds, no more late or failed requests than without tuning, beyond a tenth or 50; and a search within its budget of runs",
  passingShare: 1,
  jobs: [runServiceTrial],
  async measure({ run, services, seeds: [seed = 1] }) {
    const results = [];
    for (const { id: service } of services) {
      const { answer, runs, budget, isHarmless } = await searchService(
        { service, seed, seconds: 120 },
        (job) => run(runServiceTrial, job),
      );
      console.log(
        `${service}: ${answer.advice?.set ?? "no advice"}, after ${runs} of at most ${budget} runs`,
      );
      printTable(
        answer.comparison.map(({ title, trials, tuned }) => ({
          policy: title,
          "late or failed": trials.flatMap(({ bad }) => bad ?? []).join("; "),
          "tuned metric": tuned === null ? "" : Number(tuned.toPrecision(3)),
          missed: [...new Set(trials.flatMap(({ missed }) => missed))].join("; "),
        })),
      );
      results.push(isHarmless.map((isKept) => isKept && runs <= budget));
    }
    return results;
  },
};
