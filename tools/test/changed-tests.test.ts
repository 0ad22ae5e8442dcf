import { execFileSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, it, onTestFinished } from "vitest";
import { affectedTests, changedFiles } from "./changed-tests.mjs";

const TESTS = {
  edge: "src/scenarios/edge/budgets.long.test.ts",
  edgeSpec: "e2e/scenarios/edge.spec.ts",
  scenarioSpec: "e2e/scenarios/studies-trials.spec.ts",
  pageSpec: "e2e/accessibility/keyboard.spec.ts",
  course: "src/course/chapters/course.long.test.ts",
  chapterCommand: "src/cli/chapter/chapter.long.test.ts",
  labCommand: "src/cli/labs/wrong-solutions.long.test.ts",
  labLoader: "src/api/user-code/labs/references.long.test.ts",
  tuning: "src/mabeam/tuning/processes/services.long.test.ts",
  catalog: "src/catalog/seeded-bugs.long.test.ts",
  manual: "tools/manual/manual.long.test.ts",
};

it.each([
  ["src/scenarios/edge/ui/page.tsx", [TESTS.edge, TESTS.edgeSpec]],
  ["src/scenarios/studies/manifest.ts", [TESTS.scenarioSpec]],
  ["src/course/chapters/content/06-raft.md", [TESTS.course, TESTS.chapterCommand]],
  ["src/analysis/labs/lab.ts", [TESTS.labCommand, TESTS.labLoader]],
  ["src/mabeam/agents/agent.ts", [TESTS.tuning]],
  ["docs/plans.md", [TESTS.manual]],
  [TESTS.pageSpec, [TESTS.pageSpec]],
  ["src/catalog/golden.test.ts", []],
  ["src/catalog/generated/features.ts", []],
])("a change of %s adds %j to the gate", (file, expected) => {
  expect(affectedTests([file], Object.values(TESTS))).toEqual(expected);
});

it("finds uncommitted and new files, and the commits since the upstream or a named commit", () => {
  const cwd = mkdtempSync(join(tmpdir(), "mabeam-changes-"));
  onTestFinished(() => rmSync(cwd, { recursive: true }));
  const settings = ["user.name=Test", "user.email=test@example.com", "commit.gpgsign=false"];
  const git = (...args) =>
    execFileSync("git", [...settings.flatMap((one) => ["-c", one]), ...args], { cwd, stdio: "ignore" });
  expect(changedFiles(undefined, cwd)).toEqual([]);
  git("init");
  for (const name of ["a", "b", "c"]) {
    writeFileSync(join(cwd, name), "");
    git("add", name);
    git("commit", "-m", name);
  }
  for (const name of ["a", "Größe 2"]) writeFileSync(join(cwd, name), "new");
  expect(changedFiles(undefined, cwd)).toEqual(["a", "Größe 2"]);
  git("branch", "pushed", "HEAD~1");
  git("branch", "--set-upstream-to=pushed");
  expect(changedFiles(undefined, cwd)).toEqual(["a", "c", "Größe 2"]);
  expect(changedFiles("HEAD~2", cwd)).toEqual(["a", "b", "c", "Größe 2"]);
  expect(() => changedFiles("mian", cwd)).toThrow('got "mian"');
});
