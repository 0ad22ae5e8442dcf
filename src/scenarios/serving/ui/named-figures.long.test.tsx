// @vitest-environment happy-dom
// @module-tag gate
// Reads every page of a landing run under a surge and random faults, and compares all that is shown under one name.

import { act, fireEvent, screen } from "@testing-library/react";
import { expect, test } from "vitest";
import { FIGURES } from "#analysis/figures/named-figures.ts";
import { createPrng } from "#beam/base/index.ts";
import { MANIFESTS } from "#catalog/generated/manifests.ts";
import { rowCsv } from "#dashboard/pages/shared/ui/rows/readings.ts";
import { runStore, uiStore } from "#dashboard/state/hooks.ts";
import { openLivePage } from "#testing/testkit/live-page.tsx";
import { testSeeds } from "#testing/testkit/seeds.ts";
import { compareViews, randomFault } from "#testing/testkit/sim/page-agreement.ts";
import { summarizeServing } from "../readings.ts";

const PAGES =
  "overview coordination tuning agents cluster supervision processes decision-log events serving services alerts telemetry".split(
    " ",
  );

type Shown = readonly [name: string, value: string];

/** Statements about the present. Each captures its figure. */
const SENTENCES: readonly (readonly [string, RegExp])[] = [
  ["p95 latency", /p95 latency(?: \(ms\))?:? (?:is |of )?([+−]?[\d.]+(?: m?s)?)/gi],
  ["failed requests", /([\d.]+%) of (?:the |all )?requests (?:fail|are failing)\b/g],
  ["requests", /Predictions ([\d ]+)\/s/g],
  ["requests", /(\d[\d ]*) answers a second/g],
  ["alerts", /Firing alerts: (\d+)/g],
  ["alerts", /(\d+) alerts? (?:is |are )?firing/g],
  ["healthy services", /(\d+ of \d+) (?:service instances )?pass their/g],
];

/** With spaces between elements, which `textContent` would run together. */
function textOf(node: Node | null): string {
  const text = node?.hasChildNodes() ? [...node.childNodes].map(textOf).join(" ") : (node?.textContent ?? "");
  return text.replace(/\s+/g, " ").trim();
}

function labelled(box: string, label: string, value: string): Shown[] {
  return [...document.querySelectorAll(box)].map((one) => [
    textOf(one.querySelector(label))
      .toLowerCase()
      .replace(/^latency( p95)?$/, "p95 latency"),
    // A tile adds the total to the figure.
    textOf(one.querySelector(value)).replace(/ (\/ \d+|firing)$/, ""),
  ]);
}

const rows = (): Shown[] => labelled(".board-row", "strong, figcaption > button", "figcaption b");

/** The picture gives each node's queue, and Telemetry their sum. */
function queuesIn(text: string): Shown[] {
  const counts = [...text.matchAll(/requests waiting: (\d+)/g)].map(([, count]) => Number(count));
  return counts.length === 0 ? [] : [["queues", String(counts.reduce((sum, count) => sum + count))]];
}

function shownOnPage(): Shown[] {
  const page = document.body.cloneNode(true) as HTMLElement;
  // An announcement for screen readers keeps the figures of the moment at which it was made.
  for (const one of page.querySelectorAll(".visually-hidden[role=status]")) one.remove();
  const text = textOf(page);
  expect.soft(page.innerHTML.match(/\bNaN(?<=(.{0,80}))/)?.[1]).toBeUndefined();
  expect
    .soft(text.match(/.{0,60}(latency|response time)[^.;]{0,30}\b(29\d\d|3000)\b/), "the penalty as a time")
    .toBeNull();
  return [
    ...labelled(".stat-card", ".stat-label", ".stat-value"),
    ...rows(),
    ...[...document.querySelectorAll<HTMLElement>(".cluster-health > :first-child")].map(
      ({ title }): Shown => ["agents running", title.split(" ")[0]],
    ),
    ...queuesIn(text),
    ...SENTENCES.flatMap(([name, pattern]) =>
      [...text.matchAll(pattern)].map(([, value]): Shown => [name, value]),
    ),
  ];
}

