// The check of a chapter finds each kind of wrong statement.
import { expect, test } from "vitest";
import { runProgram } from "#worker/program/run-program.ts";
import { verifyChapter } from "./checker/verify-chapter.tsx";
import { chapterOf } from "./testkit/chapters.ts";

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
