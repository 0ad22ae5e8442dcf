// The check of a chapter finds each kind of wrong statement.
import { syncBuiltinESMExports } from "node:module";
import vm from "node:vm";
import { expect, onTestFinished, test, vi } from "vitest";
import { runProgram } from "#worker/program/run-program.ts";
import { readRunKey } from "./checker/shared-runs.ts";
import { listParts } from "./checker/verify-chapter.tsx";
import { figuresOf } from "./model/contents.ts";
import { chapterOf } from "./testkit/chapters.ts";
import { verifyChapter } from "./testkit/verify.ts";

const TEXT = `---
title: T
summary: S
minutes: 1
---
## A
[It holds](claim:a "invariants: hold") with [a limit of 10](claim:a "shows: limit #").
The limit is [11](claim:a "shows: limit #").
~~~predict p
question: Q?
option: 10
right: 12
figure: a
check: shows: limit #
~~~
~~~figure a
title: T
scenario: rate-limiting
from: 1 s
until: 1.5 s
button: Play
plan: at 1.2 s: restart n1
~~~
~~~figure b
title: T
scenario: rate-limiting
until: 1 s
plan: at 1 s: smash n1
~~~
~~~figure c
title: T
scenario: rate-limiting
until: 1 s
set: limmit = 3
~~~
~~~elixir run
IO.puts("grün #{1 + 1}")
~~~
~~~output
grün 3
~~~
~~~exercise x
title: T
task: T
~~~
~~~elixir starter
IO.puts(1)
~~~
~~~elixir solution
IO.puts(1)
~~~
~~~output
1
~~~
`;

test("a wrong number, answer, plan, parameter, output and starter are each reported at their line", async () => {
  expect(await verifyChapter(chapterOf(TEXT, "1-t.md"))).toEqual([
    expect.stringMatching(/^1-t\.md:8: “11” is not .*limit 10/),
    expect.stringMatching(/^1-t\.md:14: “12” is not/),
    expect.stringMatching(/^1-t\.md:16: .*n1.* is skipped/),
    expect.stringMatching(/^1-t\.md:28: .*smash/),
    expect.stringMatching(/^1-t\.md:30: .*limmit/),
    "1-t.md:36: this code prints:\ngrün 2\n",
    "1-t.md:42: the starter already prints what the solution does",
  ]);
});

test("a program that fails or floods says so", async () => {
  expect(await runProgram("IO.puts(")).toEqual({
    isOk: false,
    output: expect.stringContaining("example.exs:1"),
  });
  expect(await runProgram('raise "no"')).toEqual({
    isOk: false,
    output: expect.stringContaining("RuntimeError"),
  });
  const stopped: string[] = [];
  await runProgram('for _ <- 1..30, do: IO.puts(String.duplicate("x", 999))', ({ output }) =>
    stopped.push(output),
  );
  expect(stopped).toEqual([expect.stringMatching(/printed more than 20 kB\.$/)]);
});

test.each([
  ["runs again with more wall time if it got too little processor time", 59, [75, 300, 1200], []],
  [
    "is stopped once it has used its processor time",
    60,
    [75],
    [expect.stringContaining("stopped after 60 s")],
  ],
])("a program that passes the wall limit %s", async (_what, processorS, wallLimitsS, mistakes) => {
  const timeOut = () => {
    throw Object.assign(new Error("timed out"), { code: "ERR_SCRIPT_EXECUTION_TIMEOUT" });
  };
  const run = vi.spyOn(vm, "runInNewContext").mockImplementationOnce(timeOut).mockImplementationOnce(timeOut);
  const usage = vi.spyOn(process, "threadCpuUsage").mockReturnValue({ user: processorS * 1e6, system: 0 });
  syncBuiltinESMExports();
  onTestFinished(() => {
    run.mockRestore();
    usage.mockRestore();
    syncBuiltinESMExports();
  });
  const text = `${TEXT.split("## A")[0]}## A\n~~~elixir run\nIO.puts(1)\n~~~\n~~~output\n1\n~~~\n`;
  expect(await verifyChapter(chapterOf(text, "1-t.md"))).toEqual(mistakes);
  expect(run.mock.calls.map(([, , { timeout }]) => timeout / 1000)).toEqual(wallLimitsS);
});

test("figures with the same run share it, and each shows what it does alone", async () => {
  const figure = (id: string, lines: string): string =>
    `[It holds](claim:${id} "at 2 s, invariants: hold")\n~~~figure ${id}\ntitle: T\nscenario: rate-limiting\n${lines}\n~~~\n`;
  const figures = [
    figure("late", "from: 2 s\nuntil: 3 s\nbutton: Play"),
    figure("seeded", "from: 1 s\nuntil: 2 s\nbutton: Play\nseed: 2"),
    figure("early", "from: 1 s\nuntil: 2.5 s\nbutton: Go\nspeed: 2"),
    figure("pressed", "from: 1 s\nuntil: 2 s"),
  ];
  const check = async (...texts: string[]) => {
    const facts = {};
    const runs = {};
    const mistakes = await verifyChapter(chapterOf(`# T\n## A\n${texts.join("")}`, "1-t.md"), {
      onFacts: ({ id }, atUs, found) => (facts[`${id} ${atUs}`] = found),
      onEnd: ({ id }, opened) => (runs[id] = opened.simulation()),
    });
    expect(mistakes).toEqual([]);
    return { facts, runs };
  };
  const { facts, runs } = await check(...figures);
  expect(runs.early).toBe(runs.late);
  expect(new Set(Object.values(runs)).size).toBe(3);
  const alone = {};
  for (const one of figures) Object.assign(alone, (await check(one)).facts);
  expect(facts).toEqual(alone);
});

test.each([
  ["only its times", "until: 3 s", 1],
  ["its seed", "until: 2 s\nseed: 2", 2],
  ["a parameter", "until: 2 s\nset: limit = 20", 2],
  ["a seeded bug", "until: 2 s\nbug: rate_limit_key_per_request", 2],
  ["its plan", "until: 2 s\nplan: at 1.5 s: crash n1", 2],
])(
  "a figure that differs from another in %s shares its run only if the runs are equal",
  async (_, lines, runs) => {
    const figures = ["until: 2 s", lines].map(
      (own, at) =>
        `~~~figure f${at}\ntitle: T\nscenario: rate-limiting\nfrom: 1 s\nbutton: Play\n${own}\n~~~\n`,
    );
    const chapter = chapterOf(`# T\n## A\n${figures.join("")}`, "1-t.md");
    // A figure with a mistake would get a run of its own for that reason.
    for (const figure of figuresOf(chapter)) expect(await readRunKey(figure)).toBeDefined();
    expect(await listParts(chapter)).toHaveLength(runs);
  },
);
