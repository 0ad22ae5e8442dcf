/** `export SCENARIO --format F`: a run, or a replayed journal, as a file for another program. */

import { existsSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { ExportFile } from "../analysis/exports/export-format.ts";
import { ALL_EXPORTS, exportRun, findExport } from "../analysis/exports/exports.ts";
import { err, type Result } from "../engine/base/index.ts";
import { FILE_OPTIONS } from "./file-parameters.ts";
import { userPath } from "./files.ts";
import { notesOf, openPlan, PLAN_USAGE, planOf, runPlan } from "./run-plan.ts";
import { fail, messageOf, note, type ParsedOptions, parseOptions, type Subcommand } from "./subcommand.ts";

const FORMATS = ALL_EXPORTS.map(({ id, opensIn }) => `  ${id.padEnd(24)}${opensIn}`).join("\n");

const USAGE = `usage: npm run -s cli -- export SCENARIO --format FORMAT [options]

  --format FORMAT   what to write; see below
  --out FILE        write to this file instead of standard output; for a folder, use the format's default file name
${PLAN_USAGE}

Formats:
${FORMATS}

The same run gives the same bytes. Traces contain the newest events and state how many older ones were omitted.
Exit code 0 when written, 1 when the file cannot be written, 2 for a usage error.`;

const OPTIONS = {
  values: ["format", "out", "seed", "until", "input", "faults", ...Object.keys(FILE_OPTIONS)],
  lists: ["set", "defect"],
  flags: ["no-limits", "allow-code"],
  takesScenario: true,
};

export const exportCommand: Subcommand = {
  name: "export",
  summary: "export a run: replay page, Perfetto, ShiViz, CSV, Prometheus, OTLP",
  usage: USAGE,
  async run(args) {
    const parsed = parseOptions(args, OPTIONS);
    if (!parsed.ok) return fail(parsed.error);
    const file = writeExport(parsed.value);
    if (!file.ok) return fail(file.error);
    return deliver(file.value, parsed.value.values.get("out"));
  },
};

function writeExport(options: ParsedOptions): Result<ExportFile> {
  const id = options.values.get("format");
  if (id === undefined)
    return err(`--format is missing; known: ${ALL_EXPORTS.map((known) => known.id).join(", ")}`);
  const format = findExport(id);
  if (!format.ok) return format;
  const plan = planOf(options);
  if (!plan.ok) return plan;
  const run = openPlan(plan.value, { checks: true });
  runPlan(run, plan.value);
  for (const text of notesOf(plan.value, run.skipped)) note(text);
  return exportRun(run, id);
}

function deliver({ fileName, text }: ExportFile, out: string | undefined): number {
  if (out === undefined) {
    process.stdout.write(text);
    return 0;
  }
  const path = pathOf(userPath(out), fileName);
  try {
    writeFileSync(path, text);
  } catch (error) {
    process.stderr.write(`cannot write ${path}: ${messageOf(error)}\n`);
    return 1;
  }
  process.stderr.write(`wrote ${path}\n`);
  return 0;
}

/** In a folder the format's own file name, otherwise the path as it stands. */
function pathOf(out: string, fileName: string): string {
  return existsSync(out) && statSync(out).isDirectory() ? join(out, fileName) : out;
}
