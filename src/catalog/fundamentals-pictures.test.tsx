// @vitest-environment happy-dom
// @module-tag slow
// The pictures of the OTP and resilience scenarios against real runs: what they say before and after their button, and under
// faults that the button does not make. They share one file, because loading the pages costs more than the runs.

import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { SECOND_US } from "#beam/base/index.ts";
import { scriptOf } from "#beam/world/fault-script.ts";
import { PictureWidth } from "#dashboard/parts/picture/picture.tsx";
import { lanesOf } from "#dashboard/parts/picture/supervision/restart-lanes.ts";
import { RestartPicture } from "#dashboard/parts/picture/supervision/restart-picture.tsx";
import { type FigureReading, openFigure } from "#testing/testkit/figure-run.ts";
import type { AssignsByView } from "#worker/assigns/views.ts";
import type { Parameters } from "#worker/protocol.ts";
import { ALL_ACTIONS } from "./actions.ts";

const plain = (text: string): string => text.replace(/\s+/g, " ").trim();
const said = ({ outcome }: FigureReading): string => plain(outcome.text);

/** The labels and the text alternative. Both layouts must be drawable. */
function shown({ picture }: Pick<FigureReading, "picture">): string {
  const [wide = "", narrow] = [720, 360].map((width) =>
    renderToStaticMarkup(<PictureWidth value={width}>{picture}</PictureWidth>),
  );
  expect(wide + narrow).not.toMatch(/NaN|undefined|Infinity|null/);
  return plain(wide.replace(/<\/?tspan.*?>/g, "").replace(/(<.*?>)+/g, " | "));
}

function open(scenario: string, atS: number, parameters: Parameters = {}, plan = "") {
  const inputs = plan === "" ? [] : scriptOf(plan, ALL_ACTIONS.specs);
  return openFigure({ scenario, parameters, inputs, startUs: atS * SECOND_US, endUs: (atS + 1) * SECOND_US });
}

test.each(["supervision-basics", "supervision-strategies"])(
  "%s: the strategy decides who restarts with b",
  async (id) => {
    const figure = await open(id, 2);
    expect(shown(figure.read())).toContain("no crash yet");
    const after = await figure.press(1_000);
    expect(said(after)).toBe(
      "b crashed and is back: one_for_one restarted only b; one_for_all restarted a, b and c; rest_for_one restarted b and c.",
    );
    expect(shown(after)).toMatch(
      /one_for_one: a [1-9]\d*, b 0, c [1-9]\d*\..*one_for_all: a 0, b 0, c 0\..*rest_for_one: a [1-9]\d*, b 0, c 0\./,
    );
    for (let presses = 1; presses < 4; presses++) await figure.press(1_000);
    expect(said(await figure.press(1_000))).toMatch(/had too many crashes and gave up/);
  },
);

test("a supervisor gives up at one crash more than its limit, and root restarts only a permanent one", async () => {
  const figure = await open("let-it-crash", 1);
  expect(said(await figure.press(2.5 * SECOND_US))).toMatch(/restart 3 of the 3 allowed/);
  const after = figure.seek(14 * SECOND_US);
  expect(said(after)).toMatch(/crashed 4 times within 5 s, so its supervisor gave up, and root restarted/);
  expect(shown(after)).toMatch(/gives up and exits.* 1 \| 2 \| 3 \| 4 /);
  const loop = (await open("let-it-crash", 1, { crashLoop: true, failsAfterMs: 1 })).read();
  expect(said(loop)).toMatch(/gave up\. It is a temporary child/);
  expect(shown(loop)).toContain("root leaves this branch down");
});

