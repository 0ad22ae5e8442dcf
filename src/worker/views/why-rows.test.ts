// @module-tag slow
// The causal chain as the page receives it: it grows frame by frame during replay, at the requested narration level.
import { expect, test } from "vitest";
import { Timeline } from "#analysis/timeline/timeline.ts";
import { openRun } from "#testing/testkit/sim/open-run.ts";
import type { WhyAssigns } from "../assigns/views.ts";
import { createView, loadView } from "./index.ts";

await Promise.all((["run", "events", "inspector"] as const).map(loadView));

const RESTING = { playing: false, speed: 1, untilUs: null, seekPercent: null, eventsPerSecond: 0 };
const ALL = Number.POSITIVE_INFINITY;

/** A six-second run rewound to 3 s, so that later events are known but in no trace. */
function takenBack(): { readonly timeline: Timeline; readonly event: string } {
  const timeline = new Timeline({ run: openRun("learning-cluster", 4, { checks: false }), interval: 1_500 });
  timeline.advance(2_000_000, ALL);
  expect(timeline.act({ kind: "crash_node", target: "n1" }).ok).toBe(true);
  timeline.advance(6_000_000, ALL);
  const elected = timeline.run.domain.since(0).findLast(({ name }) => name === "raft.leader_elected");
  const target = { kind: "time", us: 1_000_000 } as const;
  timeline.seek(target);
  while (!timeline.goTowards(target, 500));
  return { timeline, event: `n${(elected?.node ?? 0) + 1}#${elected?.seq}` };
}

function ask(timeline: Timeline, params: Readonly<Record<string, unknown>>): WhyAssigns | null {
  const view = createView("events");
  if (view === undefined) throw new Error("the view is loaded above");
  return (view.render(timeline.run, RESTING, params, timeline) as { why: WhyAssigns | null }).why;
}

function answer(timeline: Timeline, params: Readonly<Record<string, unknown>>): WhyAssigns {
  let before = -1;
  for (;;) {
    const why = ask(timeline, params);
    if (why === null) throw new Error("nothing was asked");
    if (why.end !== "searching") return why;
    // Each frame must differ from the previous one, because only a sent frame triggers the next.
    expect(why.searched).toBeGreaterThan(before);
    before = why.searched ?? 0;
  }
}

test("an event that no trace holds is found, with all its causes", () => {
  const { timeline, event } = takenBack();
  const hash = timeline.run.world.hash();
  const why = answer(timeline, { select: event });
  expect(["input", "start"]).toContain(why.end);
  expect(why.steps[0]).toMatchObject({ id: event, kind: "domain" });
  expect(why.steps.at(-1)).toMatchObject({ node: "", text: why.endText });
  expect(timeline.run.world.hash()).toBe(hash);
});

test("the same chain is told at three levels", () => {
  const { timeline, event } = takenBack();
  const texts = ["novice", "operator", "raw"].map((level) => {
    const [first] = answer(timeline, { select: event, level }).steps;
    return first !== undefined && "text" in first ? first.text : "";
  });
  expect(texts[0]).toMatch(/^n\d is now the leader: a majority voted for it/);
  expect(texts[1]).toMatch(/^n\d became the leader of term \d+, elected as soon as it had \d votes/);
  expect(texts[2]).toMatch(/^n\d#\d+ domain <n\d\.\d+>/);
});

test("folds open by their name, and the inspector finds the event as well", () => {
  const { timeline, event } = takenBack();
  const closed = answer(timeline, { select: event });
  const folds = closed.steps.flatMap((step) => ("fold" in step ? [step.fold] : []));
  expect(folds.length).toBeGreaterThan(0);
  const open = answer(timeline, { select: event, unfold: folds });
  expect(open.steps.length).toBeGreaterThan(closed.steps.length);
  expect(open.count).toBe(closed.count);
  const page = createView("inspector")?.render(timeline.run, RESTING, { target: event }, timeline);
  expect(page).toMatchObject({ target: event, gone: null, kind: "event", why: { event, end: closed.end } });
});

test("an event that was looked at stays known when the run is taken back before it", () => {
  const { timeline } = takenBack();
  const target = `n2#${timeline.run.world.nodes[1]?.trace.seq}`;
  const look = () => createView("inspector")?.render(timeline.run, RESTING, { target }, timeline);
  const before = look();
  expect(before).toMatchObject({ gone: null, subtitle: expect.stringContaining("on n2") });
  expect(before.facts).toContainEqual({ name: "Id", value: target, target: null });
  timeline.seek({ kind: "time", us: 0 });
  expect(look()).toMatchObject({
    gone: null,
    subtitle: expect.stringContaining("on n2"),
    why: { event: target },
  });
});
