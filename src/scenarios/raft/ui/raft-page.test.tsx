// @vitest-environment happy-dom
// @module-tag slow
// The Raft picture on real runs: what its button does, and what the picture and the sentence then say.

import { expect, test } from "vitest";
import { openFigure } from "#testing/testkit/figure-run.ts";
import { textsOf } from "#testing/testkit/picture-texts.tsx";
import { storyOf } from "./raft-page.tsx";

const startUs = 1_000_000;
const serversOf = ({ assigns }) => Object.fromEntries(assigns.data.servers.map((one) => [one.name, one]));

test("under a partition only the majority commits, and healing drops exactly what the minority could not", async () => {
  const figure = await openFigure({ scenario: "two-halves", seed: 1, startUs: 1_500_000 });
  expect(figure.read().action.label).toBe("Cut off n1 and n2");
  const cut = await figure.press(700_000);
  const { n1, n2, n5 } = serversOf(cut);
  expect([n1.isApart, n2.isApart, n5.isApart]).toEqual([true, true, false]);
  expect(n1.waiting).toMatchObject({ term: 1, copies: 2 });
  // At the index of n1's first waiting entry, the new leader has committed one of its own term.
  const column = n1.entries.findIndex((entry) => entry?.state === "uncommitted");
  expect(n5.entries[column]).toMatchObject({ term: 2, state: "committed" });
  const { committed, columns, sinceOutage } = cut.assigns.data;
  expect(sinceOutage.committedSince).toBe(committed - columns[column] + 1);
  expect(cut.outcome.text).toBe(
    `The majority elected n5 and keeps committing; n1 and n2 cannot commit ${n1.waiting.count} waiting entries without a majority.`,
  );
  expect(textsOf(cut)).toEqual(
    expect.arrayContaining([
      "Minority: 2 of 5",
      "Majority: 3 of 5",
      "partition",
      "2 copies, 3 needed",
      "new leader, term 2",
    ]),
  );

  const healed = await figure.press(300_000);
  expect(healed.outcome.tone).toBe("good");
  expect(healed.assigns.data.servers.map(({ dropped }) => dropped.length)).toEqual([
    n1.waiting.count,
    n2.waiting.count,
    0,
    0,
    0,
  ]);
  expect(serversOf(healed).n1.entries[column]).toMatchObject({ term: 2, state: "committed" });
  expect(figure.seek(cut.run.nowUs).assigns).toEqual(cut.assigns);
});

test.each([
  [
    "asymmetric-cut",
    1,
    /^The majority elected n\d and keeps committing; n1 cannot commit/,
    "n1 sends, but hears no answer",
  ],
  [
    "flapping-link",
    0.55,
    /^The link n1-n2 flaps, but n1 reaches a majority, so it stays the leader of term 1/,
    "asks for votes, is refused",
  ],
  [
    "gc-pause-leader",
    0.8,
    /n1 is paused, and does not know that it was replaced/,
    "paused, old leader, term 1",
  ],
  ["torn-write", 0.5, /^No server reaches a majority \(3 of 5 needed\)/, "5 nodes down"],
  ["seven-trainers", 1.2, /4 running trainers use batch size 128/, "Majority: 4 of 7"],
])("the button of %s shows its fault", async (scenario, seconds, sentence, label) => {
  const figure = await openFigure({ scenario, startUs });
  const after = await figure.press(1e6 * seconds);
  expect(after.outcome.text).toMatch(sentence);
  expect(textsOf(after)).toContain(label);
});

test.each([
  [{ kind: "crash_node", target: "n1" }, "The leader n1 is down."],
  [{ kind: "pause_node", target: "n1" }, "The leader n1 is paused."],
  [
    { kind: "partition", target: "network", group: ["n1", "n2"] },
    "The leader n1 no longer reaches a majority.",
  ],
])("until the election, the sentence says what %o did to the leader", async (action, sentence) => {
  const inputs = [{ atUs: 500_000, action }];
  const figure = await openFigure({ scenario: "two-halves", seed: 1, inputs, startUs: 520_000 });
  expect(figure.read().outcome.text).toContain(`${sentence} The first server`);
});

test("a flapping link has one sentence, whether it is up or down, until it stops flapping", async () => {
  const figure = await openFigure({ scenario: "flapping-link", startUs: 3_000_000 });
  await figure.press(0);
  const readings = [3.3, 4, 4.5, 5.2, 14.3].map((seconds) => figure.seek(1e6 * seconds));
  expect(new Set(readings.map((one) => serversOf(one).n1.cannotReach.length))).toEqual(new Set([0, 1]));
  expect([...new Set(readings.map(({ outcome }) => outcome.text))]).toEqual([
    "The link n1-n2 flaps, but n1 reaches a majority, so it stays the leader of term 1.",
  ]);
  expect(figure.seek(15_500_000).outcome.text).toMatch(/^The fault is over, and n1 stayed the leader/);
});

test("a torn write is drawn on the disk of a crashed server, and as discarded after its restart", async () => {
  const figure = await openFigure({ scenario: "torn-write", startUs: 3_010_000 });
  const count = (reading, text) => textsOf(reading).filter((one) => one === `torn write, ${text}`).length;
  const torn = count(await figure.press(500_000), "half on its disk");
  expect(torn).toBeGreaterThan(0);
  const after = figure.seek(8_000_000);
  expect(count(after, "found and discarded")).toBe(torn);
  expect(after.outcome.text).toMatch(/^5 nodes crashed, and .+ had to discard a half-written record/);
});

