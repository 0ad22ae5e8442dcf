/** The part of main.mjs that is bundled: how often each solution fails each stage, why, and what a run costs. */

import { runSeed } from "../../src/analysis/labs/check.ts";
import { type LabSession, stageOf } from "../../src/analysis/labs/lab.ts";
import { loadLab, loadSolution } from "../../src/api/user-code/labs/load-lab.ts";
import {
  labFileOf,
  mistakesOf,
  referencesOf,
  startersOf,
} from "../../src/api/user-code/labs/testkit/solutions.ts";
import { LABS } from "../../src/catalog/labs.ts";

function reportOfStage(session: LabSession, stage: string, seeds: number): string {
  const start = process.cpuUsage().user;
  const runs = Array.from({ length: seeds }, (_, index) => ({
    seed: index + 1,
    ...runSeed(session, stage, index + 1),
  }));
  const ms = (process.cpuUsage().user - start) / 1_000 / seeds;
  const events = Math.round(runs.reduce((sum, run) => sum + run.events, 0) / seeds);
  const lines = [...new Set(runs.flatMap(({ violation }) => violation?.check ?? []))].map((check) => {
    const failing = runs.filter(({ violation }) => violation?.check === check);
    return `\n      ${failing.length}/${seeds} ${check}; seed ${failing[0]?.seed}: ${failing[0]?.violation?.cause}`;
  });
  return `  ${stage}: ${ms.toFixed(0)} ms, ${events} events${lines.join("")}`;
}

export async function report(id = "", seeds = "20", filter = "", stageIds = ""): Promise<void> {
  const entry = LABS.find((one) => one.id === id);
  if (entry === undefined) throw new Error(`give one of: ${LABS.map((one) => one.id).join(", ")}`);
  const lab = loadLab(labFileOf(entry));
  const stages = stageIds === "" ? lab.stages : stageIds.split(",").map((one) => stageOf(lab, one));
  const solutions = [...referencesOf(entry), ...startersOf(entry), ...mistakesOf(entry)];
  for (const solution of solutions.filter(({ title }) => title.includes(filter))) {
    console.log(solution.title);
    const session = await loadSolution(lab, solution);
    for (const stage of stages) console.log(reportOfStage(session, stage.id, Number(seeds)));
  }
}
