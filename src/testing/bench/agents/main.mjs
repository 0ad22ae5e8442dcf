// `npm run bench -- agents`: compares the processor time of a user's own agents with that of the landing page's run.
import { runBundled } from "../run-bundled.mjs";

process.exitCode = await runBundled("agents");
