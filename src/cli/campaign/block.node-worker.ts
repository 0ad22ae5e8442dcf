/** A Node worker thread that runs blocks of seeds. */

import { loadSimd } from "#worker/load-simd.ts";
import { inheritCode } from "../code-file.ts";
import { serveCalls } from "../thread.ts";
import { carryOut } from "./block.ts";

await loadSimd();
await inheritCode();
serveCalls({ run: carryOut });
