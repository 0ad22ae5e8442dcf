/** A Node worker thread as a pool worker, running the same experiment host as the page. */

import { parentPort } from "node:worker_threads";
import { ensure } from "#beam/base/index.ts";
import { loadSimd } from "#worker/load-simd.ts";
import { progressReporter } from "#worker/remote-worker.ts";
import { inheritCode } from "../code-file.ts";
import { serveCalls } from "../thread.ts";
import { createNodeHost } from "./node-host.ts";

await loadSimd();
await inheritCode();
serveCalls(createNodeHost(progressReporter(ensure(parentPort, "this is a worker thread"))));
