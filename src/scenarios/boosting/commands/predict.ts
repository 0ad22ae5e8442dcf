/** `predict MODEL FILE`: the rows of a CSV file with a model's predictions. */

import { outputPath } from "#api/node/files.ts";
import type { FolderCommandBody } from "#api/node/folder-command.ts";
import { fail, note, type ParsedOptions, parseOptions } from "#api/node/subcommand.ts";
import { LINE_OPTIONS, parseReadingChoice } from "#api/node/table-text.ts";
import { err, ok, pluralize, type Result } from "#beam/base/index.ts";
import { printable } from "#ml/scoring/index.ts";
import type { NewFileOptions } from "#ml/tables/index.ts";
import { MODEL_BYTES_MAX, type ModelFile } from "../model-file/model-file.ts";
import {
  forWorkbook,
  type PredictionSummary,
  predictCsv,
  sheetRequestOf,
} from "../model-file/predict-csv.ts";
import { readModelFile } from "../model-file/read-model.ts";
import {
  claimFiles,
  InputError,
  inputName,
  openTable,
  readWhole,
  writeAtomically,
  writeToStandardOutput,
} from "./streams.ts";

const USAGE = `usage: mabeam predict MODEL FILE [options]

Prints the rows of FILE as CSV, each with the prediction of a model that "mabeam train" wrote, and with a probability for
each class. FILE is .xlsx, or CSV of any length, which may be compressed with gzip, or be - for standard input.

Columns are found by name, in any order. FILE is refused if a column that the model uses is absent or wholly unreadable.
Unseen categories and single unreadable cells count as missing values, and are reported on standard error. So is a column
that lies far outside its training range or lacks a part of a date or time that the model uses, and the score if FILE has
the target.

  --out FILE        write to this file instead of standard output
  --sheet NAME      the sheet of a workbook, by name or number (default: the first with the model's columns)
  --decimal WORD    point or comma, if FILE leaves open what 1,234 means and differs in that from the training file
  --header          the first row holds names
  --no-header       it is data, in the column order of the training file
  --encoding NAME   the encoding of a CSV file that is not UTF-8, such as windows-1252, windows-1251 or utf-16le
  --header-line N   the names of the columns are in line N, and the lines above are skipped
  --data-line M     the data starts in line M; the names are in line 1 unless --header-line or --no-header is given
  --json            print one JSON object with the notes and the score; the rows then go only to --out

Exit code 0 when every row was written, 1 when writing failed, 2 for a usage error or a file that cannot be read.`;

export const predictCommand: FolderCommandBody = {
  usage: USAGE,
  async run(args) {
    const spec = {
      values: ["out", "sheet", "decimal", "header", "encoding", ...LINE_OPTIONS],
      flags: ["json"],
      takesScenario: true,
      takesSeveral: () => true,
    };
    const parsed = parseOptions(args, spec);
    if (!parsed.ok) return fail(parsed.error);
    const [modelPath, file, stray] = parsed.value.positional;
    if (stray !== undefined) return fail(`unexpected argument "${stray}"; predict takes MODEL and one FILE`);
    if (modelPath === undefined || file === undefined)
      return fail("predict needs a model and a CSV file, as in: mabeam predict model.json new.csv");
    const options = readingOptions(parsed.value);
    if (!options.ok) return fail(options.error);
    claimFiles([modelPath, file]);
    const out = outputPath("out", parsed.value.values.get("out"));
    if (!out.ok) return fail(out.error);
    const bytes = await readWhole(modelPath, MODEL_BYTES_MAX);
    if (!bytes.ok) return fail(bytes.error);
    const model = readModelFile(bytes.value);
    if (!model.ok) return fail(`${inputName(modelPath)}: ${model.error}`);
    return predictFile(
      model.value,
      file,
      { ...options.value, sheet: parsed.value.values.get("sheet") },
      { out: out.value, isJson: parsed.value.flags.has("json") },
    );
  },
};

function readingOptions({ values }: ParsedOptions): Result<NewFileOptions> {
  const decimal = values.get("decimal") ?? "auto";
  if (!["auto", "point", "comma"].includes(decimal))
    return err(`--decimal takes point or comma; got "${decimal}"`);
  const choice = parseReadingChoice(values, values.get("header"));
  if (!choice.ok) return choice;
  return ok({ decimal, ...choice.value, header: values.get("header") ?? "auto" });
}

async function predictFile(
  model: ModelFile,
  file: string,
  { sheet, ...options }: NewFileOptions & { readonly sheet: string | undefined },
  { out, isJson }: { readonly out: string | undefined; readonly isJson: boolean },
): Promise<number> {
  let summary: PredictionSummary | undefined;
  let sheetNotes: readonly string[] = [];
  async function* texts(): AsyncGenerator<string> {
    const { chunks, isWorkbook, notes } = await openTable(file, {
      ...sheetRequestOf(model, sheet),
      lines: options.lines,
    });
    sheetNotes = notes;
    const prediction = predictCsv(model, isWorkbook ? forWorkbook(options) : options);
    for await (const chunk of chunks) yield orThrow(prediction.push(chunk));
    const last = orThrow(prediction.end());
    summary = last.summary;
    yield last.text;
  }
  try {
    if (out !== undefined) await writeAtomically(out, texts());
    else if (isJson) for await (const _ of texts());
    else await writeToStandardOutput(texts());
  } catch (error) {
    if (error instanceof InputError) return fail(`${inputName(file)}: ${error.message}`);
    throw error;
  }
  if (model.training.warning !== undefined) note(`when it was trained: ${printable(model.training.warning)}`);
  if (summary === undefined) return 0;
  printSummary(summary, out);
  const { rows, notes, outOfRange, score = null } = summary;
  if (isJson)
    process.stdout.write(
      `${JSON.stringify({ rows, notes: [...notes, ...sheetNotes], outOfRange, score })}\n`,
    );
  return 0;
}

function orThrow<T>(result: Result<T>): T {
  if (!result.ok) throw new InputError(result.error);
  return result.value;
}

function printSummary({ rows, notes, score }: PredictionSummary, out: string | undefined): void {
  for (const text of notes) note(text);
  if (score !== undefined) {
    const label = score.metric === "r2" ? "R²" : "accuracy";
    process.stderr.write(`${label} ${score.value.toFixed(4)} on ${rowsText(score.rows)} with a target\n`);
  }
  if (out !== undefined) process.stderr.write(`wrote ${rowsText(rows)} to ${out}\n`);
}

function rowsText(rows: number): string {
  return pluralize(rows, "row");
}
