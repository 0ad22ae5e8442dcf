import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { measureAt, play } from "../../../dev/testkit/sim/measure-lesson.ts";
import { canaryReleaseLesson as lesson } from "../lessons/canary-release.ts";
import { readRegistry } from "../readings.ts";
import { createReleaseReading } from "../view/release.ts";
import { AnswersOverTime } from "./release-timeline.tsx";

test("the canary lesson ends on the counts of wrong answers that it states, in both layouts", async () => {
  const [measured] = await measureAt(lesson, [lesson.run.seed]);
  const run = play(lesson.run);
  const release = createReleaseReading()(run, readRegistry(run.world.nodes));
  for (const width of [952, 356]) {
    const markup = renderToStaticMarkup(
      <AnswersOverTime {...{ release, width }} at={{ x: 0, y: 0 }} height={132} isNarrow={width < 400} />,
    );
    const counts = [...markup.replace(/<[^>]*>/g, " ").matchAll(/(\d+)\s+wrong/g)];
    expect(counts.map(([, count]) => Number(count))).toEqual([
      measured?.["wrongAtLarge"],
      measured?.["wrongAtSmall"],
    ]);
  }
}, 60_000);
