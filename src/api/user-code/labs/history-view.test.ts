// @module-tag slow
/** The history page of a failing run singles out what the violation's sentence refers to. */

import { expect, it, onTestFinished, vi } from "vitest";
import { ensure } from "#beam/base/index.ts";
import { LABS } from "#catalog/labs.ts";
import { serviceTagsOf } from "#course/labs/ui/history/entries.ts";
import { isIn, labelsOf, rangeOf, scaleOf } from "#course/labs/ui/history/layout.ts";
import { cite } from "#worker/views/lab-citations.ts";
import { createLabView } from "#worker/views/lab-view.ts";
import { loadLab, loadSolution } from "./load-lab.ts";
import { openFailure } from "./testkit/replay.ts";
import { checkSolution } from "./testkit/small-lab.ts";
import { labFileOf, mistakesOf, startersOf } from "./testkit/solutions.ts";

const DRIVING = { playing: false, speed: 1, untilUs: null, seekPercent: null, eventsPerSecond: 0 };

async function historyOf(id: string, title: string, edit = (text: string) => text) {
  const entry = ensure(
    LABS.find((lab) => lab.id === id),
    id,
  );
  const starters = startersOf(entry).map((one) => ({ ...one, stage: "no-faults", check: undefined }));
  const found = ensure(
    [...mistakesOf(entry), ...starters].find((one) => one.title.includes(title)),
    title,
  );
  const solution = { ...found, text: edit(found.text) };
  const lab = labFileOf(entry);
  const options = { seed: 1, stages: [solution.stage] };
  const { stages } = checkSolution(await loadSolution(loadLab(lab), solution), options);
  const failure = ensure(
    stages.find((one) => one.failure && one.failure.check === (solution.check ?? one.failure.check))
      ?.failure ?? undefined,
    "it fails",
  );
  const run = await openFailure(failure, { lab, solution });
  run.world.flights.recording = true;
  run.advanceTo(failure.run.untilUs, failure.run.events ?? 0, failure.run.hash);
  const history = createLabView().render(run, DRIVING, {});
  return {
    ...history,
    hash: failure.run.hash,
    cause: failure.cause,
    cited: history.observations.filter(({ isCited }) => isCited),
  };
}

it("cites the two replies around a lost count, with the kill between them", async () => {
  const { lanes, cited, faults, cause, violation, isFoundAtEnd } = await historyOf(
    "supervised-counter",
    "only in the process",
  );
  expect(lanes.map(({ role }) => role)).toEqual(["server", "client", "client", "lab"]);
  expect([violation?.text, isFoundAtEnd]).toEqual([cause, false]);
  const [, client, result, other, higher] =
    /(n\d)'s \w+ returned (\d+), although (n\d) had been told (\d+)/.exec(cause) ?? [];
  expect(cited.map(({ node, text }) => [node, text.split(" → ")[1]])).toEqual([
    [other, higher],
    [client, result],
  ]);
  expect(faults).toMatchObject([{ node: "n1", text: "kill n1:counter" }]);
  expect(faults[0]?.fromUs).toBeGreaterThan(cited[0]?.fromUs ?? Number.NaN);
  expect(faults[0]?.fromUs).toBeLessThan(cited[1]?.toUs ?? Number.NaN);
});

it("cites only the named one of simultaneous calls, with its answer in the cause's words", async () => {
  const { cited, cause, isFoundAtEnd } = await historyOf("at-most-once-rpc", "starter.ts");
  expect(cause).toContain('charge of 100 sent to n2 at 220 ms returned "unknown"');
  expect(cited.map(({ text }) => text)).toEqual([
    'call { id: "n4/0", stub: "n2", amount: 100 }',
    'answer { id: "n4/0", reply: "unknown" }',
  ]);
  expect(isFoundAtEnd).toBe(true);
});

