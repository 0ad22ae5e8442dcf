/** `train FILE --target COLUMN`: runs the `boosting` scenario on a CSV file until it is done, and writes the model. */

import { basename } from "node:path";
import { outcomesOf } from "#analysis/run/input-outcomes.ts";
import type { Run } from "#analysis/run/run.ts";
import { outputPath } from "#api/node/files.ts";
import type { CommandContext, FolderCommandBody } from "#api/node/folder-command.ts";
import { startLine } from "#api/node/progress.ts";
import { parseSettings, type RunPlan } from "#api/node/run-options.ts";
import { fail, note, type ParsedOptions, parseOptions } from "#api/node/subcommand.ts";
import { attachTableText, LINE_OPTIONS, parseReadingChoice, tableNotesOf } from "#api/node/table-text.ts";
import {
  ATTACHMENT_BYTES_MAX,
  err,
  mistake,
  ok,
  pluralize,
  type Result,
  SECOND_US,
} from "#beam/base/index.ts";
import { METRIC_TITLES, metricText, otherSplitsText, printable, reportLines } from "#ml/scoring/index.ts";
import { tableTextOf } from "#worker/attachments/table-file.ts";
import { exportOf } from "#worker/run-export.ts";
import { type TrainingResult, trainingResult } from "../model-file/of-run.ts";
import { type BoostingReading, readBoosting } from "../readings.ts";
import { progressText, runToEnd } from "../run-to-end.ts";
import { TRAIN_SETTINGS } from "../train-settings.ts";
import { claimFiles, inputName, readWhole, writeAtomically } from "./streams.ts";

const USAGE = `usage: mabeam train FILE --target COLUMN --out MODEL [options]

The agents of a simulated cluster tune and grow gradient-boosted trees on a table. The model, or a linear one if that is as
good, is scored on test rows that no vote has seen, refitted on all rows, and written for "mabeam predict". See docs/train.md.
FILE is CSV or .xlsx. It may be compressed with gzip, or be - for standard input; penguins.csv is built in.

  --target COLUMN   the column to predict, in any letter case
  --out MODEL       the model file to write, as JSON; without it, only the report is printed
  --onnx FILE       also write the model as ONNX
  --mlflow FILE     also write it as an MLflow model folder, in a zip
  --split HOW       which rows are held out: random, time:COLUMN for the latest, or group:COLUMN for whole groups. By default
                    they are random, and rows in time order or with a repeated identifier are scored that way too
  --sheet NAME      the sheet of a workbook, by name or number (default: the first table with the target)
  --types LIST      corrected column types, e.g. "zip:category,price:number,notes:ignore"
  --decimal WORD    point or comma, for a file that leaves open what 1,234 means
  --header          the first row holds the names of the columns
  --no-header       it is data, and the columns are named column_1, column_2 and so on
  --encoding NAME   the encoding of a CSV file that is not UTF-8, such as windows-1252, windows-1251 or utf-16le
  --header-line N   the names of the columns are in line N, and the lines above are skipped
  --data-line M     the data starts in line M; the names are in line 1 unless --header-line or --no-header is given
  --seed N          seed of the simulation, from 0 to 4294967295 (default 42); --set splitSeed=N gives another split
  --faults FILE     a fault plan, e.g. "at 1 s: crash n2 for 3 s", one fault per line
  --set NAME=VALUE  a parameter of the boosting scenario; may be repeated. For example:
                      nodes=5,agentsPerNode=4             20 agents
                      tuningTrials=0,treeDepth=4          fixed hyperparameters
                      classWeights=balanced               every class counts the same
                      linearFallback=false                always the trees
  --defect NAME     enable a seeded bug (see docs/reference/seeded-bugs.md); may be repeated
  --json            print one JSON object

Exit code 0 when trained, 1 when an invariant was violated, the training cannot finish or writing failed, 2 for a usage error
or a file that cannot be read. A training that fails writes no file.`;

const OPTIONS = {
  values: [
    "target",
    "out",
    "onnx",
    "mlflow",
    "split",
    "sheet",
    "types",
    "decimal",
    "header",
    "encoding",
    ...LINE_OPTIONS,
    "seed",
    "faults",
  ],
  lists: ["set", "defect"],
  flags: ["json"],
  takesScenario: true,
};

export const trainCommand: FolderCommandBody = {
  usage: USAGE,
  async run(args, cli) {
    const parsed = parseOptions(args, OPTIONS);
    if (!parsed.ok) return fail(parsed.error);
    const { positional, values, flags } = parsed.value;
    const [file] = positional;
    if (file === undefined)
      return fail(
        "train needs a CSV file, as in: mabeam train penguins.csv --target species --out model.json",
      );
    claimFiles([file]);
    const outputs = outputsOf(values);
    if (!outputs.ok) return fail(outputs.error);
    const plan = await trainingPlan(cli, file, parsed.value);
    if (!plan.ok) return fail(plan.error);
    if (outputs.value.size === 0) note("without --out the model is not saved");
    const run = cli.openPlan(plan.value, { checks: true, isLean: true });
    const problem = runTraining(run);
    noteFaults(cli, plan.value, run);
    const tableNotes = tableNotesOf(plan.value.parameters);
    if (problem === undefined)
      return deliver(cli, run, outputs.value, { tableNotes, isJson: flags.has("json") });
    process.stderr.write(`${problem}. No model was written.\n`);
    return 1;
  },
};

/** Export formats by path. */
type Outputs = ReadonlyMap<string, string>;

