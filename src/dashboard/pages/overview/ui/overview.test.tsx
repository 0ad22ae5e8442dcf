// @module-tag slow
// What the Overview says and draws of real runs.

import { renderToStaticMarkup } from "react-dom/server";
import { beforeAll, describe, expect, test } from "vitest";
import { readTrafficSeconds } from "#analysis/cluster/traffic.ts";
import { formatCount } from "#analysis/figures/numbers.ts";
import { incidentText } from "#analysis/incident/cards.ts";
import { readIncident, readIncidents } from "#analysis/incident/read-incident.ts";
import { Run } from "#analysis/run/run.ts";
import { giveInput } from "#beam/world/give-input.ts";
import { DEFAULT_SCENARIO } from "#catalog/provided.ts";
import { optionsFor } from "#testing/testkit/sim/open-run.ts";
import { PictureWidth } from "../../../parts/picture/picture.tsx";
import { readTrialSpans } from "../../shared/view/trial-spans.ts";
import { createOverviewView } from "../view/overview-view.ts";
import { TrafficChart } from "./charts/traffic-chart.tsx";
import { healthLineOf, introductionOf } from "./overview-words.ts";
import { marksOf } from "./story/tuning-marks.ts";

function open(parameters = {}): Run {
  const small = {
    nodes: 3,
    agentsPerNode: 1,
    requestsPerSecond: 50,
    trafficPattern: "steady",
    networkVariables: "off",
  };
  return new Run(optionsFor("platform", 42, { ...DEFAULT_SCENARIO.preset, ...small, ...parameters }));
}

function showAt(run: Run, atS: number, params = {}) {
  run.advance(atS * 1_000_000, Number.POSITIVE_INFINITY);
  return createOverviewView().render(run, { playing: false }, params).data;
}

function chartOf(seconds, showsLate = false): string {
  return renderToStaticMarkup(
    <PictureWidth value={960}>
      <TrafficChart seconds={seconds} spanS={[0, 20]} showsLate={showsLate} />
    </PictureWidth>,
  );
}

test("on the landing run, the card is trying a value only while Telemetry draws its trial", () => {
  const run = new Run({ ...optionsFor("platform", 42, DEFAULT_SCENARIO.preset), checks: false });
  const tryingAt = (atS: number) => {
    const { tried, words } = showAt(run, atS).variable;
    const onCard = tried.flatMap(({ value, outcome }) => (outcome === "trying" ? value : []));
    const drawn = readTrialSpans(run, words.name).flatMap(({ value, span }) => (span[1] >= atS ? value : []));
    return [onCard, drawn];
  };
  expect(tryingAt(9)).toEqual([[3], [3]]);
  expect(tryingAt(12)).toEqual([[], []]);
}, 60_000);