test("a torn write is not blamed on a later crash, and claims no safety after a violation", async () => {
  const first = await openFigure({ scenario: "torn-write", startUs: 3_010_000 });
  const { assigns, run } = await first.press(3_000_000);
  expect(storyOf(assigns.data, run, false).text).toContain("No committed entry was lost");
  expect(storyOf(assigns.data, run, true)).toBeUndefined();
  const inputs = [
    ...first.simulation().notes.map(({ record: { atUs, action } }) => ({ atUs, action })),
    { atUs: 5_000_000, action: { kind: "crash_node", target: "n3" } },
    { atUs: 5_200_000, action: { kind: "restart_node", target: "n3" } },
  ];
  const later = (await openFigure({ scenario: "torn-write", inputs, startUs: 5_900_000 })).read();
  expect(later.outcome.text).not.toContain("half-written");
});

test("the seven trainers are drawn with their batch sizes, and without logs", async () => {
  const figure = await openFigure({ scenario: "seven-trainers", startUs });
  expect(textsOf(figure.read())).toEqual(
    expect.arrayContaining(["7 trainers", "a new batch size needs 4 of the 7"]),
  );
  const sizesIn = (reading) => textsOf(reading).filter((text) => /^(batch size )?\d+$/.test(text));
  expect(sizesIn(await figure.press(1_200_000))).toEqual(Array(4).fill("batch size 128"));
});

test("the entry of figure 8 is on a majority without being committed, and is then dropped", async () => {
  const figure = await openFigure({ scenario: "figure-8", startUs: 3_230_000 });
  expect(textsOf(figure.read())).toContain("3 copies, but of an old term");
  const after = await figure.press(500_000);
  expect(serversOf(after).n3.dropped).toEqual([{ index: 2, term: 1, copies: 3, wasOfOldTerm: true }]);
  expect(after.outcome.text).toMatch(/^A new leader overwrote an entry that 3 of 5 servers had/);
});

test("the button of joint-consensus replaces two members, once", async () => {
  const figure = await openFigure({ scenario: "joint-consensus", startUs: 500_000 });
  expect(textsOf(figure.read())).toContain("Not members: n6 and n7");
  expect((await figure.press(100_000)).outcome.text).toMatch(
    /^In this run, n6 and n7 will replace n1 and n2/,
  );
  const after = figure.seek(3_000_000);
  expect(after.outcome.text).toMatch(/^n6 and n7 joined, and n1 and n2 left/);
  expect(textsOf(after)).toEqual(
    expect.arrayContaining(["Removed: n1 and n2", "the old and the new majority agreed"]),
  );
});

test("the client history counts the stale reads, and names the oldest", async () => {
  const figure = await openFigure({ scenario: "registers", startUs });
  expect(textsOf(figure.read())).toContain("Not linearizable: 1 stale read");
  const after = await figure.press(1_500_000);
  const stale = after.assigns.calls.filter(({ outcome }) => outcome === "stale");
  // The copies of n4 and n5 stop at the cut, so by the end they are more than a second old.
  expect(Math.max(...stale.map(({ ageUs }) => ageUs))).toBeGreaterThan(1_000_000);
  expect(textsOf(after)).toEqual(
    expect.arrayContaining([
      `Not linearizable: ${stale.length} stale reads`,
      expect.stringMatching(/^n[45] read a value that was 1[.\d]*\ss old/),
    ]),
  );
  expect(after.outcome.text).toMatch(/^Without a majority, Raft gives no answer on n4 and n5. \d+ reads/);
  const healed = await figure.press(300_000);
  expect(healed.outcome.text).toMatch(/got no answer and \d+ read a stale value/);
  expect(textsOf(healed)).toContain("its copy was out of date during the fault");
});

test("with the seeded bug, the entry that was committed without a majority is marked", async () => {
  const figure = await openFigure({ scenario: "green-for-years", seed: 1, startUs: 0 });
  const before = figure.seek(3_000_000);
  expect(before.outcome.text).toMatch(/^The test crashes three servers in turn, and passes/);
  expect(textsOf(before)).toContain("test passes");
  await figure.press(0);
  const after = figure.seek(2_000_000);
  expect(after.outcome.text).toMatch(/the test catches the seeded bug: .* with 2 copies instead of 3\.$/);
  expect(textsOf(after)).toContain("test fails");
  expect(after.assigns.data.unsafe.holders).toEqual(["n1", "n2"]);
  expect(after.outcome.tone).toBe("bad");
  expect(textsOf(after)).toEqual(
    expect.arrayContaining(["committed with 2 copies, 3 needed", "bug: committed without a majority"]),
  );
  expect(after.action.label).toBe("Start again without the bug");
});

test("a released link, which names no preset, still gets the scenario's own faults", async () => {
  const at = async (scripted) =>
    serversOf(
      (
        await openFigure({
          scenario: "gc-pause-leader",
          parameters: { scripted, clientsPerNode: 1, thinkMs: 5_000 },
          startUs: 3_010_000,
        })
      ).read(),
    ).n1.status;
  expect([await at(true), await at(false)]).toEqual(["paused", "up"]);
});

test("a flapping link is marked while it is up, and only after it has begun to flap", async () => {
  const figure = await openFigure({ scenario: "flapping-link", seed: 42, startUs });
  expect(textsOf(figure.read())).not.toContain("flaps: up");
  await figure.press(100_000);
  const states = Array.from({ length: 24 }, (_, step) => {
    const moment = figure.seek(startUs + (step + 2) * 100_000);
    const isCut = moment.assigns.data.servers.some(({ cannotReach }) => cannotReach.length > 0);
    return `${isCut ? "cut" : "up"}, ${textsOf(moment).includes("flaps: up") ? "marked" : "plain"}`;
  });
  expect(new Set(states)).toEqual(new Set(["cut, plain", "up, marked"]));
});
