/**
 * How long a batch occupies a node's accelerator. Its graph has a fixed shape, so a batch is padded to the configured size
 * and an empty row costs as much as a real one. Small batches answer sooner, and large ones serve more requests a second.
 */

import { virtualDurationUs } from "../../../platform/mabeam/learning/index.ts";

/** Launching the graph, and copying to and from the device. */
const BATCH_US = 22_000;
/** Stands for a model of production size. The arithmetic of the real, small one comes on top. */
const ROW_US = 2_000;
const FLOPS_PER_SECOND = 100_000_000;

export function batchCostUs(paddedRows: number, flopsPerRow = 0): number {
  return BATCH_US + ROW_US * paddedRows + virtualDurationUs(flopsPerRow * paddedRows, FLOPS_PER_SECOND);
}
