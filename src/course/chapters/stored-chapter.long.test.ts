// A teacher's chapter from an earlier release, with retired parameters and with words that its pictures no longer have.
import { expect, test } from "vitest";
import { openFigure } from "./checker/figure-run.ts";
import { figuresOf } from "./model/contents.ts";
import { chapterOf } from "./testkit/chapters.ts";
import { verifyChapter } from "./testkit/verify.ts";
import { figureOptions } from "./ui/figure-options.ts";

const figure = (id: string, lines: string): string => `\`\`\`figure ${id}\ntitle: F\n${lines}\n\`\`\`\n`;

async function check(text: string) {
  const remarks: string[] = [];
  const onRemark = (line: number, cause: string) => remarks.push(`${line}: ${cause}`);
  return { mistakes: await verifyChapter(chapterOf(text, "1-t.md"), { onRemark }), remarks };
}

/** From the chapter on tuning of 0.5.0. Its picture says neither "Previous second" nor "filled the queues". */
const BATCH = `scenario: platform
page: overview
show: picture = tuning
set: trafficPattern = steady
set: tuning = off
set: maxBatchSize = 2
plan: at 3.01 s: generate 1000 inference requests per second
from: 3 s
until: 5 s
control: Batch size: maxBatchSize = 2, 12
solution: maxBatchSize = 12`;

test("a goal whose solution no longer finds its words needs an update", async () => {
  const goal = "goal: At most 1% of the requests fail\ncheck: shows: Previous second: #% failed";
  expect((await check(figure("a", `${BATCH}\n${goal}`))).mistakes).toEqual([
    expect.stringMatching(
      /^1-t.md:15: the solution .* needs an update, .* words “Previous second: #% failed”/,
    ),
  ]);
});

test("a goal that the start meets because its words are gone needs an update", async () => {
  const goal = "goal: The queues stay short\ncheck: not outcome: filled the queues";
  expect((await check(figure("a", `${BATCH}\n${goal}`))).mistakes).toEqual([
    expect.stringMatching(/^1-t.md:1: .* already met .* needs an update, .* words “filled the queues”/),
  ]);
});

test("retired parameters give one warning for the whole chapter, and no mistake", async () => {
  const setting = (id: string, value: string) =>
    figure(id, `scenario: serving\nfrom: 3.25 s\nuntil: 3.3 s\nset: ${value}`);
  expect(await check(setting("a", "edition = latest") + setting("b", "edition = 5"))).toEqual({
    mistakes: [],
    remarks: [],
  });
  expect(await check(setting("a", "edition = 3") + setting("b", "edition = 2"))).toEqual({
    mistakes: [],
    remarks: [expect.stringMatching(/^1: warning: .*edition/)],
  });
});

test.each([
  ["example-shop", "", false],
  ["example-singleton", "", false],
  ["example-singleton", "set: edition = 3", false],
  ["example-singleton", "set: hostNames = true", true],
])("the nodes of %s with %j have a host in their names: %s", async (scenario, line, expected) => {
  const text = `---\nmabeam_edition: 5\n---\n${figure("a", `scenario: ${scenario}\nuntil: 1 s\n${line}`)}`;
  const opened = await openFigure((await figureOptions(figuresOf(chapterOf(text))[0])).value);
  expect(opened.simulation().world.parameters.hostNames).toBe(expected);
});
