/**
 * A node has one accelerator, which runs one batch at a time for both versions. Its graph has a fixed shape, so a
 * batch is padded to `serving.batch_size`, and an empty row costs as much as a real one.
 *
 * A batch takes {@value BATCH_US}, plus {@value ROW_US} and the model's arithmetic for each row. These times are chosen, not
 * measured. Small batches answer sooner, and large ones serve more requests a second, so no fixed size suits both normal
 * traffic and a surge.
 *
 * @reference parameters Serving: settings
 */

import { virtualDurationUs } from "#ml/learning/index.ts";

/** Launching the graph, and copying to and from the device. */
const BATCH_US = 22_000;
/** Stands for a model of production size. The arithmetic of the real, small one comes on top. */
const ROW_US = 2_000;
const FLOPS_PER_SECOND = 100_000_000;

export function batchCostUs(paddedRows: number, flopsPerRow = 0): number {
  return BATCH_US + ROW_US * paddedRows + virtualDurationUs(flopsPerRow * paddedRows, FLOPS_PER_SECOND);
}
