// @module-tag slow
/** What the command line accepts and refuses, through `main`. */

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import { captureOutput } from "#testing/testkit/capture-output.ts";
import { main } from "./main.ts";
import { SUBCOMMANDS } from "./subcommands.ts";

const folder = mkdtempSync(join(tmpdir(), "mabeam-cli-"));
const MISSED = "FAILED, the plan was not carried out;";
const SHORT = "run consensus-five --until 1s";

beforeEach(() => void vi.stubEnv("MABEAM_CALLER_DIR", folder));
afterEach(() => {
  vi.restoreAllMocks();
  vi.unstubAllEnvs();
});
afterAll(() => rmSync(folder, { recursive: true }));

const cli = (command: string) => captureOutput(() => main(command.split(" ")));

const json = async (command: string) => JSON.parse((await cli(`${command} --json`)).stdout);
const save = (name: string, content: string | Uint8Array): void => writeFileSync(join(folder, name), content);
const refusal = (words: string) => ({ code: 2, stdout: "", stderr: expect.stringContaining(words) });

describe("the text of run", () => {
  it("ends with the scenario's warnings, which go to standard error beside JSON", async () => {
    const command = "run federated --set nodes=3,agentsPerNode=1,aggregator=krum --until 1ms";
    expect((await cli(command)).stdout).toContain("note: Too few clients: Krum needs 7");
    expect((await cli(`${command} --json`)).stderr).toContain("Too few clients");
  });

  it("starts with the verdict, and has one line for the invariants unless --verbose lists them", async () => {
    const { invariants } = await json(SHORT);
    const brief = (await cli(SHORT)).stdout.split("\n");
    expect(brief[0]).toBe("consensus-five, seed 42: passed");
    expect(brief.filter((line) => /hold/.test(line))).toEqual([
      expect.stringMatching(/^invariants: \d+ hold/),
    ]);
    const { stdout } = await cli(`${SHORT} --verbose`);
    for (const { id, applicable } of invariants)
      expect(stdout).toContain(`  ${applicable === false ? "not applicable" : "holds"}  ${id}`);
  });

  it("names a violation in its first line", async () => {
    const { code, stdout } = await cli("run two-halves --seed 9 --defect raft_small_quorum --until 3s");
    expect(code).toBe(1);
    expect(stdout).toMatch(/^two-halves, seed 9: FAILED, (raft_\w+) violated at [\d.]+ s\n {2}BROKEN {2}\1/);
  });

  it.each([
    ["at 100 ms: crash n1", "", 0, "passed"],
    ["at 100 ms: restart n1", "", 1, `${MISSED} 1 action was skipped`],
    ["at 2 s: crash n1\nat 3 s: crash n2", "", 1, `${MISSED} 2 actions came after the end`],
    ["at 2 s: crash n1", " --no-checks", 1, `${MISSED} 1 action came after the end`],
  ])("fails if an action of %j had no effect", async (plan, flag, exitCode, verdict) => {
    save("plan.txt", plan);
    const { code, stdout } = await cli(`${SHORT} --faults plan.txt${flag}`);
    expect([code, stdout.split("\n")[0]]).toEqual([exitCode, `consensus-five, seed 42: ${verdict}`]);
    expect((await cli(`${SHORT} --faults plan.txt --json`)).code).toBe(exitCode);
  });

  it("says in its first line that an action was refused, and exits with 0", async () => {
    save("refused.txt", "at 1 s: configure serving.batch_size = 999");
    const { code, stdout } = await cli(
      "run platform --set nodes=2,agentsPerNode=1 --until 2s --faults refused.txt",
    );
    expect([code, stdout.split("\n")[0]]).toEqual([0, "platform, seed 42: passed, but 1 action was refused"]);
  });

  it("does not say that a run without checks passed", async () => {
    expect((await cli(`${SHORT} --no-checks`)).stdout).toMatch(/^.*: finished, no invariants checked\n/);
  });

  it("fits the summary on one screen, with the objectives, the final values and the user's proposal", async () => {
    save("force.txt", "at 1 s: force momentum = 0.5");
    const { stdout } = await cli("run serving --set nodes=1 --faults force.txt --until 1500ms --summary");
    expect(stdout.split("\n").length).toBeLessThanOrEqual(30);
    expect(stdout).toMatch(/^objectives met: .*Request latency/m);
    expect(stdout).toMatch(/^serving: answered \d+, late \d+, failed \d+/m);
    expect(stdout).toMatch(
      /^ {2}momentum = 0.5 \(initially [\d.]+; on probation\)\nunchanged variables: inference_batch_size = /m,
    );
    expect(stdout).toContain("momentum = 0.5, by user: accepted\n");
    expect(stdout).not.toMatch(/orphans|drained|gaps|promotions|past its limit|its minimum/);
  });

  it("says when the printed headroom is past its limit, before the agents have noticed", async () => {
    const command = "run platform --preset --set nodes=1 --until 3500ms --summary";
    expect((await cli(command)).stdout).toContain("is below its minimum of 3× at the end");
  });

  it("writes the full summary as text, before the invariants", async () => {
    const { stdout } = await cli("run platform --set nodes=1 --until 1s --details");
    expect(stdout).toMatch(
      /\nbaseline accuracy: 0\.\d{1,4}\n.*\n +learning_rate +0\.01 +1\n.*\ninvariants: /s,
    );
  });
});