function outputsOf(values: ParsedOptions["values"]): Result<Outputs> {
  const outputs = new Map<string, string>();
  for (const [option, format] of Object.entries({ out: "model", onnx: "onnx", mlflow: "mlflow" })) {
    const path = outputPath(option, values.get(option));
    if (!path.ok) return path;
    if (path.value === undefined) continue;
    if (format === "mlflow" && !/\.zip$/i.test(path.value))
      return err("--mlflow writes a zip; give a name that ends in .zip");
    if (format === "model" && /\.onnx$/i.test(path.value))
      return err("--out writes JSON; use --onnx for an ONNX file");
    outputs.set(path.value, format);
  }
  return ok(outputs);
}

async function trainingPlan(
  cli: CommandContext,
  file: string,
  { values, flags }: ParsedOptions,
): Promise<Result<RunPlan>> {
  const given = parseSettings(values.get("set"));
  if (!given.ok) return given;
  if ("data" in given.value) return err("give the data as FILE, not with --set");
  const bytes = await readWhole(file, ATTACHMENT_BYTES_MAX);
  if (!bytes.ok) return bytes;
  const defaults = Object.entries(TRAIN_SETTINGS).filter(([name]) => !(name in given.value));
  const set = [...defaults.map((pair) => pair.join("=")), values.get("set") ?? []].flat().join();
  const setting = (name: string): string | undefined => values.get(name) ?? given.value[name]?.toString();
  const choice = parseReadingChoice(values, setting("header"));
  if (!choice.ok) return choice;
  const request = {
    ...choice.value,
    sheet: values.get("sheet"),
    target: setting("target"),
    header: setting("header"),
  };
  const text = await tableTextOf(bytes.value, request);
  if (!text.ok) return err(`${inputName(file)}: ${text.error}`);
  const data = attachTableText(basename(file), text.value, request);
  return cli.planOf({
    positional: ["boosting"],
    values: new Map([...values, ["set", set], ["data", data]]),
    flags,
  });
}

function noteFaults(cli: CommandContext, plan: RunPlan, run: Run): void {
  const { nowUs } = run.world;
  const inputs = plan.inputs.filter(({ atUs }) => atUs <= nowUs);
  for (const text of cli.notesOf({ ...plan, inputs, untilUs: nowUs }, outcomesOf(run), run)) note(text);
  const late = plan.inputs.length - inputs.length;
  if (late > 0)
    note(
      `the training ended at ${nowUs / SECOND_US} s of virtual time, before ${late} of the plan's ${pluralize(plan.inputs.length, "action")}; --set levelMs=100 slows it down`,
    );
}

async function deliver(
  cli: CommandContext,
  run: Run,
  outputs: Outputs,
  { tableNotes, isJson }: { readonly tableNotes: readonly string[]; readonly isJson: boolean },
): Promise<number> {
  const { nodes } = run.world;
  const result = trainingResult(nodes) ?? mistake("a finished training has been tested");
  const reading = readBoosting(nodes) as BoostingReading;
  // The files come first: a reader of the report may close the pipe.
  for (const [path, format] of outputs) {
    const file = exportOf(run, (await cli.loadFolderFormat(format)) ?? format);
    if (!file.ok) throw new Error(file.error);
    await writeAtomically(path, [file.value.bytes ?? file.value.text]);
  }
  const lines = isJson
    ? [JSON.stringify({ ...result, notes: [...result.notes, ...tableNotes] })]
    : [...headLines(result, reading), "", ...reportLines(result.report)];
  process.stdout.write(`${lines.join("\n")}\n`);
  for (const path of outputs.keys()) process.stderr.write(`wrote ${path}\n`);
  return 0;
}

function headLines(result: TrainingResult, reading: BoostingReading): readonly string[] {
  const { task, hyperparameters, shards, takeovers, bestRounds } = reading;
  const { depth, learningRate, l2 } = hyperparameters;
  const [validation, test] = [result.validation, result.test].map((score) =>
    metricText(result.metric, score),
  );
  const trees = result.model === "linear" ? "Trees that were tried, and not kept" : "Trees";
  return [
    `${METRIC_TITLES[result.metric]} ${test} on the test rows, ${validation} on the validation rows${otherSplitsText(result.report)}`,
    `Rows: ${task.train.length} training, ${task.validation.length} validation, ${task.test.length} test; columns: ${task.columns.length}`,
    `${trees}: rounds ${bestRounds}, depth ${depth}, learning rate ${learningRate}, L2 ${l2}; agents ${shards.length}, shard takeovers ${takeovers}`,
    `Model: ${result.report.model}${reading.refitted === null ? "" : `, refitted on all ${task.frame.rows} rows after the test`}`,
  ].map(printable);
}

// Runs a training to its end, and shows its progress on standard error.

/** A log, unlike a terminal, keeps every line. */
const LOG_EVERY_MS = 10_000;

/** Why the training did not finish, if it did not. */
function runTraining(run: Run): string | undefined {
  const progress = startReporting();
  const problem = runToEnd(run, progress.show);
  progress.clear();
  return problem;
}

/** A terminal gets one line that is redrawn. Anything else gets a line for each phase, and one more now and then. */
function startReporting(): { readonly show: (reading: BoostingReading) => void; readonly clear: () => void } {
  const line = startLine();
  let [phase, dueMs] = ["", 0];
  return {
    show(reading) {
      if (process.stderr.isTTY) return line.draw(() => progressText(reading));
      if (reading.phase === "done" || (reading.phase === phase && performance.now() < dueMs)) return;
      [phase, dueMs] = [reading.phase, performance.now() + LOG_EVERY_MS];
      process.stderr.write(`${progressText(reading)}\n`);
    },
    clear: line.clear,
  };
}
