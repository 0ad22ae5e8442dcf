// @module-tag slow

import { readdirSync, readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { Run } from "#analysis/run/run.ts";
import { readVariables } from "#mabeam/variables/index.ts";
import { findFailingSeed, runScenario } from "../../index.ts";
import { settingsOf } from "../options.ts";
import { checkCode } from "./check.ts";
import { loadCode } from "./load.ts";
import { PORTABLE_MATH } from "./math.ts";

const example = (name: string): string => readFileSync(`examples/${name}`, "utf8");
const load = (text: string) => checkCode({ fileName: "mine.ts", text });

/** `top` is on line 2, and `handler` on line 6. */
function fileWith(handler: string, top = ""): string {
  return `import { defineScenario, defineServer, exit, noreply, serverChild, started } from "mabeam-live";
${top}
const server = defineServer<any>("server", {
  init(ctx) { ctx.sendAfter(1_000_000, ctx.self, "go"); return started({ list: [] }); },
  handleInfo(ctx, message, state) {
    ${handler}
    return noreply(state);
  },
});
export default defineScenario({ id: "mine", modules: [server], children: [serverChild(server)] });`;
}

const run = async (handler: string, top = "", seed = 1) =>
  runScenario(load(fileWith(handler, top)), { until: "2s", seed });

function evaluated(expression: string, seed = 1): unknown {
  const scenario = load(fileWith(`ctx.emit("value", ${expression});`));
  const started = new Run(settingsOf(scenario, { seed }));
  let value: unknown;
  started.onDomainEvent = ({ name, data }) => {
    if (name === "value") value = data;
  };
  started.advance(2_000_000, Number.POSITIVE_INFINITY);
  return value;
}

describe("the templates", () => {
  // A lab runs only with a solution; labs/check.test.ts runs that example.
  it.each(readdirSync("examples").filter((name) => name.endsWith(".ts") && name !== "own-lab.ts"))(
    "%s runs, and its invariants hold",
    async (name) => {
      const { events, invariants } = await runScenario(load(example(name)), { until: "2s" });
      expect(events).toBeGreaterThan(30);
      expect(invariants.filter(({ violation }) => violation !== null)).toEqual([]);
    },
  );

  it("invariant.ts breaks as its comments say", async () => {
    const violation = async (durable: boolean, victim: string) =>
      (
        await runScenario(load(example("invariant.ts")), {
          until: "2s",
          parameters: { durable },
          faults: `at 1050 ms: kill n1:${victim}`,
        })
      ).invariants[0]?.violation;
    expect(await violation(true, "dispenser")).toBeNull();
    expect(await violation(false, "dispenser")).toBe("the count fell from 10 to 0");
    expect(await violation(true, "keeper")).toBe("the count fell from 10 to 0");
  });

  it("the seed search finds the bug of protocol-bug.ts, and none after the tutorial's fix", async () => {
    const source = example("protocol-bug.ts");
    expect((await findFailingSeed(load(source), { seeds: 8 }))?.checker).toBe("charged_once");
    const fix = '    if (state.charged.includes(order)) return reply("ok", state);\n';
    expect(readFileSync("docs/tutorial-protocol.md", "utf8")).toContain(fix);
    const fixed = source.replace('    return reply("ok"', `${fix}$&`);
    expect(await findFailingSeed(load(fixed), { seeds: 8 })).toBeNull();
  });

  it("a voting policy decides the votes of the platform's agents", () => {
    const votesWith = (source: string): unknown[] => {
      const faults = "at 2 s: propose learning_rate = 0.06";
      const started = new Run(
        settingsOf(load(source), { faults, parameters: { nodes: 1, trialEveryTasks: 0 } }),
      );
      started.advance(4_000_000, Number.POSITIVE_INFINITY);
      return Object.values(readVariables(started.world.nodes).proposals.at(-1)?.votes ?? []);
    };
    const source = example("voting-policy.ts");
    expect(votesWith(source)[0]).toMatchObject({ decision: "reject", reason: "learning rate too high" });
    expect(votesWith(source.replace("0.05", "1"))[0]).toMatchObject({
      decision: "accept",
      reason: "likely gain",
    });
    expect(() => votesWith(source.replace("{ changes, loss }) {", '$& return "yes";'))).toThrow(
      'vote must return "accept"',
    );
  });

  it("a study maximises when asked to, and survives the loss of its server", () => {
    const source = `import { defineObjective } from "mabeam-live";
      export default defineObjective({ id: "peak", direction: "maximize", value: ({ x }) => 5 - (x - 2) ** 2,
        space: [{ name: "x", type: "float", low: -5, high: 5 }] });`;
    const started = new Run(
      settingsOf(load(source), { parameters: { trials: 40 }, faults: "at 2 s: kill n1:study" }),
    );
    started.advance(10_000_000, Number.POSITIVE_INFINITY);
    expect(started.world.scenario.summarize?.(started.world.nodes)).toMatchObject({
      complete: 40,
      best: { value: expect.closeTo(5, 1), point: { x: expect.closeTo(2, 0) } },
    });
  });
});

describe("a mistake is reported at its line", () => {
  it.each([
    ["const x = (;", "mine.ts:6: syntax error"],
    ["state.nothing.length;", "mine.ts:6: TypeError"],
    ['throw new Error("boom");', "mine.ts:6: boom"],
    ["while (true) {}", "mine.ts:6: endless loop"],
    ["for (;;) /* again */ state;", "mine.ts:6: endless loop"],
    ["do for (const x of [1]) if (x) continue; while (true);", "mine.ts:6: endless loop"],
    ["try { while (true); } catch {}", "mine.ts: endless loop"],
    ["return (function* () { while (true); })();", "mine.ts:6: endless loop"],
    ["const f = (): number => f() + 1; f();", "mine.ts:6: RangeError"],
    ["state.list.push(1);", /^mine.ts:6: .* immutable/],
    ["setTimeout(() => 1);", "mine.ts:6: setTimeout is not available in simulated code: use ctx.sendAfter"],
    ["new Date();", "mine.ts:6: Date is not available"],
    ["crypto.randomUUID();", "mine.ts:6: crypto is not available"],
    ["globalThis.count = 1;", "mine.ts:6: globalThis is not available"],
    ["const f = async () => 1;", "mine.ts:6: simulated code cannot use async"],
    ['import("node:fs");', "mine.ts:6: simulated code cannot use async"],
  ])("%s", (handler, message) => expect(run(handler)).rejects.toThrow(message));

  it.each([
    ['import { readFileSync } from "node:fs"; readFileSync;', 'mine.ts:2: cannot import "node:fs"'],
    [
      'import { repli } from "mabeam-live"; repli();',
      'mine.ts:2: mabeam-live has no export "repli"; did you mean reply?',
    ],
    ["for (;;);", "mine.ts:2: endless loop"],
    ["const start = Date.now();", "mine.ts:2: Date.now() works only in a callback of a process"],
  ])("%s at the top level", (top, message) => expect(() => load(fileWith("", top))).toThrow(message));

  it("or for the whole file", () => {
    expect(() => load("")).toThrow("mine.ts: the file must end with export default");
    expect(() => load(fileWith("").replace('"mine"', '"platform"'))).toThrow("id of a built-in scenario");
  });

  it("but exit is a crash of the process, and long finite loops pass", async () => {
    expect((await run('exit("boom");')).virtualUs).toBe(2_000_000);
    expect(
      evaluated(
        "(() => { let n = 0; outer: for (let i = 0; i < 1e6; i++) for (;;) { n++; continue outer } return n })()",
      ),
    ).toBe(1e6);
  });
});

describe("state outside a process is reported", () => {
  it.each([
    ["let count = 0;", "count++;", 'changed the top-level variable "count"'],
    ["const seen: number[] = [];", "seen.push(1);", /^mine.ts:6: .* immutable/],
    ["const { seen } = { seen: new Map() };", "seen.set(1, 1);", /^mine.ts:6: .* immutable/],
    ["const next = ((n) => () => n++)(0);", "return noreply(next());", "two runs with the same seed differ"],
  ])("%s", (top, handler, message) => expect(run(handler, top)).rejects.toThrow(message));

  it("also in an objective", async () => {
    const text = example("objective.ts")
      .replace("export", "const next = ((n) => () => n++)(0); export")
      .replace("return rate", "return next() + rate");
    await expect(runScenario(loadCode({ fileName: "mine.ts", text }))).rejects.toThrow(
      "two results for the same input",
    );
  });
});

describe("the host is replaced", () => {
  it("time is virtual, and randomness comes from the seed", () => {
    expect(evaluated("Date.now()")).toBe(1_000);
    expect(evaluated("Math.random()")).toBe(evaluated("Math.random()"));
    expect(evaluated("Math.random()")).not.toBe(evaluated("Math.random()", 2));
  });

  it("Math and ** use our own functions", () => {
    const { pow, tanh } = PORTABLE_MATH;
    expect(
      evaluated(
        "[1.1 ** 2.3, Math.tanh(0.3), 2 ** 3 ** 2, (2 ** 3) ** 2, 2 * (-3) ** 2, 2 ** -1, Math.log10(1000)]",
      ),
    ).toEqual([pow(1.1, 2.3), tanh(0.3), 512, 64, 18, 0.5, 3]);
  });

  it.each(Object.entries(PORTABLE_MATH))("Math.%s agrees with the host's to 12 digits", (name, ours) => {
    const host = Math[name as "atan2"];
    for (const x of [-30, -2.5, -1, -0.4, -1e-9, 0, 1e-9, 0.7, 1, 3, 30]) {
      const [got, wanted] = [(ours as typeof host)(x, -1.5), host(x, -1.5)];
      if (Number.isFinite(wanted))
        expect(Math.abs(got - wanted), `at ${x}`).toBeLessThanOrEqual(1e-12 * Math.abs(wanted));
      else expect(got, `at ${x}`).toBe(wanted);
    }
  });
});

describe("ES2025", () => {
  it("is there for a scenario", () => {
    const odd = "Map.groupBy([1, 2, 3], (n) => n % 2).get(1)";
    expect(evaluated(`new Set(${odd}).union(new Set([5])).values().map((n) => 2 * n).toArray()`)).toEqual([
      2, 6, 10,
    ]);
  });

  it("cannot change a top-level Map by a newer method", async () => {
    await expect(run("SEEN.getOrInsert(1, 1);", "const SEEN = new Map();")).rejects.toThrow("read-only");
  });
});
