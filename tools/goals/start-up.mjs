// `npm run bench:start -- FOLDER`: the time to the first live event of this build, as a ratio to that of another build's
// dist/ folder. Both are measured in one run, with the same server and browser.
import { existsSync } from "node:fs";
import { join, resolve } from "node:path";
import { chromium } from "playwright";
import { findBrowser, launchArguments, withoutCostlyFeatures } from "../browser.mjs";
import { dist, ensureBuilt } from "../build.mjs";
import { serve } from "../static-server.mjs";
import { startUpTimes } from "./live.mjs";

const [other] = process.argv.slice(2);
if (other === undefined || !["index.html", "assets"].every((name) => existsSync(join(other, name)))) {
  process.stderr.write("Name the dist/ folder of another build: npm run bench:start -- ../other/dist\n");
  process.exit(2);
}

await ensureBuilt();
const args = [...launchArguments(), withoutCostlyFeatures];
const browser = await chromium.launch({ executablePath: await findBrowser(), args });
const servers = await Promise.all([dist, resolve(other)].map((folder) => serve(folder, { port: 0 })));
const urls = servers.map(({ url }) => url);
try {
  for (const device of /** @type {const} */ (["phone", "desktop"])) {
    const [ownMs = Number.NaN, otherMs = Number.NaN] = await startUpTimes(browser, urls, device);
    const times = `${ownMs.toFixed(0)} ms against ${otherMs.toFixed(0)} ms`;
    process.stdout.write(`First live event, ${device}: ${times}, ratio ${(ownMs / otherMs).toFixed(2)}\n`);
  }
} finally {
  await browser.close();
  await Promise.all(servers.map((server) => server.close()));
}