describe("a surge from 4 s to 9 s", () => {
  const runs: Run[] = [];
  const moments = [];
  let afterSurge: string;
  beforeAll(() => {
    for (const tuning of ["on", "off"]) {
      const run = open({ tuning });
      runs.push(run);
      for (let atS = 0.5; atS <= 13; atS += 0.5) {
        const data = showAt(run, atS);
        if (tuning === "on") moments.push(data);
        if (tuning === "on" && atS === 11.5) afterSurge = incidentText(readIncident(run));
        if (atS === 4 || atS === 9) giveInput(run.world, data.offers.traffic.action);
      }
    }
  }, 60_000);

  test("the health line states failures in exactly the seconds that had some", () => {
    const failing = moments.map(({ chart }) => chart.traffic.seconds.at(-1).failed > 0);
    expect(failing).toContain(true);
    expect(moments.map((one) => /% of requests fail/.test(healthLineOf(one).detail))).toEqual(failing);
    const beforeAlert = { ...moments[failing.indexOf(true)], figures: moments[6].figures };
    expect(healthLineOf(moments[6]).word).toBe("Healthy");
    expect(healthLineOf(beforeAlert)).toMatchObject({ word: "At risk", tone: "warning" });
  });

  test("the health line is not green above a queue that is drawn as overloaded", () => {
    const queue = { waiting: 30, capacity: 32, concurrency: 2, computing: 2, p95Ms: 300, failedShare: 0.1 };
    const wordWith = (change) => healthLineOf(moments[6], [null, { ...queue, ...change }]).word;
    expect(wordWith({})).toBe("At risk");
    for (const change of [{ failedShare: 0 }, { waiting: 1 }, { concurrency: 0 }])
      expect(wordWith(change)).toBe("Healthy");
  });

  test("the end of the cured surge keeps its change and its failures", () => {
    const [{ impact }] = readIncidents(runs[0]);
    expect(afterSurge).toContain(`a batch size of ${moments[17].variable.value}.`);
    expect(afterSurge).toContain(`${formatCount(impact.failed + impact.late)} requests were late or failed.`);
  });

  test("the health line names a lost node once the clients are served", () => {
    const { picture, chart } = moments[6];
    const nodes = picture.nodes.with(0, { ...picture.nodes[0], isCutOff: true });
    const figures = { health: { word: "Degraded", causeKind: "nodes" } };
    expect(healthLineOf({ figures, chart, picture: { ...picture, nodes } }).word).toBe("n1 unreachable");
  });

  test("the health line agrees with the cards once the score has recovered", () => {
    const figures = { health: { word: "Degraded", causeKind: "model" } };
    const lineWith = (recovered) => healthLineOf({ ...moments[6], figures, loop: { dip: { recovered } } });
    expect(lineWith(null)).toMatchObject({ word: "Degraded", detail: "accuracy lost" });
    expect(lineWith({ atUs: 1 })).toMatchObject({ word: "Recovered", detail: null });
  });

  test("late answers are drawn where they are scored", () => {
    const seconds = readTrafficSeconds(runs[1]);
    expect(chartOf(seconds, true)).toMatch(/>late<.*line-plot-late" d="M/);
    expect(chartOf(seconds)).not.toMatch(/\blate\b/);
  });

  test("a race does not raise the capacity while a node is still overloaded", () => {
    const racing = moments.findLast(
      ({ loop, picture }) => loop.leases.length > 1 && picture.nowUs % 1_000_000 === 0,
    );
    const { seconds } = racing.chart.traffic;
    expect(seconds.at(-1).failed).toBeGreaterThan(0);
    expect(seconds.at(-1).capacity / readTrafficSeconds(runs[1])[4].capacity).toBeCloseTo(1, 1);
  });

  test("the picture and the card show the same race, and the card keeps its result", () => {
    const { picture, loop, variable } = moments.find((one) => one.loop.leases.length > 1);
    const onCard = variable.tried
      .filter(({ outcome }) => outcome === "trying")
      .map(({ value }) => `trying ${value}`);
    expect(
      marksOf(picture, loop, variable.words.name)
        .trials.map(({ note }) => note.text)
        .sort(),
    ).toEqual(onCard.sort());
    const cured = moments.find((one) => one.variable?.value > variable.value);
    // The other candidate beat the old value too, and nothing has shown that it is worse than the winner.
    expect(cured.variable).toMatchObject({ previous: variable.value, tried: [{ outcome: "tried" }] });
    expect(Object.values(marksOf(cured.picture, cured.loop).ballots)).toContain("accept");
  });

  test("a value on trial has its unit", () => {
    const { picture, loop } = moments.find((one) => one.loop.leases.length > 1);
    const words = { name: "inference_timeout_ms", title: "timeout", unit: "ms" };
    const leases = [{ ...loop.leases[0], words, candidate: "970" }];
    expect(marksOf(picture, { ...loop, leases }).trials[0].note.text).toBe("trying timeout 970 ms");
  });

  test("while the cards tell a vote or its trials, the picture has no ballots of another", () => {
    const { picture, loop } = moments.findLast((one) => one.loop.told?.vote?.decidedUs);
    const other = {
      ...loop.told.vote,
      id: "other",
      decidedUs: null,
      votes: [{ agent: "agent_01", stage: "counted", decision: "reject" }],
    };
    const ballotsWith = (told) => marksOf(picture, { ...loop, told, vote: other }).ballots;
    expect(Object.values(ballotsWith(loop.told))).toContain("accept");
    expect(Object.values(ballotsWith(loop.told))).not.toContain("reject");
    const racing = moments.find((one) => one.loop.leases.length > 1);
    expect(ballotsWith(racing.loop.told)).toEqual({});
    expect(ballotsWith(null)).toEqual({ agent_01: "reject" });
  });

  test("overload and failures are drawn once they have happened, and failures also without a capacity", () => {
    const seconds = readTrafficSeconds(runs[1]);
    expect(chartOf(seconds.slice(0, 5))).not.toMatch(/line-plot-(failed|overload)/);
    expect(chartOf(seconds)).toMatch(/line-plot-overload.*line-plot-failed.*overload for 5 s/);
    const unmeasured = chartOf(seconds.map((one) => ({ ...one, capacity: null })));
    expect(unmeasured).toMatch(/answered in time.*line-plot-failed/);
    expect(unmeasured).not.toMatch(/capacity|overload/);
  });
});

test("only the visitor changes the subject of the chart", { timeout: 60_000 }, () => {
  const run = open({ nodes: 1, agentsPerNode: 2, requestsPerSecond: 10 });
  const subjectsIn = (fromS: number, toS: number) => [
    ...new Set(
      Array.from({ length: toS - fromS + 1 }, (_, at) => showAt(run, fromS + at).chart.subject.kind),
    ),
  ];
  expect(subjectsIn(0, 5)).toEqual(["traffic"]);
  expect(showAt(run, 5, { variable: "momentum" }).chart.subject.kind).toBe("score");
  expect(showAt(run, 5, { variable: "constructor" }).chart.subject.kind).toBe("traffic");
  giveInput(run.world, showAt(run, 5).offers.handwriting.action);
  expect(subjectsIn(6, 50)).toEqual(["score"]);
  expect(showAt(run, 50).chart.spanS).toEqual([0, 50]);
  giveInput(run.world, showAt(run, 50).offers.kill.action);
  expect(subjectsIn(51, 52)).toEqual(["traffic"]);
  expect(showAt(run, 52).chart.spanS).toEqual([12, 52]);
});

test("the introduction of a run with clients tells of their requests, which its picture shows", () => {
  const figures = { agents: 10, health: { word: "Healthy" } };
  expect(introductionOf({}, figures, null, true)).toBe(
    "A simulated Elixir/OTP cluster answers requests. Ten agents tune how it serves them.",
  );
});

test.each([
  [{}, "Three agents train a digit reader, and vote on its settings."],
  [{ nodes: 1, tuning: "off" }, "One agent trains a digit reader, with tuning switched off."],
])("the introduction is true of a run with %o from its first moment", (parameters, text) => {
  const run = open(parameters);
  for (const atS of [0, 1.5])
    expect(introductionOf(run.world.parameters, showAt(run, atS).figures)).toBe(
      `A simulated Elixir/OTP cluster. ${text}`,
    );
});
