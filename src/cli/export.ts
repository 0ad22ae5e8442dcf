/** `export SCENARIO --format F`: a run, or a replayed journal, as a file for another program. */

import { existsSync, mkdirSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { type ExportFormat, fileNameOf } from "#analysis/exports/export-format.ts";
import { type FormatFacts, isModelFormat } from "#analysis/exports/formats.ts";
import { mlflowFiles } from "#analysis/exports/mlflow.ts";
import { exportMlflow, mlflowFolderName, whyNoModel } from "#analysis/exports/model-exports.ts";
import { RunArchive } from "#analysis/exports/run-archive.ts";
import { outcomesOf } from "#analysis/run/input-outcomes.ts";
import type { Run } from "#analysis/run/run.ts";
import { claimFilesIn, isFolder, namesFolder, outputFolder, outputPath, userPath } from "#api/node/files.ts";
import { PLAN_USAGE } from "#api/node/run-options.ts";
import {
  type CommandBody,
  durationOption,
  fail,
  messageOf,
  note,
  type ParsedOptions,
  parseOptions,
} from "#api/node/subcommand.ts";
import { err, type Result } from "#beam/base/index.ts";
import { ALL_FORMATS } from "#catalog/export-formats.ts";
import { loadFolderFormat } from "#catalog/load-format.ts";
import { exportOf } from "#worker/run-export.ts";
import { INCLUDE_PRIVATE, noteExportLeavesOut } from "./private-files.ts";
import { notesOf, openPlan, planOf, planOptions, runPlan } from "./run-plan.ts";
import { reportFailure } from "./run-verdict.ts";

const FORMAT_IDS = ALL_FORMATS.map(({ id }) => id);
const TRACE_IDS = ALL_FORMATS.filter(({ holds }) => holds === "trace").map(({ id }) => id);
const FORMATS = ALL_FORMATS.map(({ id, opensIn }) => `  ${id.padEnd(24)}${opensIn}`).join("\n");

const USAGE = `usage: mabeam export SCENARIO --format FORMAT [options]

  --format FORMAT   what to write; see below
  --out FILE        write to this file instead of standard output; a folder, or a name that ends in /, gets a file with
                    the format's default name (mlflow writes a folder, or a zip if FILE ends in .zip)
  --include-private embed your table and the project's git-ignored files in a journal. In html and traces, keep the
                    values of events although the run has read a git-ignored file
  --from TIME       begin a trace at this virtual time (default 0s); ShiViz draws only some thousands of events
${PLAN_USAGE}

Formats:
${FORMATS}

The same run gives the same bytes. A file has every sample and event of the run, or is refused.
Exit code 0 when written. 1 when writing failed, or when the run failed as for run: the verdict then goes to standard error,
and the file ends where the run stopped. 2 for a usage error, such as an --out that cannot be written or that the command reads.`;

const OPTIONS = planOptions({ values: ["format", "out", "from"], flags: [INCLUDE_PRIVATE] });

export const exportCommand: CommandBody = {
  usage: USAGE,
  async run(args) {
    const parsed = parseOptions(args, OPTIONS);
    if (!parsed.ok) return fail(parsed.error);
    const { values } = parsed.value;
    const [id, out] = [values.get("format"), values.get("out")];
    if (id === undefined) return fail(`--format is missing; known: ${FORMAT_IDS.join(", ")}`);
    const isFolderWanted = id === "mlflow" && !/\.zip$/i.test(out ?? "");
    const isIntoFolder = isFolderWanted || (out !== undefined && namesFolder(out));
    const checked = isIntoFolder ? outputFolder("out", out ?? ".") : outputPath("out", out);
    if (!checked.ok) return fail(checked.error);
    const format = ALL_FORMATS.find((one) => one.id === id);
    if (format === undefined) return fail(`there is no format "${id}"; known: ${FORMAT_IDS.join(", ")}`);
    const plan = await planOf(parsed.value);
    if (!plan.ok) return fail(plan.error);
    const fromUs = traceStartOf(values, format, plan.value.untilUs);
    if (!fromUs.ok) return fail(fromUs.error);
    const ofFolder = await loadFolderFormat(id);
    const run = openPlan(plan.value, {
      checks: true,
      ...(format.holds && { archive: new RunArchive(format, fromUs.value) }),
    });
    const problem = (isModelFormat(id) ? whyNoModel : ofFolder?.whyUnavailable)?.(run.world.scenario);
    if (problem !== undefined) return fail(problem);
    const includesPrivate = parsed.value.flags.has(INCLUDE_PRIVATE);
    const deliver = isFolderWanted
      ? prepareFolder(run, out)
      : prepareFile(run, ofFolder ?? format, out, includesPrivate);
    runPlan(run, plan.value);
    for (const text of notesOf(plan.value, outcomesOf(run), run)) note(text);
    if (!includesPrivate) noteExportLeavesOut(run.world, id);
    const code = deliver();
    return reportFailure(run, plan.value) ? 1 : code;
  },
};

function traceStartOf(values: ParsedOptions["values"], format: FormatFacts, untilUs: number): Result<number> {
  if (values.has("from") && format.holds !== "trace")
    return err(`--from applies only to a trace: ${TRACE_IDS.join(", ")}`);
  const fromUs = durationOption(values, "from", "0s");
  return fromUs.ok && fromUs.value > untilUs ? err("--from lies after the end of the run (--until)") : fromUs;
}

/** Writes the finished run, and returns the exit code. Its files are chosen and claimed before the run starts. */
type Deliver = () => number;

function prepareFile(
  run: Run,
  format: FormatFacts | ExportFormat,
  out: string | undefined,
  includesPrivate: boolean,
): Deliver {
  // Binary data would garble a terminal.
  const isPrinted = out === undefined && !(isModelFormat(format.id) && process.stdout.isTTY);
  const [given, fileName] = [userPath(out ?? "."), fileNameOf(run, format.ending)];
  const isNamed = !namesFolder(out ?? ".");
  if (!isPrinted && !isNamed) claimFilesIn("out", given, [fileName]);
  const path = isNamed ? given : join(given, fileName);
  return () => {
    const file = exportOf(run, "write" in format ? format : format.id, includesPrivate);
    if (!file.ok) return fail(file.error);
    const content = file.value.bytes ?? file.value.text;
    if (isPrinted) {
      process.stdout.write(content);
      return 0;
    }
    return writeTo(path, () => {
      mkdirSync(dirname(path), { recursive: true });
      writeFileSync(path, content);
    });
  };
}

function prepareFolder(run: Run, out: string | undefined): Deliver {
  const given = userPath(out ?? ".");
  const isParent = isFolder(given) && !existsSync(join(given, "MLmodel"));
  const path = isParent ? join(given, mlflowFolderName(run)) : given;
  claimFilesIn("out", path, Object.keys(mlflowFiles(new Uint8Array(), {})));
  return () => {
    const folder = exportMlflow(run);
    if (!folder.ok) return fail(folder.error);
    return writeTo(path, () => {
      for (const [name, bytes] of Object.entries(folder.value.files)) {
        mkdirSync(dirname(join(path, name)), { recursive: true });
        writeFileSync(join(path, name), bytes);
      }
    });
  };
}

function writeTo(path: string, write: () => void): number {
  try {
    write();
  } catch (error) {
    process.stderr.write(`cannot write ${path}: ${messageOf(error)}\n`);
    return 1;
  }
  process.stderr.write(`wrote ${path}\n`);
  return 0;
}
