/** Users' CSV files as learning tasks. It brings papaparse, so the page loads it only when there is a file. */

export { headerSettingOf, linesFoundIn, type TableLines, withChosenLines } from "./chosen-lines.ts";
export type { RowBatch } from "./frame-reader.ts";
export { FrameReader } from "./frame-reader.ts";
export type { NewFileOptions } from "./new-layout.ts";
export type { ColumnPreview, TablePreview } from "./preview.ts";
export { previewOf } from "./preview.ts";
export type { OutOfRange } from "./ranges.ts";
export type { Table } from "./read-table.ts";
export { readTable, sizeProblem } from "./read-table.ts";
export { readTableTask } from "./table-task.ts";
export { sheetFitOf, tidyTable } from "./tidy.ts";