describe("options", { timeout: 60_000 }, () => {
  it.each([
    ["run consensus-five --until 500 ms", "without a space: 500ms"],
    [`${SHORT} -seed 7`, "no option -seed; did you mean --seed?"],
    [`${SHORT} --seeds 3`, "mabeam campaign and mabeam measure run several"],
    [`${SHORT} --tre x`, "--defect, --flip"],
    [`${SHORT} --seed 1 --seed 2`, "--seed is given twice"],
    [`${SHORT} --seed --json`, "--seed needs a value"],
    [`${SHORT} --json=false`, "--json takes no value"],
    [`${SHORT} --set heartbeatMs=50 --set heartbeatMs=60`, "heartbeatMs twice"],
    [`${SHORT} --set heartbeatMs=50=60`, "must be a number"],
    [`${SHORT} --defect raft_small_qourum`, "did you mean raft_small_quorum?"],
    [`${SHORT} --defect nonsense --defect raft_small_quorum`, '"nonsense"'],
    [`${SHORT} --faults missing.txt`, "missing.txt: cannot read"],
    ["run learning-cluster --set agentsPerNode=2.5", "agentsPerNode must be a whole number"],
    ["history registers --set keys=1.5", "keys must be a whole number"],
    ["campaign --first 4294967295 --seeds 2", "past the last seed"],
    ["campaign --save missing/failure.json", "there is no folder"],
    ["study --scenario supervision-basics", "no agents that tune"],
    ["study --accuracy 90", "from 0 to 1"],
    ["study --need 1.5", "--need must be a whole number"],
    ["travel --seed 4294967296", "--seed must be"],
    ["speed consensus-five --until 0", "at least"],
    ["experiments --rounds 0.5", "--rounds must be"],
    ["engines --only 1.5", "--only takes whole numbers"],
  ])("refuses %s", async (command, words) => {
    expect(await cli(command)).toEqual(refusal(words));
  });

  const names = SUBCOMMANDS.map(({ name }) => name);

  it.each(names.filter((name) => name !== "list"))("%s refuses stray words", async (name) => {
    const words = name === "predict" ? "model file stray" : "one two";
    expect(await cli(`${name} ${words}`)).toEqual(refusal("unexpected argument"));
  });

  it("list searches for all its words, so it ignores none", async () => {
    expect(await cli("list raft partition")).toMatchObject({ code: 0 });
    expect(await cli("list raft zzzzzz")).toMatchObject({ code: 1, stdout: "" });
  });

  it.each(names)("%s refuses unknown options and documents its own", async (name) => {
    const unknown = await cli(`${name} -zzz`);
    expect(unknown).toEqual(refusal("there is no option -zzz"));
    const help = (await cli(`${name} --help`)).stdout.match(/--[a-z-]+/g) ?? [];
    expect(help).toEqual(expect.arrayContaining([...(unknown.stderr.match(/--[a-z-]+/g) ?? [])]));
  });

  it.each([
    "learning-cluster --set taskEveryMs=100.3337",
    "registers --set thinkMs=1.005,timeoutMs=100.3337",
    "let-it-crash --set failsAfterMs=1.005",
  ])("rounds times to whole microseconds: %s", async (command) => {
    expect(await cli(`run ${command} --until 1s`)).toMatchObject({ code: 0, stderr: "" });
  });

  it("accumulates --set in both spellings", async () => {
    const joined = await json(`${SHORT} --set heartbeatMs=37.5,writeEveryMs=50`);
    expect(await json(`${SHORT} --set=heartbeatMs=37.5 --set writeEveryMs=50`)).toEqual(joined);
    expect((await json(`${SHORT} --set writeEveryMs=50`)).hash).not.toBe(joined.hash);
  });

  it("shows progress only on a terminal, with the same result", async () => {
    let nowMs = 0;
    vi.spyOn(performance, "now").mockImplementation(() => (nowMs += 500));
    const { isTTY } = process.stderr;
    try {
      process.stderr.isTTY = false;
      const piped = await cli(`${SHORT} --json`);
      process.stderr.isTTY = true;
      const shown = await cli(`${SHORT} --json`);
      expect(piped.stderr).toBe("");
      expect(shown.stderr).toContain("0.5 of 1 virtual s (50%)");
      expect(shown.stdout).toBe(piped.stdout);
    } finally {
      process.stderr.isTTY = isTTY;
    }
  });
});

