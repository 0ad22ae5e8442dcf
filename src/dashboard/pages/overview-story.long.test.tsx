// @vitest-environment happy-dom
// The overview's three actions through their buttons, on a small landing run.

import { fireEvent, screen } from "@testing-library/react";
import { expect, test } from "vitest";
import { readProposals } from "#mabeam/platform/index.ts";
import { openLivePage } from "#testing/testkit/live-page.tsx";
import { createNews } from "#worker/views/run-view.ts";
import { storyOf as whyOf } from "#worker/views/why-rows.ts";
import { runStore } from "../state/hooks.ts";
import { outcomeOf } from "./decisions/ui/proposals/outcome.ts";
import { readActivity } from "./decisions/view/proposals/activity.ts";
import { createProposalsView } from "./decisions/view/proposals/proposals-view.ts";
import { createSearchReading } from "./shared/view/search-reading.ts";
import { createTelemetryExtension } from "./telemetry/view/board.ts";

/** Each node gets as many requests as on the landing page. */
const SMALL = { nodes: 3, agentsPerNode: 2, requestsPerSecond: 60 };

const textsOf = (selector: string): string[] =>
  [...document.querySelectorAll(selector)].map((one) => (one.textContent ?? "").replaceAll("\u00a0", " "));
const cards = () => textsOf(".story-cards > li");
const assigns = () => runStore.getState().assigns;
const incident = () => assigns().run.incident;

async function open(atUs: number, set = {}) {
  const page = await openLivePage("platform", atUs, { set: { ...SMALL, ...set } });
  await page.session.transport({ kind: "play" });
  return {
    ...page,
    async press(name: string | RegExp): Promise<void> {
      fireEvent.click(screen.getByRole("button", { name }));
      await page.pass(20);
      await page.pass(100);
    },
    /** Plays in frames that are further apart than a vote lasts. */
    async until(isReached: () => boolean): Promise<void> {
      for (let frames = 0; !isReached(); frames++) {
        expect(frames, cards().join()).toBeLessThan(250);
        await page.pass(250);
      }
    },
    why(name: string, verdict?: string): string[] {
      const run = page.run();
      const { node, seq } = run.domain
        .withArchive()
        .findLast((one) => one.name === name && one.data.verdict === verdict);
      const read = (id) => run.world.nodes[id.node]?.trace.read(id.seq);
      const told = whyOf(run, { node, seq }, "operator", read);
      return [...(told.origin ? [told.origin] : []), ...told.steps.map(({ text }) => text)];
    },
  };
}

