/** The two files of a lab's run: the solution is the file parameter `code`, and the lab the file parameter `lab`. */

import type { LabFailure } from "#analysis/labs/results.ts";
import { isReference } from "#beam/world/attachments.ts";
import type { Journal } from "#beam/world/journal.ts";
import { leaveOutIgnoredFiles } from "#beam/world/private-files.ts";
import type { Parameters } from "#beam/world/scenario.ts";
import { attachmentOf } from "../attachments/reference.ts";
import { CODE_PARAMETER, type UserCode } from "../user-code.ts";

export const LAB_PARAMETER = "lab";

const COMMENT_LINE = /^[ \t]*(?:\/\/|\*|#).*/gm;
const NAMES_ITS_LAB = [
  /\bdefineSolution\s*(?:<[^(]{0,200}>)?\(\s*["'`]([\w-]{1,50})["'`]/,
  /\buse[ (]+MABEAM\.Lab,[\s[]*id:\s*"([\w-]{1,50})"/,
];

export function labFileName(id: string): string {
  return `${id}.lab.ts`;
}

/** The reference of a run's lab, if it has one. */
export function labIn(parameters: Parameters | undefined): string | undefined {
  const value = parameters?.[LAB_PARAMETER];
  return isReference(value) ? value : undefined;
}

/** The lab that a solution in either language names, found without running it. */
export function labIdIn(solution: string): string | undefined {
  const code = solution.replace(COMMENT_LINE, "");
  // A lab's file holds its starters as text.
  if (/\bdefineLab\(/.test(code)) return undefined;
  return NAMES_ITS_LAB.map((pattern) => pattern.exec(code)?.[1]).find(Boolean);
}

/** It replays to the violation. The solution must have the name under which it was checked, since errors contain it. */
export function journalOfFailure(
  { run }: Pick<LabFailure, "run">,
  files: { readonly lab: UserCode; readonly solution: UserCode },
  includesPrivate = false,
): Journal {
  const code = attachmentOf(files.solution.fileName, files.solution.text).reference;
  const lab = attachmentOf(labFileName(run.scenario.replace(/^lab-/, "")), files.lab.text).reference;
  const { text } = files.solution;
  return {
    ...run,
    parameters: { ...run.parameters, [CODE_PARAMETER]: code, [LAB_PARAMETER]: lab },
    attachments: { [code]: includesPrivate ? text : leaveOutIgnoredFiles(text), [lab]: files.lab.text },
  };
}
