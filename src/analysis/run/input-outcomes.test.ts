import { expect, it } from "vitest";
import { reportOf } from "#api/run-report.ts";
import { sendFromOutside } from "#beam/kernel/index.ts";
import { reportDone, reportRefused } from "#beam/world/outcomes.ts";
import { inputFacts } from "#worker/input-facts.ts";
import { defineScenario, defineServer, noreply, serverChild, started } from "../../index.ts";
import { describeOutcome } from "../faults/outcome.ts";
import { outcomesOf } from "./input-outcomes.ts";
import { Run } from "./run.ts";

/** Answers a request after 100 ms, and then again with the opposite, which must not count. */
const desk = defineServer("desk", {
  init: () => started(null),
  handleInfo(ctx, [stage, wish, inputSeq], state) {
    if (stage === "new") ctx.sendAfter(100_000, ctx.self, ["due", wish, inputSeq]);
    else {
      if (wish === "pony") reportRefused(ctx, inputSeq, "there are no ponies");
      if (wish === "old") reportRefused(ctx, inputSeq, "a later wish counts", true);
      reportDone(ctx, inputSeq);
      reportRefused(ctx, inputSeq, "it is too late");
    }
    return noreply(state);
  },
});

const ask = {
  ...{ kind: "ask", family: "load", role: "order", title: "Ask", what: "Asks.", target: "agent", fields: [] },
  phrases: [{ words: "ask for {target}" }],
  reportsOutcome: true,
  whySkipped: (_world, { target }) => (target === "nothing" ? "nothing was asked for" : undefined),
  apply: ({ nodes }, { target }, inputSeq) =>
    sendFromOutside(nodes[0], "desk", ["new", target, inputSeq], inputSeq),
};

function open() {
  const base = defineScenario({ id: "desk", modules: [desk], children: () => [serverChild(desk)] });
  const inputs = [
    { atUs: 100_000, action: { kind: "ask", target: "tea" } },
    { atUs: 200_000, action: { kind: "ask", target: "nothing" } },
    { atUs: 300_000, action: { kind: "slow_node", target: "n1", factor: 2 } },
    { atUs: 400_000, action: { kind: "ask", target: "pony" } },
  ];
  return new Run({ scenario: { ...base, actions: [ask] }, seed: 1, parameters: {}, resources: {}, inputs });
}

const statuses = (run) => outcomesOf(run).map(({ status }) => status);
const headline = (run) => describeOutcome(run, run.notes.at(-1));

it("an action is pending until its first report, also after a rewind", () => {
  const run = open();
  run.advance(450_000, Infinity);
  const capture = run.capture();
  expect(statuses(run)).toEqual(["done", "skipped", "done", "pending"]);
  run.advance(600_000, Infinity);
  expect(statuses(run)).toEqual(["done", "skipped", "done", "refused"]);
  run.restore(capture);
  expect(statuses(run)).toEqual(["done", "skipped", "done", "pending"]);
});

it("a superseded request is refused, but the fault panel does not count it as a problem", () => {
  const run = open();
  run.world.schedule({ atUs: 450_000, action: { kind: "ask", target: "old" } });
  run.advance(700_000, Infinity);
  expect(statuses(run).slice(-2)).toEqual(["refused", "refused"]);
  expect(inputFacts(run).refused).toMatchObject([{ reason: "there are no ponies" }]);
});

it("the report, the fault panel and the headline tell the same", () => {
  const run = open();
  const report = () => reportOf(run, { untilUs: 0, inputs: [] });
  const pony = { atUs: 400_000, action: { kind: "ask", target: "pony" } };
  run.advance(450_000, Infinity);
  expect(report()).toMatchObject({ pending: [pony], refused: [], skipped: [{ atUs: 200_000 }] });
  expect(inputFacts(run)).toMatchObject({ pending: [{ index: 3 }], refused: [] });
  expect(headline(run)).toMatchObject({ pending: true });
  run.advance(600_000, Infinity);
  expect(report()).toMatchObject({ pending: [], refused: [{ ...pony, reason: "there are no ponies" }] });
  expect(inputFacts(run)).toMatchObject({
    pending: [],
    refused: [{ index: 3, reason: "there are no ponies" }],
  });
  expect(headline(run)).toMatchObject({
    tone: "warning",
    text: "Refused “ask for pony”: there are no ponies.",
  });
});
