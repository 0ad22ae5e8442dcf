/** Compares with the real Elixir: the examples in its documentation, and the output that is recorded in `programs/`. */

import { execFileSync, spawnSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { CompileError, loadElixir, runScript } from "../index.ts";

const MODULES =
  `Kernel Kernel.SpecialForms Enum Map Keyword List MapSet String Integer Float Tuple Range Stream Access Atom
  Regex Agent Task Registry Process`.split(/\s+/);
const PROGRAMS = "src/elixir/programs";
const PROGRAMS_A_DAY = 10;

/** The long suite sets REFERENCE_ELIXIR to the folder that has Elixir 1.19 and its `erl`. */
const env = {
  ...process.env,
  PATH: `${process.env.REFERENCE_ELIXIR}:${process.env.PATH}`,
  LC_ALL: "C.UTF-8",
};

it("passes 95% of Elixir's doctests, and refuses the others as unsupported", async () => {
  const elixir = await loadElixir();
  const json = execFileSync("elixir", ["src/elixir/reference/doctests.exs", ...MODULES], {
    env,
    encoding: "utf8",
  });
  const examples = JSON.parse(json);
  const [refused, wrong] = [[], []];
  for (const { module, name, script } of examples) {
    let printed = "";
    try {
      const write = (_device, bytes) => (printed += bytes);
      if (runScript(elixir.compile({ file: "doctest", text: script }), { write }) !== 0)
        wrong.push(`${module} ${name}: ${printed}`);
    } catch (error) {
      (error instanceof CompileError && error.kind === "unsupported" ? refused : wrong).push(
        `${module} ${name}: ${error}`,
      );
    }
  }
  expect(wrong).toEqual([]);
  expect(examples.length).toBeGreaterThan(1400);
  expect(refused.length / examples.length, refused.join("\n")).toBeLessThanOrEqual(0.05);
}, 600_000);

it("has recorded what Elixir prints, for today's share of the programs", () => {
  const scripts = readdirSync(PROGRAMS, { recursive: true }).filter((name) => name.endsWith(".exs"));
  const first = Math.floor(Date.now() / 86_400_000) * PROGRAMS_A_DAY;
  for (let index = first; index < first + PROGRAMS_A_DAY; index++) {
    const script = `${PROGRAMS}/${scripts.sort()[index % scripts.length]}`;
    const { stdout, status } = spawnSync("elixir", [script], { env, encoding: "utf8" });
    const recorded = readFileSync(script.replace(/exs$/, "out"), "utf8");
    expect(stdout + (status === 0 ? "" : `[exit code ${status}]\n`), script).toBe(recorded);
  }
});
