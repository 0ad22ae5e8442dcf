// Needs `elixir` on PATH; `npm run test:long` installs it when it is missing.

import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { measureImpacts } from "./model/crash-impact.ts";
import { readTreeText } from "./model/read-tree.ts";
import { ownTree } from "./scenarios/index.ts";

test("killing each child of a dumped application restarts and stops the same processes in Elixir and here", () => {
  const folder = mkdtempSync(join(tmpdir(), "mabeam-tree-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const dump = join(folder, "tree.json");
  const args = ["src/features/own-tree/real-application.exs", "public/dump_tree.exs", dump];
  const real = execFileSync("elixir", args, { encoding: "utf8", timeout: 100_000 }).trim().split("\n");
  const tree = readTreeText(readFileSync(dump, "utf8"));
  if (!tree.ok) throw new Error(tree.error);
  const simulated = measureImpacts(ownTree, tree.value)
    .slice(1)
    .map(({ id, restarts, stops }) => `${id};${restarts.toSorted()};${stops.toSorted()}`);
  expect(real).toHaveLength(17);
  expect(simulated.toSorted()).toEqual(real.toSorted());
});
