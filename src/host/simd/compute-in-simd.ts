/**
 * Installs SIMD training and evaluation for this thread. Load it when idle: until then, and without WebAssembly, the plain code
 * gives the same bits.
 */

import { computeIn } from "../../platform/mabeam/learning/index.ts";
import code from "./assembly/index.ts?assembled";
import { type SimdCode, SimdWorkspace } from "./simd-workspace.ts";

export async function computeInSimd(): Promise<void> {
  const simd = await instantiate();
  if (simd !== undefined) computeIn((shape, capacity) => new SimdWorkspace(simd, shape, capacity));
}

/** Undefined where WebAssembly is missing, too old for SIMD, or forbidden by the host of the page. */
export async function instantiate(): Promise<SimdCode | undefined> {
  const bytes = Uint8Array.from(atob(code), (letter) => letter.charCodeAt(0));
  try {
    const { instance } = await WebAssembly.instantiate(bytes, { env: { abort() {} } });
    return instance.exports as unknown as SimdCode;
  } catch {
    return undefined;
  }
}
