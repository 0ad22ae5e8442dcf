// @module-tag elixir
// Dumps real applications with `public/dump_tree.exs`, kills each process there and here, and compares the effects.

import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { runBinary } from "#testing/testkit/binary.ts";
import { measureImpacts } from "./model/crash-impact.ts";
import { readTreeText } from "./model/read-tree.ts";
import { processesOf } from "./model/tree.ts";
import { ownTree } from "./scenarios/index.ts";

/** What the script prints, and the tree that it has dumped. */
function dumpBy(script: string) {
  const folder = mkdtempSync(join(tmpdir(), "mabeam-tree-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const dump = join(folder, "tree.json");
  const args = [`src/scenarios/own-tree/${script}`, "public/dump_tree.exs", dump];
  const printed = execFileSync("elixir", args, { encoding: "utf8", timeout: 100_000 }).trim().split("\n");
  const tree = readTreeText(readFileSync(dump, "utf8"));
  if (!tree.ok) throw new Error(tree.error);
  return { printed, tree: tree.value };
}

test("killing each child of a dumped application restarts and stops the same processes in Elixir and here", () => {
  const { printed: real, tree } = dumpBy("real-application.exs");
  const simulated = measureImpacts(ownTree, tree)
    .slice(1)
    .map(({ id, restarts, stops }) => `${id};${restarts.toSorted()};${stops.toSorted()}`);
  expect(real).toHaveLength(17);
  expect(simulated.toSorted()).toEqual(real.toSorted());
});

test("evaluating a project gives the tree that Elixir starts", async () => {
  const { tree: real } = dumpBy("dump-project.exs");
  const { exitCode, stdout, stderr } = await runBinary(
    "export --tree src/scenarios/own-tree/project --until 1ms --format journal",
  );
  expect(exitCode, stderr).toBe(0);
  const { attachments } = JSON.parse(stdout);
  const evaluated = readTreeText(Object.values(attachments)[0]).value;
  expect(processesOf(real)).toHaveLength(13);
  expect(evaluated.children).toEqual(real.children);
  expect([evaluated.strategy, evaluated.intensity]).toEqual([real.strategy, real.intensity]);
});

test("the dump sends nothing but one system message to each supervisor, and notes what it cannot read", () => {
  const { printed, tree } = dumpBy("odd-supervisors.exs");
  expect(printed).toEqual([
    "refused: Settings is not an OTP or Elixir supervisor",
    "refused: Missing is not running",
    "refused: {Root, :other@nowhere} runs on another node",
    "messages to processes that are no supervisors: []",
    "messages to supervisors: [:get_state]",
    "most messages to one supervisor: 1",
    "exited: []",
  ]);
  const specs = Object.fromEntries(processesOf(tree).map(({ spec }) => [spec.id, spec]));
  const childrenOf = (id: string) => specs[id].children.map((child) => child.id);
  expect(childrenOf("pool")).toHaveLength(20);
  expect(specs["Tasks"]).toMatchObject({ strategy: "dynamic", children: [{ restart: "temporary" }] });
  expect(specs["Partitions"].children).toMatchObject([{ strategy: "dynamic" }, { strategy: "dynamic" }]);
  expect(childrenOf("Names")).toEqual(["Names.PIDPartition0"]);
  expect(childrenOf("simple")).toEqual(["template", "template_2"]);
  expect(childrenOf("ids")).toEqual(["缓存", "Größe", "line_break", "job_1"]);
  expect(specs["ids"]).toMatchObject({ strategy: "rest_for_one", intensity: 1_000_000, period: 7 });
  expect(tree.assumptions).toEqual(
    expect.arrayContaining([
      "pool has 25 dynamic children; the first 20 are simulated.",
      "finished, a child of Root, was not running and is left out.",
      ...[
        "declared is not an OTP or Elixir supervisor",
        "pretender is a supervisor of an unknown kind",
        "consumers is a supervisor of an unknown kind",
        "look_alike is a supervisor of an unknown kind",
        "bridge is a supervisor_bridge, whose children cannot be read",
        "rabbit is a supervisor2, whose children cannot be read",
        "remote runs on another node",
        "dead had exited",
        "restarting was being restarted",
      ].map((reason) => `${reason}; it is simulated as one process.`),
    ]),
  );
  expect(JSON.stringify(tree)).not.toContain("secret");
  expect(measureImpacts(ownTree, tree).filter(({ outcome }) => outcome === "not_started")).toEqual([]);
});
