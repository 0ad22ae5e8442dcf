/** A link holds only a file's name and hash. The name records the chosen lines, so that the file can be read alike again. */

import type { TableLines } from "../../platform/mabeam/tables/index.ts";

const SUFFIX = /\.lines-(\d{1,5})(?:-(\d{1,5}))?$/;

/**
 * The last line that can be chosen for the names or the first row.
 * @limit Tables
 */
export const CHOSEN_LINE_MAX = 10_000;

export function nameWithLines(name: string, lines: TableLines | undefined): string {
  const suffix = lines === undefined ? "" : `.lines-${[lines.header, lines.data ?? []].flat().join("-")}`;
  return name.replace(SUFFIX, "") + suffix;
}

export function linesInName(name: string): TableLines | undefined {
  const [, header, data] = SUFFIX.exec(name) ?? [];
  return header === undefined ? undefined : { header: Number(header), data: data ? Number(data) : undefined };
}
