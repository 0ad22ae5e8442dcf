// A service with a limit on p99: every page and summary gives the same p99 for the same requests, under the service's titles.

import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { tellEvent } from "#analysis/narration/narrate.ts";
import { Run } from "#analysis/run/run.ts";
import { figureText } from "#analysis/trials/wording.ts";
import { readObservations } from "#beam/kernel/index.ts";
import { briefLines } from "#cli/summary-brief.ts";
import { summaryLines } from "#cli/summary-text.ts";
import { curvesOf } from "#dashboard/pages/overview/ui/charts/chart-cards.tsx";
import { createView, loadView, loadViewExtensions } from "#worker/views/index.ts";
import { notableEvents } from "#worker/views/why-subject.ts";
import { settingsOf } from "./options.ts";
import { loadCode } from "./user-code/load.ts";

const ANSWERS = { name: "answers", keysKept: 1 };
const RECORD = 'recordMetric(ctx, "app.latency_ms", ms);';

/** The fixture with less training, and with a log of each answer's time. */
const TEXT = readFileSync("fixtures/tuning/services/tail-limit.ts", "utf8")
  .replace('id: "app",', "$& defaults: { examplesPerTask: 16, trialEveryTasks: 1_000, taskEveryMs: 1_000 },")
  .replace(RECORD, `$& ctx.observe(${JSON.stringify(ANSWERS)}, 0, ms);`);

async function open(seed) {
  const scenario = loadCode({ fileName: "tail-limit.ts", text: TEXT });
  await loadViewExtensions({ scenario: scenario.id, features: scenario.features });
  await Promise.all(["overview", "telemetry", "coordination", "tuning"].map(loadView));
  const faults = ["at 17 s: propose hedge_ms = 400"];
  const run = new Run({ ...settingsOf(scenario, { seed, faults }), isLean: false, checks: false });
  run.advance(25_000_000, Number.POSITIVE_INFINITY);
  const summary = scenario.summarize(run.world.nodes, run.world);
  return {
    ...{
      run,
      summary,
      brief: briefLines(run, summary).join("\n"),
      details: summaryLines(summary).join("\n"),
    },
    show: (view, params = {}) => createView(view).render(run, { playing: false }, params),
  };
}

function expectOneWholeRunFigure({ run, summary, brief, details, show }) {
  const answersMs = readObservations(run.world.nodes, ANSWERS, 0).toSorted((a, b) => a - b);
  const exactMs = answersMs[Math.ceil(0.99 * answersMs.length) - 1];
  const { p99 } = summary.app["app.latency_ms"];
  expect(Math.abs(p99 / exactMs - 1)).toBeLessThan(0.01);
  expect(brief).toMatch(new RegExp(`Latency \\(ms, whole run\\): .* p99 ${p99}\n`));
  expect(details).toContain(`p99: ${p99}\n`);
  expect(show("telemetry").cards.find(({ id }) => id === "app.latency_ms").quantiles.p99).toBe(p99);
  expect(curvesOf(show("overview", { variable: "hedge_ms" }).data.chart.subject, {}).window).toBe(
    "each half second",
  );
}

function expectOneFigureForEachTrial({ run, summary, details }) {
  const trials = summary.trials.filter(({ effects }) => effects?.tail);
  expect(trials.map(({ purpose }) => purpose)).toEqual(expect.arrayContaining(["vote", "search"]));
  const events = notableEvents(run).map((event) => tellEvent(event, String, "operator", run.world));
  for (const { number, current, candidate, effects, interest } of trials) {
    expect({ current, candidate }).toEqual(effects.tail);
    if (interest === "load") continue;
    const figures = `${figureText(current)} → ${figureText(candidate)}`;
    expect(details).toMatch(new RegExp(`^ +${number} .* p99 of app.latency_ms ${figures}$`, "m"));
  }
  const quoted = trials.flatMap(({ current, candidate }) => [current, candidate].map((ms) => figureText(ms)));
  const told = events.filter((text) => /p99.* is \d+, against/.test(text) && !/probation/.test(text));
  expect(told).not.toEqual([]);
  for (const text of told)
    expect(quoted).toEqual(expect.arrayContaining(/is (\S+), against (\S+)/.exec(text).slice(1)));
}

function showVeto({ summary, show }) {
  const number = 1 + summary.proposals.findLastIndex(({ decidedBy }) => decidedBy === "veto");
  const { id } = show("coordination").data.proposals.find((one) => one.number === number);
  return show("coordination", { proposal: id }).data;
}

function expectOneFigureForEachValue({ summary, show }) {
  const vetoed = summary.proposals.findLast(({ decidedBy }) => decidedBy === "veto");
  const ballot = vetoed.ballots.find(({ interest }) => interest === "tail");
  const data = showVeto({ summary, show });
  const inSearch = new Map(data.shown.search.points.map(({ place, mean }) => [place[0], figureText(mean)]));
  expect(inSearch.get(vetoed.value)).toBe(figureText(ballot.candidate));
  expect(inSearch.size).toBeGreaterThan(2);
  const inTradeOff = data.conflict.points.map(({ place, levels }) => [place[0], figureText(levels.tail)]);
  expect(Object.fromEntries(inTradeOff)).toMatchObject(Object.fromEntries(inSearch));
}

function expectTitles({ run, summary, brief, show }) {
  const { conflict, shown } = showVeto({ summary, show });
  const texts = [
    brief,
    ...conflict.interests.map(({ quantity }) => quantity.name),
    ...shown.byInterest.sides.map(({ reason }) => reason),
    ...shown.search.titles,
    ...show("telemetry").cards.map(({ hint }) => hint),
    ...notableEvents(run).map((event) => tellEvent(event, String, "operator", run.world)),
    show("tuning").data.evidence.status.text,
    ...show("tuning").data.goals.map(({ name }) => name),
  ].join("\n");
  expect(texts.match(/.*(app\.\w|hedge_ms).*/g)).toBeNull();
  expect(texts).toContain("second reads per requests");
  expect(brief).toMatch(/hedge after = 400, by user: vetoed/);
}

test.each([1, 2])(
  "on seed %i, all printed values of p99 agree, and titles replace identifiers",
  async (seed) => {
    const opened = await open(seed);
    expectOneWholeRunFigure(opened);
    expectOneFigureForEachTrial(opened);
    expectOneFigureForEachValue(opened);
    expectTitles(opened);
  },
  300_000,
);
