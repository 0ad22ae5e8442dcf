import { describe, expect, it } from "vitest";
import { runBinary } from "../../testkit/binary.ts";

async function experiments(...args: readonly string[]) {
  const { exitCode, stdout } = await runBinary(["experiments", ...args, "--json"]);
  return { exitCode, answer: JSON.parse(stdout) as Record<string, unknown> };
}

describe("spare workers in threads", () => {
  it("come to the same outcomes alone and together, and say how long both took", async () => {
    const { exitCode, answer } = await experiments("--seeds", "3", "--until", "200ms", "--rounds", "2");
    expect(exitCode).toBe(0);
    expect(answer).toMatchObject({ seeds: 3, workers: 2, isEqual: true });
    expect(answer["rounds"]).toHaveLength(2);
  });

  it("hunt for a seeded bug and make its script small", async () => {
    const { exitCode, answer } = await experiments("--shrink", "supervisor_orphans_child");
    expect(exitCode).toBe(0);
    expect(answer["inputsShrunk"]).toBeLessThanOrEqual(answer["inputs"] as number);
  });
});
