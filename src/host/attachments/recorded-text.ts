/** Finds the text that a link or journal names by its hash, in a file that the user gives again. */

import { contentHashOf, fileNameOf } from "../../engine/world/attachments.ts";
import type { Parameters } from "../../engine/world/scenario.ts";
import { tidyTable } from "../../platform/mabeam/tables/index.ts";
import { attachmentOf } from "./reference.ts";
import { fileTextOf, tableTextOf } from "./table-file.ts";
import { linesInName } from "./table-name.ts";

/** A run names neither the sheet nor the release that read it, so each is tried. Undefined if it is another file. */
export async function recordedTextOf(
  bytes: Uint8Array,
  reference: string,
  { target = "", header = "auto" }: Parameters,
): Promise<string | undefined> {
  const isSame = (text: string): boolean =>
    contentHashOf(attachmentOf("", text).reference) === contentHashOf(reference);
  const first = await fileTextOf(bytes, {});
  if (!first.ok) return undefined;
  const lines = linesInName(fileNameOf(reference));
  for (const sheet of first.value.workbook?.sheets ?? [undefined]) {
    const untidied = await fileTextOf(bytes, { sheet, reader: 1 });
    if (untidied.ok && isSame(untidied.value.text)) return untidied.value.text;
    const shown = await fileTextOf(bytes, { sheet, reader: 2 });
    // The page takes a file in before the target and the header are chosen.
    for (const request of [
      { target: String(target), header: String(header) },
      { target: "", header: String(header) },
      { target: "", header: "auto" },
    ]) {
      const earlier = shown.ok ? tidyTable(shown.value.text, request.target, request.header, 2) : undefined;
      if (earlier !== undefined && isSame(earlier.text)) return earlier.text;
      const read = await tableTextOf(bytes, { ...request, sheet, lines });
      if (read.ok && isSame(read.value.text)) return read.value.text;
    }
  }
  return undefined;
}