test("the lifelines agree with the processes, also for a worker that was killed", async () => {
  const figure = await open("who-noticed", 1);
  const after = await figure.press(59 * SECOND_US);
  const { alive, noticed } = figure.simulation().samples.at(-1)?.charts ?? {};
  expect(alive?.["supervised"]).toBe(19);
  expect(shown(after)).toContain(`| ${alive?.["merely spawned"]} of 19 running |`);
  expect(shown(after)).toContain(`| 19 of 19 running, ${noticed?.["supervised"]} restarts |`);
  expect(shown(after)).toContain("crashed by you");
  expect(said(after)).toMatch(
    /^Without a supervisor, .* on n1 stays down.* on n2 was restarted: 19 of 19 run/,
  );
  const counters = await (await open("who-noticed", 7.5, { counters: true })).press(2.2 * SECOND_US);
  expect(shown(counters)).toMatch(/crashed at 7, stays down.*crashed at 7, back from 0.* 0 \| 1 \| 2 /);
});

test("a bottleneck queues the excess, serves calls that have timed out, and recovers", async () => {
  // The new rate outlives a restart.
  const killed = await open(
    "bottleneck",
    3,
    {},
    "at 1 s: let 16 requests arrive per second\nat 2 s: kill n1:counter",
  );
  expect(said(killed.read())).toMatch(/^Calls arrive at 16 a second/);
  const { lanes } = killed.seek(4 * SECOND_US).assigns as AssignsByView["queues"];
  expect(lanes["counter"]?.sentPerSecond).toBe(16);
  const paused = await open("bottleneck", 1.3, {}, "at 1 s: suspend n1:counter for 1.5 s");
  expect(said(paused.read())).toBe("The server is paused, and takes no calls.");
  expect(said(paused.seek(2.45 * SECOND_US))).toMatch(
    /^The server is paused, so its mailbox holds 1[12] calls/,
  );
  for (const atS of [2.7, 4.1]) expect(said(paused.seek(atS * SECOND_US))).toMatch(/so it is catching up/);
  const doubled = await open("bottleneck", 2);
  // Six a second for nine seconds, and those of more than two seconds ago have timed out.
  expect(shown(await doubled.press(9 * SECOND_US))).toContain("mailbox: 54, of which 22 timed out");
  expect(said(await doubled.press(30 * SECOND_US))).toMatch(/^Calls arrive at 8 a second.*keeps up/);
});

test("only the mailbox without a limit keeps growing", async () => {
  const after = await (await open("overload", 2)).press(10 * SECOND_US);
  expect(said(after)).toMatch(/^Without a limit the wait is 3.7 s .* holds it at 0.6 s/);
  expect(shown(after)).toMatch(/mailbox: 60.*6\/s dropped.*6\/s dropped.*only 10\/s/);
  // A mailbox of 100 swings between half and full under backpressure.
  const large = await open("overload", 2, { callsPerSecond: 600, serviceMs: 2, waitingMax: 100 });
  for (const atS of [2.1, 2.3, 2.5, 2.7])
    expect(shown(large.seek(atS * SECOND_US))).toContain("wait for room");
});

test("a limit that has only just been reached is not said to hold the wait down", async () => {
  const figure = await open("overload", 5.5, { callsPerSecond: 20, waitingMax: 50 });
  expect(said(figure.seek(6.5 * SECOND_US))).toMatch(
    /keeps growing; with a limit of 50 it is no shorter yet.$/,
  );
  expect(said(figure.seek(15 * SECOND_US))).toMatch(/dropping messages or slowing the producer holds it at/);
});

test("reads from a table do not queue, and only versions keep a writer from reading an old price", async () => {
  const after = await (await open("read-elsewhere", 2)).press(5 * SECOND_US);
  expect(said(after)).toMatch(/^Reads through the server wait 1.8 s/);
  expect(shown(after)).toMatch(
    /ETS table: no wait; (\d+) of \1 reads right after a write.*versions: no wait for 9\d%; every writer saw/,
  );
});

test("only one node acts on the setting", async () => {
  const figure = await open("unused-setting", 3);
  expect(shown(figure.read())).not.toContain("ETS table");
  expect(shown(await figure.press(5 * SECOND_US))).toMatch(
    /n1, set to ETS: a lookup takes .*: 0 lookups from ETS\. n2, set to ETS: no wait/,
  );
});

