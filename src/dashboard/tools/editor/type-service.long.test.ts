import { existsSync, readdirSync, readFileSync } from "node:fs";
import { expect, it } from "vitest";
import { typeServiceFiles } from "../../../../tools/build/code-plugins.mjs";
import { TEMPLATE_TITLES } from "./drafts.ts";
import { createTypeService } from "./type-service.ts";

it("the editor offers every template, finds no type error in any, and knows the API", async () => {
  const service = createTypeService(await typeServiceFiles());
  // These are for `--tree`, `mabeam elixir` and `mabeam lab`.
  const others = ["application.ex", "counter.exs", "own-lab.ts"];
  const names = readdirSync("examples").filter(
    (name) => /\.(ts|py|exs?)$/.test(name) && !others.includes(name),
  );
  const projects = readdirSync("examples").flatMap((name) =>
    existsSync(`examples/${name}/mix.exs`) ? `example-${name}.ex` : [],
  );
  const agents = readdirSync("examples/agents");
  // The tutorial leads to the repaired ones.
  const offered = agents.filter((name) => !name.includes("-repaired"));
  expect(Object.keys(TEMPLATE_TITLES).sort()).toEqual([...names, ...projects, ...offered].sort());
  for (const name of [...names, ...others, ...agents.map((one) => `agents/${one}`)].filter((one) =>
    one.endsWith(".ts"),
  ))
    expect(service.problems(readFileSync(`examples/${name}`, "utf8")), name).toEqual([]);
  const text = 'import type { Context } from "mabeam-live";\n(ctx: Context) => [ctx.spend("x"), fetch];';
  expect(service.problems(text).map(({ from, to }) => text.slice(from, to))).toEqual(['"x"', "fetch"]);
  expect(service.completions(text, text.indexOf("spend")).map(({ label }) => label)).toContain("sendAfter");
  expect(service.describe(text, text.indexOf("spend"))?.message).toContain("spend(us: number)");
  const dropped = 'import { work } from "mabeam-live/otp";\nfunction* busy() { work(1); yield* work(2); }';
  expect(
    service.problems(dropped).map(({ from, to, message }) => [dropped.slice(from, to), message]),
  ).toEqual([["work(1)", "work(…) does nothing without yield*."]]);
});
