import { expect, it } from "vitest";
import type { Node } from "../../kernel/index.ts";
import { type ChangeDetector, Subscriptions } from "./subscriptions.ts";

/** Enough for a second and a third machine word. */
const DETECTORS = 70;

const node = {
  index: 0,
  nowUs: 0,
  ran: { name: "server" },
  dirtyProcesses: { count: 0 },
  arrivals: [],
  ready: [],
} as unknown as Node;

/** Checker i subscribes to detector i, which reports a change while `changed` has i. */
function subscribed(after: ChangeDetector["after"]) {
  const changed = new Set<number>();
  const detectors = Array.from(
    { length: DETECTORS },
    (_, i): ChangeDetector => ({
      after,
      lookAt() {
        if (!changed.has(i)) return 0;
        this.change = i;
        return 1;
      },
    }),
  );
  const ofCheckers = detectors.map((detector) => [{ detector, changeBits: 1 }]);
  const subscriptions = new Subscriptions([...ofCheckers, undefined], [node]);
  const concernedBy = (...changes: readonly number[]): readonly number[] => {
    changed.clear();
    for (const i of changes) changed.add(i);
    return subscriptions.concernedBy(node);
  };
  return { detectors, subscriptions, concernedBy };
}

it("runs exactly the checkers whose detectors report a change, also beyond the first 31 bits", () => {
  const { concernedBy } = subscribed("turn");
  for (let i = 0; i < DETECTORS; i++) expect(concernedBy(i)).toEqual([i, DETECTORS]);
  expect(concernedBy(69, 31, 30, 0)).toEqual([0, 30, 31, 69, DETECTORS]);
  expect(concernedBy()).toEqual([DETECTORS]);
});

it("runs a checker only for the bits that it subscribes to", () => {
  let found = 0;
  const detector: ChangeDetector = { after: "turn", lookAt: () => found };
  const subscriptions = new Subscriptions(
    [1, 2, 3].map((changeBits) => [{ detector, changeBits }]),
    [node],
  );
  const concerned = [1, 2, 4, 3, 1].map((changeBits) => {
    found = changeBits;
    return subscriptions.concernedBy(node).join();
  });
  expect(concerned).toEqual(["0,2", "1,2", "", "0,1,2", "0,2"]);
});

it("leaves no change of an earlier event in any detector", () => {
  const { detectors, concernedBy } = subscribed({ server: "server" });
  concernedBy(1, 40, 65);
  concernedBy(2);
  expect(detectors.flatMap(({ change }) => change ?? [])).toEqual([2]);
});

it("asks every detector again after a restore", () => {
  const { subscriptions, concernedBy } = subscribed("dirty");
  concernedBy();
  expect(concernedBy(3, 40, 65)).toEqual([DETECTORS]);
  subscriptions.reset();
  expect(concernedBy(3, 40, 65)).toEqual([3, 40, 65, DETECTORS]);
});