/** Adds to `compared` the names that two pages showed with a figure other than zero. */
async function comparePages(pages: readonly string[], pass, atS: number, compared: Set<string>) {
  const seen = new Map<string, { value: string; lens: string }>();
  for (const lens of pages) {
    act(() => uiStore.setState({ lens }));
    for (let step = 0; step < 3; step++) await pass(100);
    for (const details of document.querySelectorAll<HTMLDetailsElement>(".topic-details:not([open])")) {
      details.open = true;
      fireEvent(details, new Event("toggle"));
    }
    for (const [name, value] of shownOnPage()) {
      const first = seen.get(name) ?? { value, lens };
      seen.set(name, first);
      expect.soft(value, `${name} at ${atS} s on ${lens} and on ${first.lens}`).toBe(first.value);
      if (lens !== first.lens && /^[1-9]/.test(value)) compared.add(name);
    }
  }
  return seen;
}

const MOMENTS_S = [4, 5.3, 7, 8.6, 10, 11.1, 12, 13.5];

test.each(testSeeds([1]))("one name has one figure: seed %i", { timeout: 600_000 }, async (seed) => {
  const { session, seek, pass, run } = await openLivePage("platform", 2_500_000, {
    set: { agentsPerNode: 1 },
  });
  act(() => uiStore.setState({ params: { telemetry: { add: "agents,accuracy" } } }));
  const prng = createPrng("named figures", seed);
  const compared = new Set<string>();
  const past = new Map<number, Shown[]>();
  await session.act({ kind: "set_inference_load", target: "network", requests: 1_000 });
  for (const atS of MOMENTS_S) {
    await seek(atS * 1_000_000);
    const hash = run().world.hash();
    const seen = await comparePages(PAGES, pass, atS, compared);
    if (Number.isInteger(atS)) past.set(atS, rows().slice(0, 3));
    const { board } = runStore.getState().assigns.telemetry;
    const csv = rowCsv(
      board.rows.find(({ id }) => id === "latency"),
      board.timeS,
    );
    const exported = csv.trim().split("\n").at(-1).split(",")[1];
    for (const ms of [
      exported === "" ? null : Number(exported),
      summarizeServing(run().world.nodes, run().world).lastSecond.p95Ms,
    ])
      expect
        .soft(FIGURES.latency.format(ms).replace(/\s/, " "), `exports at ${atS} s`)
        .toBe(seen.get("p95 latency").value);
    await compareViews(run(), `at ${atS} s`);
    expect(run().world.hash()).toBe(hash);
    if (atS > 8 && atS < 13) for (const action of randomFault(prng, 5)) await session.act(action);
  }
  expect([...compared]).toEqual(
    expect.arrayContaining(["p95 latency", "agents running", "requests", "failed requests", "queues"]),
  );

  for (let atS = 13; atS >= 4; atS--) {
    fireEvent.keyDown(screen.getByLabelText("Moment to read"), { key: "ArrowLeft" });
    if (past.has(atS)) expect(rows().slice(0, 3), `reading ${atS} s`).toEqual(past.get(atS));
  }
});

const FEATURES = MANIFESTS.filter(
  ({ id, platformFeature, pages }) => platformFeature && pages && id !== "serving",
);

test.each(testSeeds([1]).flatMap((seed) => FEATURES.map(({ id, pages }) => [id, seed, pages])))(
  "the pages of %s agree with the Overview and Telemetry: seed %i",
  { timeout: 300_000 },
  async (id, seed, pages) => {
    const { session, seek, pass, run } = await openLivePage(id, 2_000_000);
    act(() => uiStore.setState({ params: { telemetry: { add: "agents,accuracy" } } }));
    const compared = new Set<string>();
    const lenses = ["overview", "telemetry", ...pages.map((page) => page.id)];
    // A fault on the only node may leave nothing but zeros to compare.
    if (run().world.parameters.nodes === 1) await comparePages(lenses, pass, 2, compared);
    for (const action of randomFault(createPrng(id, seed), Number(run().world.parameters.nodes)))
      await session.act(action);
    await seek(3_400_000);
    await comparePages(lenses, pass, 3.4, compared);
    expect(compared.size).toBeGreaterThan(0);
  },
);
