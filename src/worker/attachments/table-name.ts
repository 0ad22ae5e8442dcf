/** A link holds only a file's name and hash. The name records the user's choices, so that the file can be read alike again. */

import { findEncoding } from "#beam/base/index.ts";
import { READING_SUFFIXES } from "#beam/world/attachments.ts";
import type { TableLines } from "#ml/tables/index.ts";

/** What the user has chosen about reading a table's file. */
export interface ReadingChoice {
  /** They take the place of the setting `header`. Without them, the lines are detected. */
  readonly lines?: TableLines | undefined;
  /** A standard name, such as `windows-1251`. Without it, the file is UTF-8. */
  readonly encoding?: string | undefined;
}

/**
 * The last line that can be chosen for the names or the first row.
 * @limit Tables
 */
export const CHOSEN_LINE_MAX = 10_000;

export function nameWithChoice(name: string, { lines, encoding }: ReadingChoice): string {
  const ofEncoding = encoding === undefined ? "" : `.encoding-${encoding}`;
  const ofLines = lines === undefined ? "" : `.lines-${[lines.header, lines.data ?? []].flat().join("-")}`;
  return name.replace(READING_SUFFIXES, "") + ofEncoding + ofLines;
}

export function readChoiceInName(name: string): ReadingChoice {
  const [, encoding, header, data] = READING_SUFFIXES.exec(name) ?? [];
  const lines =
    header === undefined ? undefined : { header: Number(header), data: data ? Number(data) : undefined };
  return { lines, encoding: encoding && findEncoding(encoding) };
}
