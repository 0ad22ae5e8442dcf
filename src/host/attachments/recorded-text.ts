/** Finds the text that a link or journal names by its hash, in a file that the user gives again. */

import { contentHashOf } from "../../engine/world/attachments.ts";
import type { Parameters } from "../../engine/world/scenario.ts";
import { tidyTable } from "../../platform/mabeam/tables/index.ts";
import { attachmentOf } from "./reference.ts";
import { fileTextOf } from "./table-file.ts";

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
  for (const sheet of first.value.workbook?.sheets ?? [undefined]) {
    const earlier = await fileTextOf(bytes, { sheet, ignoresFormats: true });
    if (earlier.ok && isSame(earlier.value.text)) return earlier.value.text;
    const read = await fileTextOf(bytes, { sheet });
    if (!read.ok) continue;
    // The page takes a file in before the target and the header are chosen.
    for (const [known, hasHeader] of [
      [target, header],
      ["", header],
      ["", "auto"],
    ]) {
      const { text } = tidyTable(read.value.text, String(known), String(hasHeader));
      if (isSame(text)) return text;
    }
  }
  return undefined;
}
