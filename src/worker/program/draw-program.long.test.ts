// The course's examples as the reader gets them: drawn below their output, and opened in the Playground.

import { expect, test } from "vitest";
import { blocksOf } from "#course/chapters/model/contents.ts";
import { BUILT_IN } from "#course/chapters/testkit/chapters.ts";
import { createSupervisionView } from "#dashboard/pages/supervisors/view/supervision-view.ts";
import { labelText } from "#dashboard/parts/sequence-layout.ts";
import { openIexSession } from "#testing/testkit/iex-session.ts";
import { runAndDraw } from "./run-program.ts";

const PROGRAMS = BUILT_IN.flatMap((chapter) =>
  blocksOf(chapter).flatMap((block) => {
    const program = block.kind === "elixir" ? block : block.coding?.solution;
    return program ? { ...program, chapter: chapter.number } : [];
  }),
);

const run = (code: string) => runAndDraw(code, () => undefined);

test.each(PROGRAMS)("chapter $chapter, line $line prints its output in the Playground", async (program) => {
  const { lines } = (await openIexSession(program.code)).view();
  const shown = lines.filter(({ kind }) => kind !== "entry" && kind !== "result");
  expect(shown.map(({ text }) => text).join("")).toBe(`${program.output}\n`);
});

test.each(PROGRAMS.filter(({ chapter }) => chapter <= 2))(
  "chapter $chapter, line $line is drawn as in the Playground",
  async ({ code }) => {
    const { arrows } = (await openIexSession(code)).driver.timeline.exchanges.sequenceOf("", true);
    expect((await run(code)).drawing.sequence.arrows).toEqual(arrows.slice(0, 30));
  },
);

test("each message of the supervised counter has the processes of its moment", async () => {
  const { drawing } = await run(PROGRAMS.find(({ code }) => code.includes("Supervisor.start_link")).code);
  const counterIn = ({ rows }) => Object.values(rows).find(({ label, pid }) => label === "counter" && pid);
  const after = (text: string) =>
    counterIn(drawing.moments[drawing.sequence.arrows.find((arrow) => labelText(arrow) === text).event]);
  expect(after("reply 2").summary).toBe("state: 2");
  expect(after("exit :killed")).toBeUndefined();
  expect(counterIn(drawing.end).summary).toBe("state: 1");
  expect(counterIn(drawing.end).pid).not.toBe(after("reply 2").pid);
});

test("a process without a name has the same label in both pictures", async () => {
  const { sequence, end } = (await run("spawn(fn -> Process.sleep(:infinity) end)")).drawing;
  expect(Object.values(end.rows).map(({ label }) => label)).toContain(sequence.participants[1].name);
});

test.each(["IO.inspect(spawn(fn -> :ok end))", 'spawn(fn -> raise "no" end); Process.sleep(10)'])(
  "the output of %s has the pid of the picture",
  async (code) => {
    const { sequence, output } = (await run(code)).drawing;
    expect(output).toContain(sequence.participants[1].name);
  },
);

test("the Playground's tree has the pids that its console prints, for a script and for an entry", async () => {
  const sleeper = "spawn(fn -> Process.sleep(:infinity) end)";
  const { driver, enter } = await openIexSession(`first = ${sleeper}`);
  const printed = enter("first", sleeper);
  const { rows } = createSupervisionView().render(driver.run, driver.driving(), {}, driver.timeline);
  expect(Object.values(rows).map(({ label }) => label)).toEqual(expect.arrayContaining(printed));
});

test("a program that does not compile keeps its error, and one without messages has no picture", async () => {
  expect(await run("spawn(")).toEqual({ isOk: false, output: expect.stringContaining("example.exs:1") });
  expect(await run('IO.puts("send")')).toEqual({ isOk: true, output: "send\n" });
});

test("a process that never stops sending is drawn up to a limit", async () => {
  const loop = "loop = fn again -> send(self(), 1); receive do _ -> again.(again) end end";
  const { drawing } = await run(`${loop}\nspawn(fn -> loop.(loop) end)`);
  expect([drawing.isTruncated, drawing.sequence.arrows.length]).toEqual([true, 30]);
});
