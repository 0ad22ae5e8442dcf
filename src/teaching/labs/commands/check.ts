/** `mabeam lab check`: checks one solution, and prints its score. */

import { existsSync, writeFileSync } from "node:fs";
import { isFolder, outputPath, userPath } from "../../../host/node/files.ts";
import { startLine } from "../../../host/node/progress.ts";
import { fail, note, type ParsedOptions } from "../../../host/node/subcommand.ts";
import type { StageResult } from "../model/results.ts";
import { type Checking, checkConfined, journalText } from "./check-confined.ts";
import { printable } from "./printable.ts";
import { FULL_MARKS, type Report, reportAsJson } from "./report.ts";
import { isSolutionName, readSource, SOLUTION_EXTENSIONS } from "./source-file.ts";

export async function check(checking: Checking, file: string, options: ParsedOptions): Promise<number> {
  const { lab, seeds } = checking;
  const shown = printable(file);
  if (isFolder(userPath(file))) return fail(`${shown} is a folder; name a file, or use "mabeam lab grade"`);
  if (!isSolutionName(file)) return fail(`${shown}: a solution is a ${SOLUTION_EXTENSIONS} file`);
  const solution = readSource(file);
  if (!solution.ok) return fail(printable(`${file}: ${solution.error}`));
  const save = outputPath("save", options.values.get("save"));
  if (!save.ok) return fail(save.error);
  if (save.value !== undefined && isSolutionName(save.value) && existsSync(save.value))
    return fail(`--save would overwrite the source file ${save.value}; name a .json file`);

  process.stderr.write(`checking ${shown} with seed ${seeds.seed}\n`);
  const line = startLine();
  const report = await checkConfined(checking, solution.value, ({ done, total, stage, phase }) =>
    line.draw(() => `${stage}: ${phase}, ${done} of ${total} runs`),
  ).finally(line.clear);

  const failure = report.stages.find((stage) => stage.failure !== null)?.failure ?? undefined;
  const journal = failure === undefined ? undefined : save.value;
  if (failure !== undefined && journal !== undefined)
    writeFileSync(journal, journalText(failure, lab, solution.value));
  else if (save.value !== undefined) note("there is no failing run, so --save wrote nothing");
  const json = { lab: lab.info.id, seed: seeds.seed, ...reportAsJson(report), journal: journal ?? null };
  process.stdout.write(
    `${options.flags.has("json") ? JSON.stringify(json) : textOf(checking, report, journal)}\n`,
  );
  return report.score === FULL_MARKS ? 0 : 1;
}

function textOf({ lab, seeds }: Checking, report: Report, journal: string | undefined): string {
  const verdict = `${lab.info.id}, seed ${seeds.seed}: ${report.score} of ${FULL_MARKS} points`;
  if (report.error !== null) return `${verdict}\n  ${report.error.message}`;
  const lines = [verdict, ...report.stages.flatMap(stageLines)];
  if (report.score === FULL_MARKS) return lines.join("\n");
  const repeat = `--seed ${seeds.seed}${seeds.seeds === undefined ? "" : ` --seeds ${seeds.seeds}`}`;
  const next =
    journal === undefined
      ? `Add ${repeat} --save failure.json to repeat this and save the first failure for the page.`
      : `Saved the first failure to ${journal}. Drop it on the page to step through it.`;
  return [...lines, next].join("\n");
}

function stageLines({ title, points, earned, seeds, budget, failure }: StageResult): readonly string[] {
  const marks = `${earned}/${points}`.padStart(7);
  const usage = budget === null ? "" : `, ${budget.used} of ${budget.allowed} messages`;
  if (failure === null)
    return [`  passed ${marks}  ${title} (${seeds} ${seeds === 1 ? "seed" : "seeds"}${usage})`];
  const { check: id, kind, seed, atUs, cause, faults } = failure;
  const details = [
    cause,
    `check "${id}" (${kind}), seed ${seed}, at ${Math.round(atUs / 1_000)} ms`,
    ...faults,
  ];
  return [`  FAILED ${marks}  ${title}`, ...details.map((detail) => `      ${detail}`)];
}
