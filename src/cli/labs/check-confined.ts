/** Checks one solution in a confined process. */

import { fileURLToPath } from "node:url";
import type { LabFailure } from "#analysis/labs/results.ts";
import { messageOf } from "#api/node/subcommand.ts";
import { journalOfFailure } from "#worker/labs/lab-files.ts";
import type { UserCode } from "#worker/user-code.ts";
import type { Limits } from "../confine/command.ts";
import { type Ending, OUTPUT_MB_MAX, runConfined } from "../confine/run-confined.ts";
import type { OpenLab } from "./open-lab.ts";
import { printable } from "./printable.ts";
import { type CheckRequest, type ChildMessage, parseMessage, type Seeds } from "./protocol.ts";
import { type Problem, type Report, reportOf, reportOfProblem } from "./report.ts";

export interface Checking {
  readonly lab: OpenLab;
  readonly seeds: Seeds;
  /** How many printed lines each stage reports; default: none. */
  readonly prints?: number;
  readonly limits: Limits;
  /** The wall clock, which a test replaces. */
  readonly readWallS?: () => number;
  /** Whether journals embed hidden and git-ignored files. */
  readonly includesPrivate?: boolean | undefined;
}

/** Beside the bundle of the program (tools/build/node-bundle.mjs). */
const ENTRY = "check.node-worker.js";

/** Processor time for Node's own start. */
const START_S = 30;

/** Never rejects: a failure of the grader is a report without a score. */
export async function checkConfined(
  { lab, seeds, limits, prints = 0, readWallS = process.uptime }: Checking,
  solution: UserCode,
  onProgress?: (progress: Extract<ChildMessage, { type: "progress" }>) => void,
  entry = fileURLToPath(new URL(ENTRY, import.meta.url)),
): Promise<Report> {
  const refuse = (problem: Problem): Report => reportOfProblem(lab.info, seeds, problem);
  if (solution.text.trim() === "") return refuse({ kind: "invalid", message: "the file is empty" });
  const request: CheckRequest = { lab: lab.file, solution, prints, ...seeds };
  let hasStarted = false;
  let last: ChildMessage | undefined;
  const onLine = (line: string): void => {
    last = parseMessage(line);
    hasStarted ||= last?.type === "started";
    if (last?.type === "progress") onProgress?.(last);
  };
  let ending: Ending;
  try {
    ending = await runConfined({
      entry,
      input: JSON.stringify(request),
      limits,
      startS: START_S,
      onLine,
      readWallS,
    });
  } catch (error) {
    return refuse(graderError(`the process could not be started: ${messageOf(error)}`));
  }
  if (ending.kind !== "finished") {
    if (!hasStarted)
      return refuse(graderError(`the process did not start (${ending.kind}): ${ending.detail}`));
    return refuse(problemOf(ending, limits, last?.type === "progress" ? `, in stage ${last.stage}` : ""));
  }
  return reportOfMessage(lab, seeds, last);
}

/** Judges the last message of a process that has ended by itself. */
export function reportOfMessage(lab: OpenLab, seeds: Seeds, last: ChildMessage | undefined): Report {
  const refuse = (problem: Problem): Report => reportOfProblem(lab.info, seeds, problem);
  if (last?.type === "invalid") return refuse({ kind: "invalid", message: last.message });
  if (last?.type === "error") return refuse(graderError(last.message));
  const report = last?.type === "result" ? reportOf(lab.info, seeds, last.stages) : undefined;
  if (report === undefined) return refuse(graderError("the process ended without a valid result"));
  const causes = report.stages.flatMap(({ failure }) => failure?.cause ?? []);
  const mistake = causes.find((cause) => isMistakeOfLab(cause, lab));
  return mistake === undefined ? report : refuse(graderError(mistake));
}

function graderError(message: string): Problem {
  return { kind: "grader-error", message: printable(message) };
}

/** A solution cannot end the process, signal it or write to its output. It can only use up a resource, or crash V8. */
function problemOf({ kind, detail }: Ending, { timeoutS, stallS, memoryMb }: Limits, where: string): Problem {
  if (kind === "timeout") return { kind, message: `stopped after ${timeoutS} s of processor time${where}` };
  if (kind === "stalled")
    return { kind: "timeout", message: `stopped after ${stallS} s of processor time in one run${where}` };
  if (kind === "starved") return graderError(`this machine was too busy to finish the check${where}`);
  if (kind === "memory") return { kind, message: `stopped at the memory limit of ${memoryMb} MB${where}` };
  if (kind === "crashed") return { kind, message: `the process crashed${where}: ${printable(detail)}` };
  const cause = kind === "output" ? `more than ${OUTPUT_MB_MAX} MB of output` : detail;
  return graderError(`the process ended early${where}: ${cause}`);
}

/**
 * Whether a run has failed because the lab's own code is broken. A client or a check that trips over a reply of the wrong
 * shape is not: it throws a TypeError, a RangeError or a SyntaxError, and the solution has earned that failure.
 */
function isMistakeOfLab(cause: string, { file }: OpenLab): boolean {
  const place = `${file.fileName.replaceAll(".", "\\.")}(:\\d+)?: `;
  const mistakes = [
    `^The run stopped with an error: (${place}|stage [^:]+: )`,
    `^The check \\S+ (must return a sentence|could not be evaluated: ${place}(?!(Type|Range|Syntax)Error))`,
    `^[^"]* ${place}(ReferenceError|\\S+ is not available in simulated code|.*, the language level of labs)`,
  ];
  return new RegExp(mistakes.join("|")).test(cause);
}

/** A journal is of no use without the lab and the solution, so it is not written if one of them must stay private. */
export function findPrivateFile(
  { lab, includesPrivate }: Checking,
  solution: { readonly privateFile?: string | undefined },
): string | undefined {
  return includesPrivate ? undefined : (lab.privateFile ?? solution.privateFile);
}

/** The attached files are the command's own copies, so a hand-in cannot put other code into a journal. */
export function journalText(
  failure: LabFailure,
  lab: OpenLab,
  solution: UserCode,
  includesPrivate = false,
): string {
  return `${JSON.stringify(journalOfFailure(failure, { lab: lab.file, solution }, includesPrivate), null, 2)}\n`;
}
