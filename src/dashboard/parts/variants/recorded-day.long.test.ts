// The recording must be what today's code computes. After a change that alters a run without tuning, run `npm run generate -- day`.

import { expect, test } from "vitest";
import { readBand } from "#analysis/variants/band.ts";
import { recordBandRun } from "#analysis/variants/compute-band.ts";
import { DAY_RUN, loadRecording } from "./recording.ts";
import { openDay } from "./testkit/open-day.ts";

const { source, question, runs } = await openDay();
const { subject, records } = await loadRecording(DAY_RUN);
const band = readBand(question, records);

test("the recording has every variant, and each begins as it does today", { timeout: 600_000 }, () => {
  expect(subject).toEqual(question.subject);
  expect(Object.keys(records)).toEqual(runs.map(({ id }) => id));
  for (const run of runs) {
    const { seconds } = recordBandRun(source, { ...question, untilS: 4 }, run);
    expect(seconds, run.id).toEqual(records[run.id].seconds.slice(0, 4));
  }
});

test.each(["untuned", "rule", `${question.variable}=${band.best.value}`])(
  "the whole day of %s is reproduced",
  { timeout: 600_000 },
  (id) => {
    const run = runs.find((one) => one.id === id);
    expect(recordBandRun(source, question, run)).toEqual(records[id]);
  },
);

test("no fixed size suits the day: the peaks and the slow machines need sizes that have none in common", () => {
  const workingAt = (atS: number) => {
    const period = band.periods.findIndex(({ toS }) => atS <= toS);
    return band.rows.filter(({ works }) => works[period]).map(({ value }) => value);
  };
  const [peak, slow] = [workingAt(20), workingAt(45)];
  expect(peak).toContain(14);
  expect(slow).toContain(4);
  expect(peak.filter((size) => slow.includes(size))).toEqual([]);
  expect(band).toMatchObject({ isComplete: true, rows: { length: 32 } });
});
