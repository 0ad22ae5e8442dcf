// The check of a chapter runs the models that the chapter defines.
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { attach } from "#worker/attachments/attach.ts";
import { createOutputView } from "#worker/views/output-view.ts";
import { openFigure } from "./checker/figure-run.ts";
import { figureOfAgents } from "./model/figure-code.ts";
import { readChapter } from "./model/read-chapter.ts";
import { chapterOf } from "./testkit/chapters.ts";
import { verifyChapter } from "./testkit/verify.ts";
import { figureOptions } from "./ui/figure-options.ts";

const TEXT = readFileSync("src/course/chapters/testkit/own-model.md", "utf8");
const SOLUTION = /```elixir solution[^`]*```/;
const check = (text: string, options = {}) => verifyChapter(chapterOf(text, "1-t.md"), options);

test("a goal on a model's own result and a block of agents pass", async () => {
  expect(await check(TEXT)).toEqual([]);
});

test.each([
  ["n + 1", "n + 5", /^1-t.md:5: the goal is already met at the start, with the code as it is/],
  ["n + 5", "n + 2", /^1-t.md:9: the solution code misses “The total is at least 30”/],
  ["n + 1", "n + * 1", /^1-t.md:15: count.ex:4: .*SyntaxError/],
  ["n + 5", "n + * 5", /^1-t.md:15: with the solution's code, count.ex:4: .*SyntaxError/],
  ["use MABEAM.Agent, count: 2, results", "# results", /^1-t.md:15: .*needs code with “use MABEAM.Agent”/],
  ["results/total", "results/sum", /^1-t.md:9: the run has no “results\/sum”/],
  ["state.got + 1", "state.gut + 1", /^1-t.md:39: .*handle_message.*gut/],
  [/$/, "\n~~~output\ngot :pong\n~~~\n", /^1-t.md:39: this code prints:\n.*got :ping/],
])("%s as %j is reported", async (from, to, mistake) => {
  expect(await check(TEXT.replace(from, to))).toEqual([expect.stringMatching(mistake)]);
});

test("a script that only prints “use MABEAM.Agent” is checked as a script", async () => {
  const script = '~~~elixir run\nIO.puts("Write use MABEAM.Agent")\n~~~\n';
  expect(await check(`# T\n\n${script}~~~output\nWrite use MABEAM.Agent\n~~~\n`)).toEqual([]);
  expect(readChapter("1-t.md", `# T\n\n${script}`).error).toContain("an “output” block");
});

test("a failed callback meets no condition, although it stops the count below its limit", async () => {
  expect(await check(TEXT.replace("n + 5", "n + nil"))).toContainEqual(
    expect.stringMatching(/the solution code misses “The total is at most 100”: .*failed/),
  );
});

test("a slider can set a model's parameter, and a goal needs either a slider or a solution", async () => {
  const unsolved = TEXT.replace(SOLUTION, "");
  expect(readChapter("1-t.md", unsolved).error).toContain("or a block “elixir solution”");
  const text = unsolved
    .replace("until: 3 s", "until: 3 s\nset: size = 1\ncontrol: Step: size = 1, 5\nsolution: size = 5")
    .replace("count: 2,", "count: 2, parameters: [size: 1],")
    .replace("n + 1", "n + parameter(:size)");
  expect(await check(text)).toEqual([]);
});

test("TypeScript runs only when it is allowed", async () => {
  const text = `${TEXT.slice(0, TEXT.indexOf("```elixir run"))}
~~~ts run
const size = 1;
~~~
~~~ts given
import { defineFeature } from "mabeam-live";
import { definePlatform } from "mabeam-live/platform";
const counter = { count: 2, state: { n: 0 }, step: (_ctx, { n }) => ({ n: n + size }) };
const results = { total: (states) => Object.values(states).reduce((sum, { n }) => sum + n, 0) };
export default definePlatform({ features: [defineFeature({ id: "count", agents: { counter }, results })] });
~~~
~~~ts solution
const size = 5;
~~~
`;
  expect(await check(text)).toEqual([expect.stringContaining("add --allow-code")]);
  expect(await check(text, { allowsCode: true })).toEqual([]);
});

test("a “set:” line does not run an attached text as TypeScript unless that is allowed", async () => {
  const code = attach("other.ts", 'throw new Error("it ran");');
  const text = `# T\n\n~~~figure a\ntitle: A\nscenario: platform\nuntil: 1 s\nset: code = ${code}\n~~~\n`;
  expect(await check(text)).toEqual([expect.stringContaining("add --allow-code")]);
  expect(await check(text, { allowsCode: true })).toEqual([expect.stringContaining("it ran")]);
});

test("a block with a team beside a service has the traffic button and the service's results", async () => {
  const options = await figureOptions(
    figureOfAgents(readFileSync("examples/agents/autoscaler.ex", "utf8"), 1),
  );
  const figure = await openFigure(options.value);
  const { outcome } = await figure.press(3_000_000);
  expect(outcome.text).toContain("The agents raised the workers");
  const { serviceResults } = createOutputView().render(figure.simulation(), undefined, {});
  expect(serviceResults.map(({ title }) => title)).toContain("Late or failed requests");
});
