// Accessibility violations found by axe, in both themes, on every route and dialog that its browser test visits.

import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { runSpecs } from "../../../../tools/test/e2e.mjs";
import { countPlaywright, readReport } from "../../../../tools/test/test-report.mjs";

/** @returns {Promise<import("./main.mjs").Row>} */
export async function axeGoal() {
  const folder = mkdtempSync(join(tmpdir(), "mabeam-live-"));
  const file = join(folder, "report.json");
  const code = await runSpecs(["--grep", "axe finds nothing", "--reporter=json"], {
    PLAYWRIGHT_JSON_OUTPUT_FILE: file,
  });
  const { passed, failed } = countPlaywright(readReport(file), code);
  rmSync(folder, { recursive: true });
  const measured = failed === 0 ? `none, ${passed} tests` : `in ${failed} of ${passed + failed} tests`;
  return {
    table: "Goals",
    name: "Accessibility violations (axe)",
    cells: ["0", measured],
    holds: failed === 0,
  };
}
