/** A Node worker thread that checks parts of chapters against their runs. */

import { loadSimd } from "#worker/load-simd.ts";
import { serveCalls } from "../thread.ts";

const [{ runCheckJob }] = await Promise.all([
  import("#course/chapters/checker/check-chapters.ts"),
  loadSimd(),
]);
serveCalls({ run: runCheckJob });