test("a partition doubles the holders, and healing leaves one of each", async () => {
  const figure = await open("split-heal-registry", 2);
  const rowsIn = ({ assigns }: FigureReading) => (assigns as AssignsByView["names"]).shared?.names ?? [];
  const before = rowsIn(figure.read());
  const split = await figure.press(9 * SECOND_US);
  expect(shown(split).match(/2 holders/g)).toHaveLength(3);
  expect(rowsIn(split).map(({ first }) => [first])).toEqual(before.map(({ holders }) => holders));
  const healed = await figure.press(3 * SECOND_US);
  expect(healed.outcome.tone).toBe("good");
  expect(shown(healed).match(/1 holder\b|stepped down/g)).toHaveLength(6);
});

test("the breaker keeps its shop's connections free, and closes after the repair", async () => {
  const figure = await open("fail-fast", 1, { pagesPerSecond: 10, connections: 4 });
  expect(shown(await figure.press(3.5 * SECOND_US))).toMatch(
    /Timeout only: serves [1-8] of 10 pages\/s, connections 4 of 4.*Circuit breaker: serves 10 of 10 pages\/s, connections [01] of 4 in use, open/,
  );
  expect(said(await figure.press(0.5 * SECOND_US))).toMatch(/closes once a probe has succeeded/);
  expect(said(figure.seek(9 * SECOND_US))).toMatch(/all three shops have connections to spare/);
});

test("retries serve fewer pages than a plain timeout, whichever second one looks at", async () => {
  const figure = await open("fail-fast", 1);
  await figure.press(0);
  for (const atS of [8, 9, 10, 11]) {
    const [waits, retries] = (figure.seek(atS * SECOND_US).assigns as AssignsByView["shops"]).shops;
    expect(retries?.stockPerSecond).toBeLessThan(waits?.stockPerSecond ?? 0);
  }
});

test("each failure of the sleeping test is a bar that reaches its check", async () => {
  const after = await (await open("true-tests", 0.1)).press(SECOND_US);
  const [sleeping] = (
    after.assigns as { variants: { failed: number; tests: number; readyUs: (number | null)[] }[] }
  ).variants;
  expect(sleeping?.readyUs).toHaveLength(sleeping?.tests ?? 0);
  expect(sleeping?.readyUs.filter((us) => us === null)).toHaveLength(sleeping?.failed || -1);
  expect(Math.max(...(sleeping?.readyUs.map(Number) ?? []))).toBeLessThan(25_200);
  expect(said(after)).toMatch(/sleeps 25 ms fails in \d\d%/);
});

test("a killed keeper takes its own district, which fills up again", async () => {
  const figure = await open("million", 5.5, { processes: 1_000, rumourEveryS: 0 });
  expect(said(await figure.press(SECOND_US))).toMatch(/^District 8 lost its keeper.*has started \d+ of 63/);
  expect(shown(figure.seek(9 * SECOND_US))).toMatch(/the other 15 districts kept running.*63 new processes/);
});

test("the marks of each alert rule add up to its score", async () => {
  const figure = await open("wake-me", 120, { illEveryS: 30, illForS: 10, windowS: 10, callsPerSecond: 10 });
  const { found, for_nothing } = figure.simulation().samples.at(-1)?.charts ?? {};
  for (const [rule, title] of [
    ["light", "p99 above 85"],
    ["fair", "p99 above 400"],
    ["mean", "mean above 400"],
  ] as const)
    expect(shown(figure.read())).toContain(
      `${title} ms: caught ${found?.[rule]} of 4, ${for_nothing?.[rule] || "no"} false alarm`,
    );
  expect(found?.["fair"]).toBeGreaterThan(0);
  // An alert is raised where a bar begins, and a plain miss lies under none.
  for (const { marks, firing } of (figure.read().assigns as AssignsByView["alarms"]).record?.rules ?? [])
    for (const { kind, atS } of marks)
      expect(firing.some(({ fromS, toS }) => fromS <= atS && atS <= toS)).toBe(kind !== "missed");
  expect(said(figure.read())).toMatch(
    /^In 2 minutes, the best alert, on p99 above \d+ ms, caught [1-4] of 4 incidents/,
  );
});

