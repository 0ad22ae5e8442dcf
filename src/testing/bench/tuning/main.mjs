// `npm run bench -- tuning [OPTIONS]`: how well the agents tune the running system. The exit code is 1 when a row fails.
import { runBundled } from "../run-bundled.mjs";

process.exitCode = await runBundled("tuning", ["worker"]);
