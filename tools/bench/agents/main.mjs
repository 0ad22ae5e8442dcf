// `npm run bench:agents`: what a user's own agents cost against the landing run.
import { runBundled } from "../run-bundled.mjs";

process.exitCode = await runBundled("agents");