test("no alert rule is ranked before an incident has been scored, and a false alarm counts while it is in the picture", async () => {
  const figure = await openFigure({ scenario: "wake-me", seed: 42, startUs: 120 * SECOND_US });
  const reading = figure.read();
  expect(said(reading)).toBe(
    "Four alert rules watch how long calls take. They are scored when the first incident is over.",
  );
  expect(shown(reading)).not.toMatch(/0 of 0|best/);
  const later = figure.seek(980 * SECOND_US);
  expect(said(later)).toMatch(/^In 15 minutes, the best alert, on p99 above 400 ms, caught 5 of 6 incidents/);
  expect(shown(later)).toContain("p99 above 85 ms: caught 5 of 6, 1 false alarm.");
  expect(shown(later)).toContain("mean above 400 ms: caught 0 of 6, no false alarm.");
  expect(said(later)).toContain("mean above 400 ms missed 5 and has not yet caught the ongoing one: fast");
  const over = figure.seek(1_060 * SECOND_US);
  expect(said(over)).toMatch(/caught \d of (\d) incidents .* mean above 400 ms missed \1: fast/);
});

test("alert rules with equal scores share the first place", async () => {
  const parameters = { illEveryS: 30, illForS: 10, windowS: 10, callsPerSecond: 10, lightMs: 400 };
  const reading = (await open("wake-me", 120, parameters)).read();
  expect(said(reading)).toMatch(/^In 2 minutes, the 2 best alerts each caught/);
  expect(shown(reading).match(/: best \| caught/g)).toHaveLength(2);
});

test("a suspended server shows its symptoms, raises the alert, and can be repaired", async () => {
  const figure = await open("on-call", 1);
  const after = await figure.press(16 * SECOND_US);
  expect(said(after)).toBe(
    "On n3, the server is suspended, so calls to it time out, and the latency alert fires.",
  );
  expect(shown(after)).toContain("handles nothing");
  expect(said(await figure.press(SECOND_US))).toMatch(/^The fault on n3 is over/);
});

test("the user's tree is crashed until its supervisor gives up, however long ago the first crash was", async () => {
  for (const waitS of [0.5, 8]) {
    const figure = await open("own-tree", 1);
    expect((await figure.press(waitS * SECOND_US)).action.label).toBe(
      "Crash it until its supervisor gives up",
    );
    expect(said(await figure.press(2 * SECOND_US))).toMatch(
      /Shop.Orders exceeded its restart limit and gave up/,
    );
  }
});

test("of a large tree, the chosen process is drawn with its ancestors, and the rest is counted", () => {
  const process = (id: string, parent: string | null) =>
    ({ id, parent, label: id, kind: "worker", strategy: null, restart: null, isRunning: true }) as const;
  const lanes = lanesOf(
    [process("root", null), ...Array.from({ length: 99 }, (_, i) => process(`w${i}`, "root"))],
    null,
  );
  const clock = { playing: false, drawTimeUs: () => 0, onChoose: () => undefined };
  const forecast = Object.fromEntries(lanes.slice(70).map(({ id }) => [id, "would restart"]));
  const picture = <RestartPicture {...{ lanes, forecast, ...clock }} restart={null} chosen="w69" />;
  expect(shown({ picture })).toMatch(/Select root.*Select w69.*Not drawn: 88 more processes, 19 affected/);
});

test.each([
  ...[
    "supervision-basics",
    "let-it-crash",
    "who-noticed",
    "bottleneck",
    "overload",
    "read-elsewhere",
    "unused-setting",
  ],
  ...[
    "split-heal-registry",
    "fail-fast",
    "rate-limiting",
    "true-tests",
    "million",
    "wake-me",
    "on-call",
    "own-tree",
  ],
])("%s has a picture before it has started, and while its first node is down", async (id) => {
  const figure = await open(id, 0, id === "million" ? { processes: 1_000 } : {}, "at 0.2 s: crash n1");
  for (const reading of [figure.read(), figure.seek(0.3 * SECOND_US)]) {
    expect(shown(reading)).toMatch(/\w/);
    expect(said(reading)).not.toMatch(/^$|NaN|undefined/);
    expect(reading.outcome.tone).not.toBe("good");
  }
});
