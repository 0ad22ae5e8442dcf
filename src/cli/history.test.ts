import { describe, expect, it } from "vitest";
import { captureOutput } from "#testing/testkit/capture-output.ts";
import { readHistory } from "#testing/testkit/linearizability/read-history.ts";
import { historyCommand } from "./history.ts";

/** Checks the exit code, and returns what was printed. */
async function history(args: string[], code: number) {
  const printed = await captureOutput(() => historyCommand.run(args));
  expect(printed.code).toBe(code);
  return printed;
}

describe("history", { timeout: 30_000 }, () => {
  it("writes the operations of all clients as lines that can be read again", async () => {
    const { stdout } = await history(["registers", "--seed", "7", "--until", "3s"], 0);
    const read = readHistory(stdout);
    if (!read.ok) throw new Error(read.error);
    expect(new Set(read.value.map(({ client }) => client.split("@")[0])).size).toBe(10);
    expect(Object.keys(JSON.parse(stdout.split("\n")[0] as string))).toEqual([
      ...["client", "op", "key", "value", "result", "call", "return"],
    ]);
  });

  it("judges a sound run linearizable", async () => {
    const { stdout } = await history(["registers", "--seed", "7", "--until", "3s", "--check"], 0);
    expect(stdout).toMatch(/^registers, seed 7: linearizable: \d+ operations on 3 keys\n$/);
  });

  it("fails on a violation and gives the evidence", async () => {
    // Stale reads that are allowed no lag.
    const stale = ["--set", "staleReadsPercent=50", "--lag", "0s"];
    const args = ["registers", "--until", "3s", "--check", "--json", ...stale];
    const { stdout } = await history(args, 1);
    expect(JSON.parse(stdout)).toMatchObject({
      scenario: "registers",
      seed: 42,
      verdict: { kind: "violation", evidence: { operation: { op: "read_stale" } } },
    });
  });

  it("reports a violated invariant also without --check, and still writes the history", async () => {
    const args = ["registers", "--seed", "1", "--until", "20s", "--defect", "raft_never_compacts"];
    const { stdout, stderr } = await history(args, 1);
    expect(stderr).toContain("FAILED, raft_memory_is_bounded violated");
    expect(readHistory(stdout).ok).toBe(true);
  });

  it("says which scenarios have clients when this one has none, or is none", async () => {
    expect((await history(["supervision-basics"], 2)).stderr).toMatch(
      /^the scenario supervision-basics has no clients whose operations are recorded; scenarios that have clients: registers, /,
    );
    expect((await history(["registres"], 2)).stderr).toMatch(
      /^there is no scenario "registres"; scenarios that have clients: registers, /,
    );
  });

  it("refuses an option or a parameter it does not know", async () => {
    expect((await history(["registers", "--lagg", "1s"], 2)).stderr).toMatch(/no option --lagg/);
    expect((await history(["registers", "--set", "key=1"], 2)).stderr).toMatch(/no parameter "key"/);
  });
});
