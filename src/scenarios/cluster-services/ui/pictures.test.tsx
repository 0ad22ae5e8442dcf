// @vitest-environment happy-dom
// @module-tag slow
// The failover and fencing pictures on real runs.

import { expect, test } from "vitest";
import { openFigure } from "#testing/testkit/figure-run.ts";
import { textsOf } from "#testing/testkit/picture-texts.tsx";
import { loadFaults } from "#worker/load-faults.ts";

const startUs = 1_500_000;

test("nodes that are cut off are suspected, and their jobs start elsewhere only after their leases end", async () => {
  const after = await (await openFigure({ scenario: "cluster-services", startUs })).press(4_000_000);
  expect(after.outcome.text).toMatch(
    /^n1 hears nothing from n4 and n5 and suspects them, although they are only cut off. The other nodes took over, and run all 6 jobs\.$/,
  );
  const { silences, jobChanges } = after.assigns.history;
  for (const { heardUs, suspectedUs } of silences) {
    expect(Math.abs(heardUs - startUs)).toBeLessThanOrEqual(100_000);
    expect(suspectedUs).toBeGreaterThan(startUs);
  }
  const [stopped, started] = ["lease_ended", "started"].map((kind) =>
    jobChanges.filter((one) => one.kind === kind),
  );
  const total = (changes) => changes.reduce((sum, { count }) => sum + count, 0);
  expect(stopped.map(({ node }) => node).sort()).toEqual(["n4", "n5"]);
  expect(total(started)).toBe(total(stopped));
  expect(started[0].atUs).toBeGreaterThan(stopped[1].atUs);
  expect(textsOf(after)).toContain("suspected, but alive");
});

test("under the bully algorithm each side has a leader, until the partition heals", async () => {
  const figure = await openFigure({ scenario: "bully-election", startUs });
  const leadersOf = ({ assigns: { history } }) =>
    history.leads.filter(({ toUs }) => toUs === history.nowUs).map(({ node }) => node);
  const cut = await figure.press(1_500_000);
  expect([cut.outcome.tone, leadersOf(cut)]).toEqual(["bad", ["n3", "n5"]]);
  expect(leadersOf(await figure.press(1_000_000))).toEqual(["n5"]);
});

test("the paused holder's late write is refused, and accepted when the run is repeated without fencing", async () => {
  const figure = await openFigure({ scenario: "shared-press", startUs });
  const fenced = await figure.press(8_000_000);
  const [{ token, newest }] = fenced.assigns.refusals;
  expect(textsOf(fenced)).toEqual(
    expect.arrayContaining([`stale token ${token} refused`, `the store has already seen token ${newest}`]),
  );
  const later = figure.seek(45_000_000);
  expect([later.outcome, later.action.label]).toEqual([fenced.outcome, "Repeat without fencing"]);
  await figure.press(0);
  const unfenced = figure.seek(fenced.run.nowUs);
  expect(textsOf(unfenced)).toEqual(
    expect.arrayContaining([`stale token ${token} accepted`, `it overwrites the work of token ${newest}`]),
  );
});

test.each([
  [1_000, /^The lease of n5 expired at 2\.8\ss\. The lease of n4 expired at 4\.8\ss\. 6 of 6/],
  [2_000, /^The lease of n4 expired at 5\.6\ss\. 6 of 6/],
  [5_000, /^n4 has crashed, but its lease lasts until 8\ss\. 4 of 6/],
])("a lease of %i ms is drawn from its renewals, and jobs move only after it", async (leaseMs, outcome) => {
  const figure = await openFigure({
    scenario: "cluster-services",
    seed: 1,
    parameters: { leaseMs },
    params: { picture: "leases" },
    inputs: (await loadFaults()).read("at 2 s: cut off n5 for 800 ms\nat 4 s: crash n4").value,
    startUs,
    button: "Run it",
  });
  const end = figure.seek(7_500_000);
  const { leases, jobChanges } = end.assigns.history;
  expect(end.outcome.text).toMatch(outcome);
  const [healthy, crashed] = ["n1", "n4"].map((id) => leases.find(({ node }) => node === id));
  // A cut that hit the leader of the log would also delay the renewals of the healthy nodes.
  const gapsUs = healthy.renewalsUs.slice(1).map((us, i) => us - healthy.renewalsUs[i]);
  expect(Math.max(...gapsUs) / 1_000 / leaseMs).toBeCloseTo(1 / 5, 1);
  for (const { atUs } of jobChanges.filter((one) => one.atUs > 4_000_000))
    expect(atUs).toBeGreaterThan(crashed.untilUs);
  expect(textsOf(end).filter((text) => text.endsWith("without a renewal"))).toHaveLength(2);
});
