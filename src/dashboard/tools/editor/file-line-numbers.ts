/** Numbers the lines of each file in a project's bundle from 1, as errors and findings do. */

import type { EditorState, Extension, Text } from "@codemirror/state";
import { lineNumbers } from "@codemirror/view";
import { fileOffsetsOf } from "#elixir/project/bundle.ts";

const markersByText = new WeakMap<Text, readonly number[]>();

/** A line that starts a file has no number. */
function formatNumber(line: number, { doc }: EditorState): string {
  const markers = markersByText.get(doc) ?? [...fileOffsetsOf("", doc.toString()).values()];
  markersByText.set(doc, markers);
  const start = markers.reduce((last, marker) => (marker <= line && marker > last ? marker : last), 0);
  return start === line ? "" : String(line - start);
}

export const FILE_LINE_NUMBERS: Extension = lineNumbers({ formatNumber });
