/** A Node worker thread that runs blocks of seeds. */

import { loadSimd } from "../../host/load-simd.ts";
import { inheritCode } from "../code-file.ts";
import { carryOut } from "./block.ts";
import { serveCalls } from "../thread.ts";

await loadSimd();
await inheritCode();
serveCalls(carryOut);
