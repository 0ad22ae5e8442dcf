// @module-tag reference-elixir
/** Compares with the real Elixir: the examples in its documentation, and the output that is recorded in `programs/`. */

import { execFileSync, spawnSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { delimiter } from "node:path";
import { expect, it } from "vitest";
import { testSeeds } from "#testing/testkit/seeds.ts";
import { CompileError, loadElixir, runScript } from "../index.ts";

const MODULES =
  `Kernel Kernel.SpecialForms Enum Map Keyword List MapSet String Integer Float Tuple Range Stream Access Atom
  Regex Agent Task Registry Process`.split(/\s+/);
const PROGRAMS = "src/elixir/programs";

/** REFERENCE_ELIXIR is the folder that has Elixir 1.19 and its `erl`. */
const env = {
  ...process.env,
  PATH: `${process.env.REFERENCE_ELIXIR}${delimiter}${process.env.PATH}`,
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
        (printed.includes("** (unsupported)") ? refused : wrong).push(`${module} ${name}: ${printed}`);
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

it("has recorded the modules and exports of Elixir", () => {
  const rows = execFileSync("elixir", ["src/elixir/reference/exports.exs"], { env, encoding: "utf8" }).split(
    "\n",
  );
  // A module that the library has gained since needs no exports: all that it lacks is then unsupported.
  const known = new Set(rows.flatMap((row) => [row, row.split(" ")[0]]));
  const recorded = readFileSync("src/elixir/library/real-exports.txt", "utf8").split("\n");
  expect(recorded.length).toBeGreaterThan(400);
  expect(recorded.filter((row) => !known.has(row))).toEqual([]);
});

const scripts = readdirSync(PROGRAMS, { recursive: true })
  .filter((name) => name.endsWith(".exs"))
  .sort();

// This checks the recordings, not the simulator, and each needs a BEAM of its own. So the full suite takes a sample, and a
// round of the soak takes all.
const seeds = testSeeds([0, 13, 26, 39, 52, 65, 78, 91, 104, 117], scripts.length);

it.each(seeds.map((seed) => [`${PROGRAMS}/${scripts[seed % scripts.length]}`, seed]))(
  "has recorded what Elixir prints for %s (seed %i)",
  // Programs with timers print something else when the host stalls the real BEAM. A wrong recording fails every time.
  { retry: 2 },
  (script) => {
    const { stdout, status } = spawnSync("elixir", [script], { env, encoding: "utf8" });
    const recorded = readFileSync(script.replace(/exs$/, "out"), "utf8");
    expect(stdout + (status === 0 ? "" : `[exit code ${status}]\n`)).toBe(recorded);
  },
);

const LINT_CASES = "src/elixir/lints/cases";

it.each(readdirSync(LINT_CASES).filter((name) => name.endsWith(".exs")))(
  "has recorded Elixir's warnings for %s",
  (name) => {
    const path = `${LINT_CASES}/${name}`;
    const printed = execFileSync("elixir", ["src/elixir/reference/record-warnings.exs", path], {
      env,
      encoding: "utf8",
    });
    expect(printed).toBe(readFileSync(path.replace(/exs$/, "out"), "utf8"));
  },
);
