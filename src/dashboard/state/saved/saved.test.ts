import { expect, test } from "vitest";
import { ENGINE_VERSION } from "#beam/world/engine.ts";
import { attachmentOf } from "#worker/attachments/reference.ts";
import { defaultAddress } from "../session-address.ts";
import { hashOfBytes, type Item, itemOf, type RunData, readItem } from "./items.ts";
import { placeIn } from "./saved-runs.ts";

const crash = (atUs: number, target: string) => ({ atUs, action: { kind: "crash_node", target } });

const RUN: RunData = {
  link: "#/run/partition-3-2?v=5&seed=42&lens=stage&t=2.5&do=1.000001:kill:n1",
  scenario: "partition-3-2",
  seed: 42,
  atUs: 2_500_000,
  branches: {
    open: "b2",
    plans: [
      {
        id: "main",
        name: "main",
        parent: null,
        fork: { nowUs: 0, steps: 0 },
        inputs: [crash(2_000_000, "n3")],
        frontierUs: 3_000_000,
        left: { nowUs: 1_000_000, steps: 900 },
      },
      {
        id: "b2",
        name: "what if",
        parent: "main",
        fork: { nowUs: 1_000_000, steps: 900 },
        inputs: [crash(1_000_001, "n1"), crash(2_400_000, "n2")],
        frontierUs: 2_500_000,
        left: { nowUs: 1_000_000, steps: 900 },
      },
    ],
  },
};

const FILE = "birds.csv@0123456789abcdef0123456789abcdef";
const HEAD = { version: 1, key: "k", tab: "t", title: "Mine", detail: "", savedAtMs: 1, files: [FILE] };

/** As version 1 stores them. They must always be read, so add records and do not change these. */
const VERSION_1 = [
  { ...HEAD, kind: "run", data: RUN, checksum: "c7fbc60f985febd8b6ea5074d0b5338f" },
  {
    ...HEAD,
    kind: "table",
    data: { data: FILE, settings: { target: "kind", later: [1] } },
    checksum: "81abb18456ba5914af9415a17ba10440",
  },
  {
    ...HEAD,
    kind: "model",
    data: {
      name: "birds.csv",
      order: { parameters: {} },
      result: { report: { later: Number.NaN } },
      later: 1,
    },
    checksum: "1a9cf9eafa0f90180b5830efdc5c0774",
  },
  { ...HEAD, kind: "modelFile", data: {}, checksum: "f1ddd8654b2fca56c22ec0a5b7480988" },
  { ...HEAD, kind: "rows", data: {}, checksum: "f1ddd8654b2fca56c22ec0a5b7480988" },
] as const satisfies readonly Item[];

test.each(VERSION_1)("a $kind of version 1 is read whole, with fields that have no schema", (record) => {
  expect(readItem(structuredClone(record))).toEqual({ ok: true, value: record });
});

test("a damaged record is refused, and one of a newer version is told apart", () => {
  const [run, , model] = VERSION_1;
  const { open, plans } = RUN.branches;
  const cycle: Record<string, unknown> = { ...model.data };
  cycle["self"] = cycle;
  const withBranches = (branches: object): Item => itemOf({ ...run, data: { ...RUN, branches } }, "t", 1);
  const damaged = [
    null,
    { ...run, kind: "constructor" },
    { ...run, savedAtMs: 9e15 },
    { ...run, files: [] },
    { ...model, data: { ...model.data, result: { report: {} } } },
    { ...model, data: cycle },
    itemOf({ ...run, data: { ...RUN, link: "https://example.org/" } }, "t", 1),
    withBranches({ open: "b3", plans }),
    withBranches({ open, plans: plans.toReversed() }),
    withBranches({ open, plans: plans.map((plan) => ({ ...plan, inputs: [{ atUs: 1 }] })) }),
  ];
  expect(damaged.map(readItem)).toEqual(damaged.map(() => ({ ok: false, error: "It is damaged." })));
  expect(readItem({ ...run, version: 2 })).toEqual({
    ok: false,
    error: "A newer version of the app saved it.",
  });
});

test("a stored file is checked with the hash of its reference", async () => {
  const { reference, bytes } = attachmentOf("a.csv", "größe\n1");
  expect(`a.csv@${await hashOfBytes(bytes)}`).toBe(reference);
});

test("an address leads to its branch, and neither it nor the record loses an intervention", () => {
  const place = (change: object) => {
    const found = placeIn(RUN, { ...defaultAddress(["partition-3-2"]), atUs: 7, ...change });
    return found && [found.branches.open, found.seekUs, found.inputs.length];
  };
  const [first, second] = RUN.branches.plans[1]?.inputs ?? [];
  expect(place({ inputs: [first, second] })).toEqual(["b2", 7, 2]);
  expect(place({ inputs: [first, second], atUs: 0 })).toEqual(["b2", 0, 2]);
  expect(place({ inputs: [first, second], atUs: null })).toEqual(["b2", 2_500_000, 2]);
  expect(place({ inputs: [crash(2_000_000, "n3")] })).toEqual(["main", 7, 1]);
  expect(place({ inputs: [first] }), "an older address").toEqual(["b2", 2_500_000, 2]);
  expect(place({ inputs: [first, second, crash(2_600_000, "n4")] }), "a newer address").toBeUndefined();
  expect(place({ inputs: [], seed: 1 }), "another run").toBeUndefined();
});

test.each([
  [ENGINE_VERSION, { nowUs: 1_000_000, steps: 900 }],
  ["6", { nowUs: 1_000_000 }],
])("a branch that engine %s saved forks and is left at %j", (version, moment) => {
  const data = { ...RUN, link: RUN.link.replace("v=5", `v=${version}`) };
  const { fork, left } = placeIn(data, defaultAddress(["partition-3-2"]))?.branches.plans[1] ?? {};
  expect([fork, left]).toEqual([moment, moment]);
});