test("a surge is told from the full queues to the kept value, and a forced value to its rollback", async () => {
  const { press, until, why, session, pass, run } = await open(3_000_000);
  await press("10× traffic");
  expect(cards()).toEqual([expect.stringMatching(/^Traffic rose to 600 requests a second\./)]);
  await until(() => incident().phase === "racing" && assigns().run.slowMotion === 0.2);
  expect(cards()[1]).toContain("The agents are trying 2 batch sizes at once.");
  expect(document.querySelectorAll("[data-trial]")).toHaveLength(2);
  await until(() => cards().length === 3);
  expect(cards()[2]).toMatch(/^Not fixed yet\. \d+ requests were late or failed so far/);
  // Decisions tells the same trial, and no earlier vote.
  expect(outcomeOf(createProposalsView().render(run(), { playing: false }, {}).data)).toEqual({
    tone: "warning",
    text: expect.stringContaining("The agents are trying 2 values at once"),
  });
  // The outage also takes the headline from a vote that was decided just before it.
  const recentVote = { state: "rejected", source: "live", decidedUs: 3_000_000 };
  expect(readActivity(run(), recentVote)).toMatchObject({ isUrgent: true, trials: [{}, {}] });

  await until(() => incident().phase === "deciding");
  const stages = new Set();
  await until(() => {
    for (const { stage } of assigns().overview.data.loop.vote?.votes ?? []) stages.add(stage);
    return assigns().run.slowMotion === undefined;
  });
  expect([...stages]).toEqual(expect.arrayContaining(["sent", "counted"]));
  await until(() => {
    expect(assigns().run.slowMotion).toBeUndefined();
    const live = readProposals(run().world.nodes).find(({ source }) => source === "live");
    return incident().status === "fixed" && live.probation === "passed";
  });
  expect(cards().join()).toMatch(
    /They voted for a batch size of \d+\..*Fixed in \d s\. [\d\s]+ requests were late or failed\./,
  );
  // The search and the trade-off on Decisions have the same figure for the old value, also after the probation.
  const { interests, points } = createProposalsView().render(run(), { playing: false }, {}).data.conflict;
  const isOld = ({ place, isEarlier }) => place[0] === 2 && !isEarlier;
  expect(createSearchReading()(run(), {}).search.points.find(isOld).mean).toBeCloseTo(
    points.find(isOld).levels[interests[0].id],
    0,
  );
  const { rows } = createTelemetryExtension()(
    run(),
    { add: "variable-inference_batch_size" },
    { telemetry: [] },
  ).board;
  const row = rows.find(({ id }) => id === "variable-inference_batch_size");
  expect(row.variable.trials).not.toEqual([]);
  const alerts = createNews()(run(), "operator").filter(({ text }) =>
    /Alert raised.*Request errors/.test(text),
  );
  expect(alerts).toHaveLength(1);
  expect(why("tuning.trial_ended", "harmless")).toEqual(
    [
      /^You set the load to 600/,
      /objective missed/,
      /is better/,
      /accepted|agreed/,
      /passed its probation/,
    ].map((pattern) => expect.stringMatching(pattern)),
  );

  await session.act({ kind: "force", target: "inference_batch_size", value: 1 });
  await pass(20);
  await until(() => assigns().run.slowMotion !== undefined);
  await until(() => incident().status === "fixed" && cards().length === 2);
  expect(cards()[0]).toMatch(/You forced a batch size of 1; the cluster rolled back to a batch size of \d+/);
  const causes = why("variables.rolled_back");
  expect(causes[0]).toMatch(/^You forced/);
  expect(causes.at(-2)).toContain("failed its probation");

  await press("End the surge");
  // The pattern is in its quiet period.
  expect(assigns().overview.requests.clients.load).toMatchObject({ perSecond: 24, normal: 60 });
  expect(screen.getByRole("button", { name: "10× traffic" })).toBeDefined();
});

test("a crash during the vote that follows a new handwriting is told with it, up to the recovery", async () => {
  const { press, until, worker, session } = await open(6_000_000, { requestsPerSecond: 10 });
  await session.act({ kind: "change_handwriting", target: "network" });
  await until(() => assigns().run.slowMotion === 0.04);
  expect(cards()[0]).toMatch(/accuracy fell from \d+% to \d+%/);
  const { leader } = worker.run();
  await press("Crash the leader");
  await until(() => incident().status === "fixed" && cards().length === 2);
  expect(cards()[0]).toMatch(
    new RegExp(`began to slant; .*the score recovered at .*${leader}, crashed; n\\d elected at`),
  );
  expect(cards()[1]).toContain(`${leader} is still down`);

  await press("Restore the handwriting");
  expect(cards()[0]).toContain("upright again");
});

test("the cards first say what to press, and then tell the agents' own decision without slow motion", async () => {
  const { until } = await open(1_000_000, { requestsPerSecond: 10 });
  expect(cards()).toEqual([expect.stringContaining("Press “10× traffic”")]);
  await until(() => {
    expect(assigns().run.slowMotion).toBeUndefined();
    return cards().length === 3;
  });
  expect(cards()[1]).toMatch(/^The agents (switched|raised|lowered)/);
  expect(textsOf(".story-cards button")).toEqual(["Why?"]);
});
