import { describe, expect, it } from "vitest";
import { runStages } from "./test-runner.mjs";

function stage(name, count, ending = "") {
  const write = count ? `require("fs").writeFileSync(process.argv[1], '${JSON.stringify(count)}');` : "";
  const script = `console.log("out of ${name}"); console.error("err of ${name}"); ${write} ${ending}`;
  return { name, args: ["-e", script] };
}

async function printed(...stages) {
  let text = "";
  const code = await runStages(stages, { verbose: false, print: (more) => (text += more) });
  return { code, text: text.replace(/ *\d+\.\d s/g, " T") };
}

const GOOD = { passed: 3, failed: 0, skipped: 0 };

describe("the test runner", () => {
  it("prints one line for each stage that passes", async () => {
    expect(await printed(stage("lint", GOOD), stage("unit", { ...GOOD, skipped: 2 }))).toEqual({
      code: 0,
      text: "lint T  3 passed, 0 failed\nunit T  3 passed, 0 failed, 2 skipped\n T in all\n6 passed, 0 failed\n",
    });
  });

  it("prints all output of a stage that fails, and runs the stages after it", async () => {
    const { code, text } = await printed(stage("unit", { ...GOOD, failed: 2 }), stage("page", GOOD));
    expect(code).toBe(1);
    expect(text).toContain("out of unit\nerr of unit\n");
    expect(text).not.toContain("of page");
    expect(text).toMatch(/\n6 passed, 2 failed\n$/);
  });

  it.each([
    ["writes no count", stage("unit", undefined)],
    ["crashes after writing its count", stage("unit", GOOD, "process.exitCode = 3;")],
  ])("fails a stage that %s", async (_, broken) => {
    const { code, text } = await printed(broken);
    expect(code).toBe(1);
    expect(text).toMatch(/err of unit\n[\s\S]*\n0 passed, 1 failed\n$/);
  });
});