it("has an Elixir solution's calls, replies, lost messages and prints in its own notation", async () => {
  const { messages, prints, lanes, observations } = await historyOf(
    "primary-backup",
    "gives a new backup no data",
    (text) => text.replace("send(self(), :ping)", 'IO.write("grün "); IO.inspect(node()); $&'),
  );
  expect(prints.slice(0, 3).map(({ node, text }) => `${node} ${text}`)).toEqual([
    "n1 grün :n1",
    "n2 grün :n2",
    "n3 grün :n3",
  ]);
  const [call, reply] = messages.filter(({ tag }) => tag === "backup");
  expect(call.text).toMatch(/^\{:backup, \d, \{:transfer, %Store.Data\{/);
  expect(reply).toMatchObject({ from: call.to, to: call.from, isReply: true, isLost: false });
  expect(reply.fromUs).toBeGreaterThanOrEqual(call.toUs);
  expect(messages.some(({ isLost }) => isLost)).toBe(true);
  expect([...new Set(messages.map(({ tag }) => tag))].sort()).toEqual(["append", "backup", "get", "ping"]);
  expect(observations.map(({ text }) => text).join("\n")).toMatch(/^read \w+ → \[\d+, \d+/m);
  expect(serviceTagsOf({ messages, lanes })).toEqual(["ping"]);
});

it("has a TypeScript solution's console lines, up to a limit, and they leave its hash alone", async () => {
  const warn = vi.spyOn(console, "warn").mockReturnValue();
  onTestFinished(() => warn.mockRestore());
  const printing = (code) => (text) => text.replace("const leaseUs =", `${code} $&`);
  const title = "accepts writes with any token";
  const silent = await historyOf("fencing-lock", title);
  const { prints, hash } = await historyOf(
    "fencing-lock",
    title,
    printing('for (let i = 0; i < 99; i++) console.log("at", { i });'),
  );
  const lines = prints.filter(({ node }) => node === "n2").map(({ text }) => text);
  expect(lines.slice(19)).toEqual(["at { i: 19 }", expect.stringContaining("left out")]);
  expect([silent.prints, hash]).toEqual([[], silent.hash]);
});

it("draws a record about a server on that server's lane", async () => {
  const { cited, cause } = await historyOf("raft-election", "writes nothing to disk");
  expect([...new Set(cited.map(({ node }) => node))]).toEqual(cause.match(/n\d/g));
});

it("cites and labels each delivery of a message that the cause names without a time", async () => {
  const { cause, cited, ...history } = await historyOf(
    "reliable-broadcast",
    "does not relay the messages of others",
  );
  const [, message = ""] = /^Message (\d+)/.exec(cause) ?? [];
  expect(cited).toEqual(history.observations.filter(({ text }) => new RegExp(`\\b${message}\\b`).test(text)));
  expect(cited.map(({ text }) => text)).toContain(`delivered ${message}`);
  const range = rangeOf(history, false);
  const labelled = history.lanes.flatMap(({ node }) => {
    const lane = history.observations.filter((one) => one.node === node && isIn(range, one));
    return labelsOf(lane, scaleOf(range, 52, 350)).map(({ observation }) => observation);
  });
  expect(labelled).toEqual(expect.arrayContaining(cited));
});

it.each([
  ["Round 7 failed, although round 5 had reached 3%.", ["b", "c"]],
  ["n2 got token 3 at 4 ms, after n3 had got token 15.", ["d", "e", "g"]],
  ["The deposit of 12 to account ana is lost.", ["h"]],
  ["Round 7.5 took token 15 ms on node n2.", []],
])("finds what is named in: %s", (text, ids) => {
  const records = [
    ["tested", { round: 3 }],
    ["tested", { round: 5 }],
    ["tested", { round: 7, node: "n2" }],
    ["granted", { token: 3 }],
    ["granted", { token: 15 }],
    ["releasing", 3],
    ["releasing", 15],
    ["deposit", 12],
  ];
  const all = records.map(([name, data], i) => {
    const us = 1_000 * (i + 1);
    return {
      name,
      data,
      observation: { id: "abcdefgh"[i], node: "n2", fromUs: us, toUs: us, text: "", isCited: false },
    };
  });
  expect(cite(all, { atUs: 99_000, text }).flatMap(({ id, isCited }) => (isCited ? id : []))).toEqual(ids);
});
