/** A Node worker thread that runs blocks of seeds. */

import { parentPort } from "node:worker_threads";
import { loadSimd } from "../../host/load-simd.ts";
import { inheritCode } from "../code-file.ts";
import { type Block, carryOut } from "./block.ts";

await loadSimd();
await inheritCode();
parentPort?.on("message", (block: Block) => parentPort?.postMessage(carryOut(block)));
