import { describe, expect, it } from "vitest";
import { runBinary } from "#testing/testkit/binary.ts";

const roadmap = (options: string) => runBinary(`roadmap ${options}`);

describe("roadmap", { timeout: 180_000 }, () => {
  it("prints the same JSON on one thread and on two, and a missed criterion is no error", async () => {
    const [one, two] = await Promise.all(
      [1, 2].map((threads) =>
        roadmap(`--stage 2 --seeds 2 --only test_cleanup,leak_detection --threads ${threads} --json`),
      ),
    );
    expect(one?.exitCode).toBe(0);
    expect(two?.stdout).toBe(one?.stdout);
    const row = { title: expect.any(String), kind: "simulated", samples: 2, defects: expect.any(Array) };
    expect(JSON.parse(one?.stdout ?? "")).toEqual({
      stage: 2,
      defects: [],
      summary: { measured: { met: 1, total: 2 }, standIns: { met: 0, total: 0 } },
      criteria: [
        { ...row, id: "leak_detection", value: 0, target: "= 0 wrong verdicts", met: true },
        { ...row, id: "test_cleanup", value: expect.any(Number), target: "= 0 leftovers", met: false },
      ],
    });
  });

  it("prints a table, and switches a flag against the stage", async () => {
    const { stdout } = await roadmap("--seeds 1 --only leak_detection --off leak_slopes");
    expect(stdout).toMatch(/leak_detection +simulated +1 +1 wrong verdict += 0 wrong verdicts +NO/);
    expect(stdout).toContain("Stage 4: 0 of 1 criteria met.");
  });

  it("runs with a seeded bug, which its criterion names and catches", async () => {
    const { stdout } = await roadmap(
      "--seeds 1 --only comms_supervised --defect comms_requests_not_sent --json",
    );
    const defects = ["comms_requests_not_sent"];
    expect(JSON.parse(stdout)).toMatchObject({ defects, criteria: [{ met: false, defects }] });
  });

  it.each([
    ["--defect bids_not_kast", "did you mean bids_not_cast?"],
    ["--stage 5", "--stage must be a whole number from 0 to 4"],
    ["--only leak_detecton", "did you mean leak_detection?"],
    ["--on leak_slopes --off leak_slopes", "both on and off"],
  ])("refuses %s", async (options, words) => {
    expect(await roadmap(options)).toMatchObject({
      exitCode: 2,
      stdout: "",
      stderr: expect.stringContaining(words),
    });
  });
});
