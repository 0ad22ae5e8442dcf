import { existsSync } from "node:fs";
import { expect, it } from "vitest";
import { slowTests, testProjects } from "./test-projects.mjs";

it("tools/slow-tests.txt names unit test files that exist", () => {
  const isUnitTest = (file: string) => /(?<!\.long|\.soak)\.test\.tsx?$/.test(file) && existsSync(file);
  expect(slowTests().filter((file) => !isUnitTest(file))).toEqual([]);
});

it("each file of the unit project is in exactly one suite", () => {
  const filesOf = (suite: string): string[] =>
    testProjects(suite)
      .filter(({ test }) => test.name === "unit")
      .flatMap(({ test }) => test.include);
  const [short, long, all] = ["short", "long", ""].map(filesOf);
  expect([...short, ...long].sort()).toEqual(all.sort());
  expect(long.sort()).toEqual(
    slowTests()
      .filter((file) => all.includes(file))
      .sort(),
  );
  expect(short).toContain("src/architecture.test.ts");
});
