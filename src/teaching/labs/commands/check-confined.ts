/** Checks one solution in a confined process. */

import { fileURLToPath } from "node:url";
import type { Limits } from "../../../cli/confine/command.ts";
import { type Ending, OUTPUT_MB_MAX, runConfined } from "../../../cli/confine/run-confined.ts";
import type { UserCode } from "../../../host/user-code.ts";
import { journalOfFailure } from "../host/lab-files.ts";
import type { LabFailure } from "../model/results.ts";
import type { OpenLab } from "./open-lab.ts";
import { printable } from "./printable.ts";
import { type CheckRequest, type ChildMessage, parseMessage, type Seeds } from "./protocol.ts";
import { type Problem, type Report, reportOf, reportOfProblem } from "./report.ts";

export interface Checking {
  readonly lab: OpenLab;
  readonly seeds: Seeds;
  readonly limits: Limits;
}

/** Beside the bundle of the program (tools/node-bundle.mjs). */
const ENTRY = "check.node-worker.js";

export async function checkConfined(
  { lab, seeds, limits }: Checking,
  solution: UserCode,
  onProgress?: (progress: Extract<ChildMessage, { type: "progress" }>) => void,
): Promise<Report> {
  const refuse = (problem: Problem): Report => reportOfProblem(lab.info, seeds, problem);
  if (solution.text.trim() === "") return refuse({ kind: "invalid", message: "the file is empty" });
  const request: CheckRequest = { lab: lab.file, solution, ...seeds };
  let last: ChildMessage | undefined;
  const ending = await runConfined({
    entry: fileURLToPath(new URL(ENTRY, import.meta.url)),
    input: JSON.stringify(request),
    limits,
    onLine(line) {
      last = parseMessage(line);
      if (last?.type === "progress") onProgress?.(last);
    },
  });
  if (ending.kind !== "finished") {
    const where = last?.type === "progress" ? `, in stage ${last.stage}` : "";
    return refuse(problemOf(ending, limits, where));
  }
  if (last?.type === "error") return refuse({ kind: "invalid", message: last.message });
  const report = last?.type === "result" ? reportOf(lab.info, seeds, last.stages) : undefined;
  return report ?? refuse({ kind: "crashed", message: "the process ended without a valid result" });
}

function problemOf({ kind, detail }: Ending, { timeoutS, stallS, memoryMb }: Limits, where: string): Problem {
  if (kind === "timeout") return { kind, message: `stopped at the time limit of ${timeoutS} s${where}` };
  if (kind === "stalled")
    return { kind: "timeout", message: `stopped after ${stallS} s without finishing a run${where}` };
  if (kind === "memory") return { kind, message: `stopped at the memory limit of ${memoryMb} MB${where}` };
  const cause = kind === "output" ? `more than ${OUTPUT_MB_MAX} MB of output` : printable(detail);
  return { kind: "crashed", message: `the process ended early${where}: ${cause}` };
}

/** The attached files are the command's own copies, so a hand-in cannot put other code into a journal. */
export function journalText(failure: LabFailure, lab: OpenLab, solution: UserCode): string {
  return `${JSON.stringify(journalOfFailure(failure, { lab: lab.file, solution }), null, 2)}\n`;
}
