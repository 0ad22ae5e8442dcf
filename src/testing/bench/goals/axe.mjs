// Accessibility violations found by axe, in both themes, on every route and dialog that its browser test visits.

import { runCommand } from "../../../../tools/test/commands.mjs";

/** @returns {Promise<import("./main.mjs").Row>} */
export async function axeGoal() {
  const { passed, failed } = await runCommand("playwright test --grep axe.finds.nothing --reporter=null");
  const measured = failed === 0 ? `none, ${passed} tests` : `in ${failed} of ${passed + failed} tests`;
  return {
    table: "Goals",
    name: "Accessibility violations (axe)",
    cells: ["0", measured],
    holds: failed === 0,
  };
}
