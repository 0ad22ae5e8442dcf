/** A solution or a lab as a file. */

import { readText } from "#api/node/files.ts";
import { normaliseText, ok, type Result } from "#beam/base/index.ts";
import { fileNameOf } from "#beam/world/attachments.ts";
import { attachmentOf } from "#worker/attachments/reference.ts";
import type { UserCode } from "#worker/user-code.ts";

/**
 * Size of a solution, with all its files.
 *
 * @limit Hand-ins
 */
export const SOURCE_BYTES_MAX = 1_000_000;
export const SOLUTION_EXTENSIONS = ".ts, .js, .ex or .exs";

/** Notepad and some browsers add `.txt`, and the number of a repeated download or upload then stands before that. */
export function withoutAddedTxt(name: string): string {
  return name.replace(/(?<=\.(m?[jt]s|exs?))( ?\(\d+\)|[ -]\d+)?\.txt$/i, "");
}

export function isSolutionName(name: string): boolean {
  return /\.(m?[jt]s|exs?)$/i.test(withoutAddedTxt(name));
}

export const TOO_LARGE = `larger than the limit of ${SOURCE_BYTES_MAX / 1e6} MB`;

export function readSource(path: string): Result<UserCode> {
  const text = readText(path, SOURCE_BYTES_MAX);
  return text.ok
    ? ok({ fileName: solutionNameOf(path), text: normaliseText(text.value) })
    : { ...text, error: text.error.replace(/ \(--no-limits.*/, "") };
}

/** The name that a journal records, since it can change a run. There, `.lab.ts` marks the lab. */
export function solutionNameOf(path: string): string {
  return fileNameOf(attachmentOf(withoutAddedTxt(path), "").reference).replace(/\.(lab\.ts)$/i, "_$1");
}
