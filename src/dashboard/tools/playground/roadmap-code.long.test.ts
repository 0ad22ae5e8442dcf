// @module-tag reference-elixir

import { execFileSync } from "node:child_process";
import { delimiter } from "node:path";
import { expect, test } from "vitest";
import { openIexSession } from "#testing/testkit/iex-session.ts";
import { DEBT_PROGRAMS } from "./roadmap-code.ts";

/** REFERENCE_ELIXIR is the folder that has Elixir 1.19 and its `erl`. */
const env = {
  ...process.env,
  PATH: `${process.env.REFERENCE_ELIXIR}${delimiter}${process.env.PATH}`,
  LC_ALL: "C.UTF-8",
};

const { registry, calls, supervision } = DEBT_PROGRAMS;

test.each([
  { ...registry.before, output: "names in the backend: 0" },
  { ...registry.after, output: "names in the backend: 1" },
  { ...supervision.before, output: "the monitor is back: false" },
  { ...supervision.after, output: "the monitor is back: true" },
  { ...calls.before, output: "agents that still wait: 4 of 4" },
  { ...calls.after, output: "agents that still wait: 0 of 4" },
])(
  "$fileName prints the same in real Elixir and in the Playground",
  async ({ fileName, text, output }) => {
    const real = execFileSync("elixir", [`examples/roadmap/${fileName}`], { env, encoding: "utf8" });
    const { lines } = (await openIexSession(text, { fileName })).view();
    const printed = lines
      .filter(({ kind }) => kind !== "entry" && kind !== "result")
      .map((line) => line.text);
    expect([real, ...printed]).toEqual([`${output}\n`, `${output}\n`]);
  },
  60_000,
);
