// @module-tag slow

import { globSync } from "node:fs";
import { expect, it } from "vitest";
import { runCommand } from "./commands.mjs";
import { FULL, gateSuite, QUICK } from "./suites.mjs";

async function listFiles({ main }) {
  const projects = main
    .filter((command) => command.startsWith("vitest"))
    .join(" ")
    .match(/--project=\S+/g);
  const { output } = await runCommand(`vitest list --filesOnly ${projects.join(" ")}`, { captures: true });
  return output.match(/(?<=^\[\S+\] ).*/gm).sort();
}

it("the full suite has each test file outside the soak once, and the gate lacks only long ones", async () => {
  const all = globSync("{src,tools}/**/*.test.*")
    .map((file) => file.replaceAll("\\", "/"))
    .filter((file) => !file.includes(".soak.test."));
  expect(await listFiles(FULL)).toEqual(all.sort());
  const gate = await listFiles({ main: [...QUICK.main, ...gateSuite([]).main] });
  expect(all.filter((file) => !gate.includes(file) && !file.includes(".long.test."))).toEqual([]);
  expect(gate).toContain("src/cli/campaign/regressions.long.test.ts");
});

it("a change adds the long tests and specs of its folder to the gate, and one of the kernel adds none", () => {
  expect(gateSuite(["src/scenarios/federated/checkers.ts"]).main.slice(2)).toEqual([
    expect.stringMatching(/^playwright .* e2e\/scenarios\/federated.spec.ts$/),
    expect.stringMatching(/^vitest .* src\/scenarios\/federated\/federated.long.test.ts$/),
  ]);
  expect(gateSuite(["src/beam/kernel/kernel.ts"])).toEqual(gateSuite([]));
});
