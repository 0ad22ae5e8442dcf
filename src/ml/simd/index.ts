/**
 * Installs SIMD training, evaluation and histograms for this thread. Load it when idle: until then, and without WebAssembly, the
 * plain code gives the same bits.
 */

import { accumulateIn } from "../boosting/index.ts";
import { computeIn } from "../learning/index.ts";
import code from "./assembly/index.ts?assembled";
import { simdAccumulator } from "./simd-accumulator.ts";
import { type SimdCode, SimdWorkspace } from "./simd-workspace.ts";

const IMPORTS = { env: { abort() {} } };

export async function computeInSimd(): Promise<void> {
  const loaded = await instantiate();
  if (loaded === undefined) return;
  const simd = loaded.instance.exports as unknown as SimdCode;
  computeIn((shape, capacity) => new SimdWorkspace(simd, shape, capacity));
  const another = (): unknown => new WebAssembly.Instance(loaded.module, IMPORTS).exports;
  accumulateIn((binned) => simdAccumulator(another, binned));
}

/** Undefined where WebAssembly is missing, too old for SIMD, or forbidden by the host of the page. */
export async function instantiate(): Promise<WebAssembly.WebAssemblyInstantiatedSource | undefined> {
  const bytes = Uint8Array.from(atob(code), (letter) => letter.charCodeAt(0));
  try {
    return await WebAssembly.instantiate(bytes, IMPORTS);
  } catch {
    return undefined;
  }
}
