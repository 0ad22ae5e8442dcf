import { existsSync } from "node:fs";
import { expect, it } from "vitest";
import { slowTests, testProjects } from "./test-projects.mjs";

it("tools/slow-tests.txt names unit test files that exist", () => {
  const isUnitTest = (file: string) => /(?<!\.long|\.soak)\.test\.tsx?$/.test(file) && existsSync(file);
  expect(slowTests().filter((file) => !isUnitTest(file))).toEqual([]);
});

it("each unit test file is in exactly one suite, and in the same project as without suites", () => {
  const filesOf = (suite: string): string[] =>
    testProjects(suite)
      .filter(({ test }) => ["dom", "unit"].includes(test.name))
      .flatMap(({ test }) => test.include.map((file: string) => `${test.name} ${file}`));
  const [short, long] = [filesOf("short"), filesOf("long")];
  expect([...short, ...long].sort()).toEqual(filesOf("").sort());
  expect(long.map((entry) => entry.split(" ")[1]).sort()).toEqual(slowTests().sort());
  expect(short).toContain("unit src/architecture.test.ts");
});
