import { describe, expect, it } from "vitest";
import { captureOutput } from "#testing/testkit/capture-output.ts";
import { campaignCommand } from "./campaign.ts";

const run = (args: string[]) => captureOutput(() => campaignCommand.run(args));

/** Runs the subcommand and returns its exit code and its JSON lines. */
async function campaign(
  ...args: readonly string[]
): Promise<[code: number, lines: Record<string, unknown>[]]> {
  const { code, stdout } = await run([...args, "--threads", "1", "--json"]);
  const lines = stdout.split("\n").filter((line) => line !== "");
  return [code, lines.map((line) => JSON.parse(line) as Record<string, unknown>)];
}

describe("campaign", () => {
  it("gives one object per seed, the totals, and 0 when nothing failed", async () => {
    const [code, lines] = await campaign(
      "--scenario",
      "supervision-basics",
      "--seeds",
      "2",
      "--faults",
      "1s",
    );
    expect(code).toBe(0);
    expect(lines).toMatchObject([
      { scenario: "supervision-basics", seed: 1, violation: null },
      { scenario: "supervision-basics", seed: 2, violation: null },
      { seeds: 2, failures: 0 },
    ]);
  });

  it("looks for a seeded bug in the seeded bug's own scenario, and stops when its checker has found it", async () => {
    const [code, lines] = await campaign("--plant", "supervisor_orphans_child", "--seeds", "20");
    expect(code).toBe(0);
    expect(lines.at(-2)).toMatchObject({
      scenario: "supervision-basics",
      violation: { checker: "no_orphan" },
    });
    expect(lines.at(-1)).toMatchObject({ plant: "supervisor_orphans_child", found: true });
  });

  it("fails when a seeded bug is not found", async () => {
    const [code, lines] = await campaign(
      ...["--plant", "registry_two_holders", "--scenario", "supervision-basics", "--seeds", "1"],
    );
    expect(code).toBe(1);
    expect(lines.at(-1)).toMatchObject({ failures: 0, found: false });
  });

  it("tells a person what failed, with fewer faults, and how to see it again", async () => {
    const { stdout } = await run([
      "--plant",
      "supervisor_ignores_intensity",
      "--seeds",
      "10",
      "--threads",
      "1",
    ]);
    expect(stdout).toMatch(/^FAILED supervision-basics seed \d+: restart_intensity at t \d+\.\d{6} s$/m);
    expect(stdout).toMatch(/^ {2}\d+ faults?, \d+ after shrinking:$/m);
    expect(stdout).toMatch(/reproduce: .* --first \d+ --seeds 1 --plant supervisor_ignores_intensity$/m);
    expect(stdout).toMatch(/supervisor_ignores_intensity found by restart_intensity$/m);
  });

  it("refuses an unknown seeded bug by naming the nearest one and the page that lists them", async () => {
    const { code, stderr } = await run(["--plant", "raft_small_qourum"]);
    expect(code).toBe(2);
    expect(stderr).toMatch(/no seeded bug "raft_small_qourum"; did you mean raft_small_quorum\? docs/);
  });
});