describe("plans", { timeout: 60_000 }, () => {
  it("reads a byte order mark and CR line ends, and mentions a fault after the end", async () => {
    save("plan.txt", Buffer.from("\uFEFF# comment\rat 5 s: crash n1\r"));
    const { code, stdout } = await cli(`${SHORT} --faults plan.txt`);
    expect([code, stdout]).toEqual([1, expect.stringContaining("1 input was not applied: at 5 s")]);
  });

  it.each([SHORT, "export consensus-five --format journal", "history registers"])(
    "%s refuses a node that cannot exist",
    async (command) => {
      save("plan.txt", "# comment\nat 0.5 s: crash n9\n");
      expect(await cli(`${command} --faults plan.txt`)).toMatchObject({
        code: 2,
        stderr: expect.stringMatching(/line 2.*n9/),
      });
    },
  );

  it("reports an action whose target was absent as skipped", async () => {
    save("plan.txt", "at 0.2 s: crash n1\nat 0.5 s: kill n1:consensus\n");
    expect((await cli(`${SHORT} --faults plan.txt`)).stdout).toContain("skipped at 0.5 s");
    expect((await json(`${SHORT} --faults plan.txt`)).skipped).toMatchObject([{ atUs: 500_000 }]);
  });

  it("tells the refusals of a scenario's script from the user's", async () => {
    save("plan.txt", "at 2 s: start agent_01\n");
    const { stdout } = await cli(
      "run security --set nodes=3,agentsPerNode=1 --until 2100ms --faults plan.txt",
    );
    expect(stdout).toContain("actions: 1 refused\n");
    expect(stdout).toMatch(/refused at 2 s, have bob propose .* \(the scenario's script\): not permitted/);
    expect(stdout).toContain("refused at 2 s, start agent_01: cannot");
  });

  it("applies the input limit unless it is lifted", async () => {
    save("long.txt", "at 5 s: crash n1\n".repeat(10_001));
    expect(await cli(`${SHORT} --faults long.txt`)).toEqual(refusal("limit of 10,000 inputs"));
    expect((await json(`${SHORT} --faults long.txt --no-limits`)).inputs).toBe(10_001);
  });

  it("applies the size limit unless it is lifted", async () => {
    save("big.txt", `# ${"x".repeat(5_000_000)}\n`);
    expect(await cli(`${SHORT} --faults big.txt`)).toEqual(refusal("the limit is 5 MB"));
    expect((await cli(`${SHORT} --faults big.txt --no-limits`)).code).toBe(0);
  });
});

describe("journals", { timeout: 60_000 }, () => {
  async function journal(changes: object = {}): Promise<string> {
    await cli("export consensus-five --until 1s --format journal --out made.json");
    return JSON.stringify({ ...JSON.parse(readFileSync(join(folder, "made.json"), "utf8")), ...changes });
  }

  it("replays one with a byte order mark", async () => {
    save("j.json", Buffer.from(`\uFEFF${await journal({ comment: "a\u2028b" })}\r\n`));
    expect((await json("run --input j.json")).hashMatchesJournal).toBe(true);
  });

  it("opens a journal with an impossible action and says that it was skipped", async () => {
    const action = { kind: "crash_node", target: "n9" };
    save("j.json", await journal({ hash: "", inputs: [{ atUs: 5, action }] }));
    expect(await cli("run --input j.json")).toMatchObject({
      code: 0,
      stdout: expect.stringMatching(/skipped.*n9/),
    });
    expect((await json("run --input j.json")).skipped).toEqual([
      { atUs: 5, action, reason: expect.stringContaining("n9") },
    ]);
  });

  it("fails on a wrong hash of this engine, and names another engine instead", async () => {
    save("j.json", await journal({ hash: "0" }));
    expect((await cli("run --input j.json")).code).toBe(1);
    save("j.json", await journal({ hash: "0", engine: "3" }));
    const words = expect.stringContaining("saved by an earlier version");
    expect(await cli("run --input j.json")).toMatchObject({ code: 0, stdout: words });
    expect(await cli("run --input j.json --json")).toMatchObject({ code: 0, stderr: words });
    expect(await cli("export --input j.json --format journal")).toMatchObject({ code: 0, stderr: words });
  });

  it("applies the input limit unless it is lifted", async () => {
    const input = { atUs: 9_000_000, action: { kind: "crash_node", target: "n1" } };
    save("j.json", await journal({ inputs: Array.from({ length: 10_001 }, () => input) }));
    expect(await cli("run --input j.json")).toEqual(refusal("10001 inputs: the limit is 10000"));
    expect((await json("run --input j.json --no-limits")).inputs).toBe(10_001);
  });
});

describe("a user's supervision tree", () => {
  it("runs from Elixir code, and its journal replays without the file", async () => {
    writeFileSync(
      join(folder, "app.ex"),
      "children = [Db, Jobs]\nSupervisor.init(children, max_restarts: 1)",
    );
    const { summary } = JSON.parse((await cli("run --tree app.ex --until 1s --summary --json")).stdout);
    expect(summary.impacts[1]).toMatchObject({ id: "Db", restarts: ["Db"], crashes: 2 });
    await cli("export --tree app.ex --until 1s --format journal --out tree-run.json");
    rmSync(join(folder, "app.ex"));
    expect(JSON.parse((await cli("run --input tree-run.json --json")).stdout).hashMatchesJournal).toBe(true);
  });

  it("comes from several files, says what it assumed, and takes the opposite with --flip", async () => {
    writeFileSync(
      join(folder, "top.ex"),
      'children = [Db | if(System.get_env("JOBS"), do: [Jobs], else: [])]',
    );
    writeFileSync(join(folder, "jobs,1.ex"), "defmodule Jobs do\n use GenServer, restart: :temporary\nend");
    const plain = await cli("run --tree top.ex jobs,1.ex --until 1s");
    expect(plain.stderr).toContain(
      'top.ex:1: assumed that System.get_env("JOBS") is not set. The opposite adds Jobs. (--flip JOBS)',
    );
    const flipped = await cli("run --tree jobs,1.ex --tree top.ex --flip JOBS --until 1s --summary --json");
    expect(JSON.parse(flipped.stdout).summary.impacts[2]).toMatchObject({
      id: "Jobs",
      outcome: "not_restarted",
    });
    expect(await cli("run --tree top.ex --flip JOB")).toEqual(refusal("did you mean JOBS?"));
  });

  it("is refused with the process and the field that are wrong", async () => {
    writeFileSync(join(folder, "bad.json"), '{"children": [{"id": "a", "restart": "always"}]}');
    const { code, stderr } = await cli("run --tree bad.json");
    expect([code, stderr]).toEqual([2, expect.stringContaining("a: restart must be one of permanent")]);
  });
});

it("--summary follows only the start of a long log", { timeout: 60_000 }, async () => {
  save(
    "chatty.ex",
    `defmodule Sim do
      use MABEAM.Simulation, nodes: 1
      def workload, do: for(n <- 1..100, do: IO.puts("line #{n}"))
    end`,
  );
  const { stdout } = await cli("run chatty.ex --until 1s --summary");
  expect(stdout).toMatch(/line 20\n… and 80 more \(--verbose prints all\)\n.*: passed/);
  expect((await cli("run chatty.ex --until 1s --summary --verbose")).stdout).toContain("line 100");
});
