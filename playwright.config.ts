// How the browser tests run. Each test is in one project, by its tags.
//
// No test is left out by `.only`. Only the gate asks for a retry, because a test that passes at the second try may show a bug.
import { defineConfig } from "playwright/test";
import { launchArguments, withoutCostlyFeatures } from "./tools/browser.mjs";

// A service worker fetches some 600 files as it installs, and Playwright would follow each request. Without that,
// `setOffline` and routes do not reach a service worker, so a spec that goes offline also stops its host.
process.env["PLAYWRIGHT_DISABLE_SERVICE_WORKER_NETWORK"] = "1";

// A page lives for seconds, too short to repay early optimisation or a small heap. `mabeam engines` keeps V8's defaults.
const V8_FLAGS = [
  ...["--invocation-count-for-maglev=2500", "--invocation-count-for-turbofan=20000", "--no-flush-bytecode"],
  ...["--min-semi-space-size=8", "--no-parallel-scavenge", "--no-memory-reducer"],
];

export default defineConfig({
  testDir: "e2e",
  testMatch: "**/*.spec.ts",
  globalSetup: "./e2e/helpers/global-setup.ts",
  fullyParallel: true,
  forbidOnly: true,
  retries: 0,
  workers: 2,
  // These only end a test that hangs, so no spec sets its own. A wait ends as soon as its condition holds.
  timeout: 600_000,
  expect: { timeout: 120_000 },
  reporter: "list",
  use: {
    baseURL: process.env["E2E_BASE_URL"],
    headless: true,
    // Each test has an empty cache, so the server would compress every file again.
    extraHTTPHeaders: { "accept-encoding": "identity" },
    actionTimeout: 120_000,
    // Transitions are painted in software, and a click waits for their end. Specs of what moves switch this off.
    reducedMotion: "reduce",
    screenshot: "only-on-failure",
    // Recording a trace slows every test down; pass `--trace on` to look into one.
    trace: "off",
    // The offline cache has its own tests (e2e/app/offline.spec.ts).
    serviceWorkers: "block",
    launchOptions: {
      executablePath: process.env["CHROMIUM_PATH"],
      args: [
        ...launchArguments(),
        // Chromium would start a spare renderer for each test, and end it unused.
        `${withoutCostlyFeatures},SpareRendererForSitePerProcess`,
        `--js-flags=${V8_FLAGS.join(" ")}`,
      ],
    },
  },
  projects: [
    // Naming the file saves loading all other specs.
    { name: "smoke", grep: /@smoke/, testMatch: "pages/overview-faults.spec.ts" },
    { name: "gate", grep: /@gate/ },
    { name: "full", grepInvert: /@smoke|@gate/ },
  ],
});
