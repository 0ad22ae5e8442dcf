import { spawnSync } from "node:child_process";
import { describe, expect, it } from "vitest";

function experiments(...args: readonly string[]) {
  const command = ["tools/cli.mjs", "experiments", ...args, "--json"];
  const { status, stdout } = spawnSync(process.execPath, command, { encoding: "utf8" });
  return { status, answer: JSON.parse(stdout) as Record<string, unknown> };
}

describe("spare workers in threads", () => {
  it("come to the same outcomes alone and together, and say how long both took", () => {
    const { status, answer } = experiments("--seeds", "3", "--until", "200ms", "--rounds", "2");
    expect(status).toBe(0);
    expect(answer).toMatchObject({ seeds: 3, workers: 2, isEqual: true });
    expect(answer["rounds"]).toHaveLength(2);
  });

  it("hunt for a seeded bug and make its script small", () => {
    const { status, answer } = experiments("--shrink", "supervisor_orphans_child");
    expect(status).toBe(0);
    expect(answer["inputsShrunk"]).toBeLessThanOrEqual(answer["inputs"] as number);
  });
});
