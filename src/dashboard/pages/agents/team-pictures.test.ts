// @module-tag slow
// The Messages picture and the Map of textbook models: what each opens on, shows and says, and how a protocol is stepped through.

import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import type { Run } from "#analysis/run/run.ts";
import { loadModel, playModel } from "#api/user-code/testkit/play-model.ts";
import { ensure } from "#beam/base/index.ts";
import { briefLines } from "#cli/summary-brief.ts";
import { teamLines } from "#cli/summary-team.ts";
import { readMessageHistory } from "#mabeam/platform/index.ts";
import type { ViewParams } from "#worker/live-view.ts";
import { createRunView } from "#worker/views/run-view.ts";
import { listTicks } from "../../parts/charts/ticks.ts";
import { listPhaseSteps } from "../../parts/figure-export/story.ts";
import { toNextMessage } from "../../parts/figures/next-message.ts";
import { groupInvariants } from "../../shell/menus/invariant-list.tsx";
import { listSimilarResults, repeatsResult } from "./ui/own-team/field-chart.tsx";
import { colourKind, createColourer } from "./ui/own-team/field-colours.ts";
import { describePoint } from "./ui/own-team/team-point.ts";
import { abbreviateNumber, describeKinds, failureText, valueText } from "./ui/own-team/team-words.ts";
import { OTHERS, type OwnTeamData } from "./view/own-team/assigns.ts";
import { createTeamView } from "./view/own-team/team-view.ts";

const DRIVING = { playing: false, speed: 1, untilUs: null, seekPercent: null, eventsPerSecond: 0 };

function show(run: Run, params: ViewParams = {}): OwnTeamData {
  return ensure(createTeamView().render(run, DRIVING, params).data, "the run has a team");
}

const sequenceOf = (data: OwnTeamData) => ensure(data.sequence, "the picture is Messages");

async function play(path: string, seconds: number, plan = ""): Promise<Run> {
  return (await playModel(path.replace(/.*\//, ""), readFileSync(path, "utf8"), { seconds, plan })).run;
}

const playFixture = (name: string, seconds: number, plan?: string) =>
  play(`fixtures/agent-models/${name}`, seconds, plan);

function momentAt(run: Run, us: number) {
  run.advance(us, Infinity);
  const data = show(run);
  const { instant, nextUs, phases } = sequenceOf(data);
  const outcome = { tone: "neutral", text: instant ?? describePoint(data) } as const;
  return { nowUs: run.world.nowUs, outcome, stepping: { isAtStep: instant !== null, nextUs, phases } };
}

describe("Messages", () => {
  test("what an agent sends at its start is not told as its answer to a message that waited", async () => {
    const path = "examples/agents/ring-election.ex";
    const arrivals = readMessageHistory((await play(path, 2)).world).map(({ receivedUs }) => receivedUs);
    const run = await play(path, 0);
    const told = [...new Set(arrivals)].sort((a, b) => a - b).map((us) => momentAt(run, us).outcome.text);
    expect(told.join("\n")).toMatch(/starts, and sends .* to Candidate \d. It also gets/);
    const answers = [
      ...told.join(" ").matchAll(/gets \{:elect, (\d+)\} from Candidate \d, and sends \{:elect, (\d+)/g),
    ];
    expect(answers.length).toBeGreaterThan(5);
    for (const [, got, sent] of answers) expect(sent).toBe(got);
  });

  test("a two-phase commit can be read long after it has ended, with the states between", async () => {
    const data = show(await playFixture("twopc.ex", 12));
    const { messages, lanes, phases } = sequenceOf(data);
    expect(messages.map(({ kind }) => kind).join(" ")).toMatch(/^(prepare ){4}(yes ){4}(commit ?){4}$/);
    expect(lanes.map(({ values }) => values.map(([, value]) => value).join(" "))).toEqual([
      ":idle :asking :commit",
      ...Array(4).fill(":working :prepared :commit"),
    ]);
    const prepared =
      data.field?.type === "category" ? data.field.lines.find(({ name }) => name === ":prepared") : undefined;
    expect(Math.max(...(prepared?.points ?? []).map(([, count]) => count))).toBe(4);
    expect(phases.map(({ caption }) => caption)).toEqual([
      "Coordinator 1 sends :prepare to 4 agents.",
      "4 agents send :yes to Coordinator 1.",
      "Coordinator 1 sends :commit to 4 agents.",
    ]);
    expect(describePoint(data)).toMatch(/^All 5 agents have phase :commit, after \d+.ms\.$/);
  });

  test("a ring election shows all its messages, and the field that changes", async () => {
    const data = show(await playFixture("ring.ex", 5));
    const { messages, lanes } = sequenceOf(data);
    expect(["elect", "elected"].map((tag) => messages.filter(({ kind }) => kind === tag).length)).toEqual([
      21, 8,
    ]);
    expect([data.field?.name, lanes[2]?.remark]).toEqual(["leader", "id 42"]);
  });

  test("Next message stops only where a message is sent or received, and looking ahead leaves the run alone", async () => {
    const run = await play("examples/agents/contract-net.ex", 0.7);
    const told: string[] = [];
    let seeks = 0;
    for (
      let moment = momentAt(run, 700_000);
      !/gets \{:done/.test(moment.outcome.text) && told.length < 50;
    ) {
      moment = await toNextMessage(moment, moment.nowUs + 10e6, async (us) => {
        seeks++;
        return momentAt(run, us);
      });
      told.push(moment.outcome.text);
    }
    // Twelve messages arrive, and three are sent without one having arrived.
    expect(told).toHaveLength(15);
    expect(seeks).toBeLessThan(20);
    expect(told[0]).toBe("Manager 1 sends {:announce, 1} to 5 agents.");
    expect(told[1]).toMatch(
      /^Bidder \d gets \{:announce, 1\} from Manager 1, and sends \{:bid, 1, \d+\} to Manager 1\.$/,
    );
    const unwatched = await play("examples/agents/contract-net.ex", 0.7);
    unwatched.advance(run.world.nowUs, Infinity);
    expect(run.world.hash()).toBe(unwatched.world.hash());
  });

  test("the slides are the steps of the protocol, those that the picture already shows included", async () => {
    const run = await play("examples/agents/contract-net.ex", 2);
    const steps = await listPhaseSteps(async (us) => momentAt(run, us), { startUs: 2e6, endUs: 7e6 });
    const kinds = steps.slice(0, 8).map(({ caption }) => /sends? \W*(\w+)/.exec(caption)?.[1]);
    expect(kinds.join(" ")).toBe("announce bid award done announce bid award done");
    expect(steps[1]?.caption).toMatch(/^5 agents send bid to Manager 1: \{:bid, 1, \d+\}, .* and 2 more\.$/);
  });

  test("the sentence says that a value is held in turn, but not if two hold it at once", async () => {
    const sentenceWith = async (holders: readonly number[], count = 5): Promise<string> => {
      const ring = `network: "ring", agents: { site: { count: ${count}, init: (_ctx, { index }) => ({ holds: [${holders}].includes(index) }),
        step(ctx, { holds }, { neighbours, index }) {
          if (index === 19) return { holds };
          if (holds) sendToAgent(ctx, neighbours[1], "token");
          return { holds: false };
        },
        onMessage: () => ({ holds: true }) } }`;
      return describePoint(
        show((await playModel("ring.ts", ring, { seconds: 3 })).run, { picture: "messages" }),
      );
    };
    expect(await sentenceWith([0])).toBe("In the time shown, holds is true for only one agent at a time.");
    expect(await sentenceWith([0, 2])).not.toContain("only one");
    // The last of 20 keeps a token of its own, and has no lane.
    expect(await sentenceWith([0, 19], 20)).not.toContain("only one");
  });

  test("a lost message, the fault and the lane that it hit are drawn", async () => {
    const { messages, faults } = sequenceOf(show(await playFixture("twopc.ex", 4, "at 2.5 s: crash n3")));
    expect(messages.filter(({ isLost }) => isLost)[0]).toMatchObject({
      to: "agent_03",
      kind: "prepare",
      receivedUs: null,
    });
    expect(faults).toEqual([{ label: "n3 down", fromUs: 2_500_000, toUs: null, hit: ["agent_03"] }]);
  });

  test("a large and busy team keeps 12 lanes and 40 messages, and calls no delivered message lost", async () => {
    const chatter = `agents: { peer: { count: 30, state: 0, onMessage: (_ctx, _message, n) => n + 1,
      step(ctx, _state, { peers }) { sendToAgent(ctx, peers, "hello"); } } }`;
    const { run } = await playModel("chatter.ts", chatter, { seconds: 1.5 });
    for (let us = 1_500_000; us < 1_700_000; us += 13_000) {
      run.advance(us, Infinity);
      const { lanes, others, messages } = sequenceOf(show(run, { picture: "messages", agent: "agent_30" }));
      expect([lanes.length, others, lanes.at(-1)?.id]).toEqual([12, 18, "agent_30"]);
      expect(messages.length).toBeLessThanOrEqual(40);
      expect(messages.some(({ from, to }) => from === OTHERS || to === OTHERS)).toBe(true);
      expect(messages.filter(({ isLost }) => isLost)).toEqual([]);
    }
  });

  test("an old message whose delivery is no longer kept is left out, and not called lost", async () => {
    const burst = `agents: { peer: { count: 3, state: 0, onMessage() {}, step(ctx, n, { index }) {
      if (index === 0 && n === 0) sendToAgent(ctx, "agent_03", "old");
      if (index === 1 && n === 1) sendToAgent(ctx, Array(70).fill("agent_03"), "new");
      return n + 1;
    } } }`;
    const history = readMessageHistory((await playModel("burst.ts", burst, { seconds: 2.5 })).run.world);
    expect(history.map(({ body, state }) => `${body} ${state}`)).toEqual(Array(60).fill("new delivered"));
  });

  test("a rewind gives the picture of that moment, and a slide's limit is told", async () => {
    const run = await playFixture("qlearn.ex", 1);
    const [capture, before] = [run.capture(), show(run)];
    const steps = await listPhaseSteps(async (us) => momentAt(run, us), { startUs: 1e6, endUs: 5e6 });
    expect(steps).toHaveLength(61);
    expect(steps.at(-1)?.caption).toMatch(/The steps after the first 60 are left out\.$/);
    expect(show(run)).not.toEqual(before);
    run.restore(capture);
    expect(show(run)).toEqual(before);
    expect([before.field?.name, show(run, { field: "q" }).field?.name]).toEqual(["q.a", "q.a"]);
  });
});

describe("a bully election", () => {
  const BULLY = readFileSync("fixtures/agent-models/bully.ex", "utf8");
  const SPLIT = "at 3 s: cut off n4, n5";
  const showRole = (run: Run) => show(run, { picture: "messages", field: "role" });

  test("a split brain is counted in the sentence, and listed in the summary", async () => {
    const { run, team } = await playModel("bully.ex", BULLY, { seconds: 12, plan: SPLIT, seed: 42 });
    expect(describePoint(showRole(run))).toBe(
      "Role is :follower for 5 agents and :leader for 2, counting 2 old copies.",
    );
    expect(teamLines(team).join("\n")).toMatch(/old copies still run.*agent_05 on n5: [^\n]*role :leader/s);
    const summary = briefLines(run, run.world.scenario.summarize?.(run.world.nodes, run.world));
    expect(summary.join("\n")).toMatch(/^platform alerts firing: .*no_leader in Raft/m);
  });

  test("without a majority no agent is moved, so the invariant sees both leaders", async () => {
    const plan = /```text\n(at 3 s: cut off.*?)```/s.exec(readFileSync("docs/agents.md", "utf8"))?.[1] ?? "";
    const { run, team } = await playModel("bully.ex", BULLY, { seconds: 12, plan, seed: 42 });
    expect(team.oldCopies).toBeUndefined();
    expect(run.checks.states().find(({ violation }) => violation)?.id).toBe("one_leader");
  });

  test("a new copy's lane is empty until it starts, and earlier losses end on the old copy's lane", async () => {
    const slow = BULLY.replace("6000", "1200");
    const { run } = await playModel("bully.ex", slow.replace("def invariant_", "def count_"), {
      seconds: 6.3,
      plan: SPLIT,
      seed: 42,
    });
    const { lanes, messages } = sequenceOf(showRole(run));
    const [gap] = lanes.find(({ id }) => id === "agent_05")?.gaps ?? [];
    expect(gap?.fromUs).toBe(0);
    expect(gap?.toUs).toBeGreaterThan(5e6);
    const early = messages.filter(
      ({ to, sentUs, isLost }) => isLost && to.startsWith("agent_05") && sentUs < (gap?.toUs ?? 0),
    );
    expect([...new Set(early.map(({ to }) => to))]).toEqual(["agent_05@n5"]);
  });

  test("an agent that is down is not counted, and its lane is empty until it runs again", async () => {
    const { run } = await playModel("bully.ex", BULLY, {
      seconds: 4.5,
      plan: "at 3.5 s: crash n2",
      seed: 42,
    });
    const data = showRole(run);
    expect(describePoint(data)).toBe(
      "Role is :follower for 3 agents and :leader for 1, while 1 agent is down.",
    );
    expect(sequenceOf(data).lanes[1]?.gaps).toEqual([{ fromUs: 3_500_000, toUs: null }]);
    expect(data.offers.faults.map(({ title }) => title)).toContain("Crash the Raft leader");
    run.advance(8e6, Infinity);
    expect(sequenceOf(showRole(run)).lanes[1]?.gaps[0]?.toUs).toBeGreaterThan(4.5e6);
    run.advance(14e6, Infinity);
    expect(describePoint(showRole(run))).toBe("Role is :follower for 4 agents and :leader for 1.");
  });

  test("the list of invariants keeps the platform's apart", async () => {
    const { run } = await playModel("bully.ex", BULLY, { seconds: 0 });
    const lights = Object.entries(createRunView().render(run, DRIVING, {}).invariants);
    const [own, platform] = groupInvariants(lights).map(([, group]) => group.map(([id]) => id));
    expect(own).toEqual(["one_leader", "agents_run"]);
    expect(platform).toContain("raft_election_safety");
  });

  test.each([
    [
      "s.rol == :leader",
      /^The invariant one_leader has an error in its code, line 43: \(KeyError\) key :rol not found in: %\{.*\}$/,
    ],
    ["Enum.sum([s, 1])", /^The invariant one_leader has an error in its code, line 43: \(ArithmeticError\)/],
    ["s.role", undefined],
    ["throw(s.role)", /^The invariant one_leader has an error in its code, line 43: \(throw\) :candidate$/],
    ["send(self(), s)", /line 43: .*an invariant cannot use processes or tables/],
  ])("only an exception in an invariant is an error with a line: %s", async (filter, sentence) => {
    const { run } = await playModel("bully.ex", BULLY.replace("s.role == :leader", filter));
    const { mistake } = show(run);
    if (sentence === undefined) return expect(mistake).toBeNull();
    expect(failureText(mistake, {})).toMatch(sentence);
    expect(mistake?.file).toBe("bully.ex");
  });

  test("an invariant's exception and a message that imitates it have one text, but only one is an error", async () => {
    const text =
      "invariant_one_leader failed: ** (RuntimeError) no\n    bully.ex:44: Bully.invariant_one_leader/1";
    const readWith = async (result: string) => {
      const { run } = await playModel("bully.ex", BULLY.replace(/if length\(leaders\).*/, result));
      return [
        run.checks.states().find(({ violation }) => violation)?.violation?.text,
        show(run).mistake?.line,
      ];
    };
    expect(await readWith('raise "no"')).toEqual([text, 44]);
    expect(await readWith(`{:error, ${JSON.stringify(text)}}`)).toEqual([text, undefined]);
  });

  test("an exception is told although another invariant fails at the same instant", async () => {
    const { run } = await playModel(
      "two.ex",
      `defmodule A do
         use MABEAM.Agent
         def init(_), do: 0
         def invariant_a(_), do: false
         def invariant_b(_), do: raise("boom")
       end`,
    );
    expect(show(run).mistake).toEqual({
      invariant: "b",
      reason: "(RuntimeError) boom",
      file: "two.ex",
      line: 5,
    });
  });

  test("a clause with too few arguments gets a note, and a helper of a callback's name gets none", async () => {
    const notesOf = async (text: string) => (await loadModel("bully.ex", text)).loadNotes;
    expect(await notesOf(BULLY.replace(":alive, state, _agent", ":alive, state"))).toContain(
      "bully.ex:22: handle_message/2 is never called; the callback is handle_message(message, state, agent)",
    );
    for (const step of [
      "def step(s, _), do: step(s)\n def step(s), do: s",
      "def step(s, _), do: s |> step()\n def step(s), do: s",
      "def step(s, _), do: then(s, &step/1)\n def step(s), do: s",
      "def step(s, _ \\\\ nil), do: s",
    ])
      expect(await notesOf(`defmodule A do\n use MABEAM.Agent\n def init(_), do: 0\n ${step}\n end`)).toEqual(
        [],
      );
  });
});

describe("a crash that an agent's own callback causes", () => {
  const playCrash = (failure: string) => {
    const text = `import { defineFeature, exit } from "mabeam-live"; import { definePlatform, sendToAgent } from "mabeam-live/platform";
      export default definePlatform({ features: [defineFeature({ id: "model", agents: { site: { count: 2, state: 0,
        onStart(ctx, _state, { index }) { if (index === 0) sendToAgent(ctx, "agent_02", "prepare"); },
        onMessage() { ${failure}; } } } })] });`;
    return playModel("crash.ts", text);
  };

  test.each([
    ['exit("disk_full")', "disk_full"],
    ['throw new Error("disk full")', "disk full"],
    ['throw "disk full"', "disk full"],
  ])("%s is a fault in its lane, and has a slide", async (failure, reason) => {
    const { faults, phases } = sequenceOf(show((await playCrash(failure)).run));
    expect(faults).toMatchObject([{ label: expect.stringContaining(reason), hit: ["agent_02"] }]);
    expect(phases.at(-1)?.caption).toMatch(new RegExp(`^site 2 crashes \\(.*${reason}`));
  });

  test("an exit is named in the page's sentence and in the summary, unless it is orderly", async () => {
    const { run, team } = await playCrash('exit("disk_full")');
    expect(describePoint(show(run, { picture: "rows" }))).toMatch(
      /^site 2 crashed at 0\.\d\d.s \(disk_full\)\./,
    );
    expect(teamLines(team)[0]).toMatch(/^agent_02 \(site\) crashed at 0\.\d+ s: disk_full$/);
    expect((await playCrash('exit("normal")')).team.crashes).toBeUndefined();
  });
});

describe("the ring election at different moments", () => {
  const playRing = (seconds: number) => play("examples/agents/ring-election.ex", seconds);

  test("a rewind keeps the field, although it creates the view anew", async () => {
    const run = await playRing(0.76);
    const capture = run.capture();
    run.advance(2e6, Infinity);
    expect(show(run).field?.name).toBe("leader");
    run.restore(capture);
    expect([{}, { picture: "messages" }].map((params) => show(run, params).field?.name)).toEqual([
      "leader",
      "leader",
    ]);
  });

  test("a value has one colour at every moment, and the chart is the same in every picture", async () => {
    const colours = new Set<string>();
    for (const seconds of [0.78, 1.2, 2.5]) {
      const run = await playRing(seconds);
      const [messages, map] = ["messages", "map"].map(
        (picture) => show(run, { picture, field: "role" }).field,
      );
      expect(map).toEqual(messages);
      colours.add(createColourer(map ?? null)(":beaten"));
    }
    expect([...colours]).toEqual(["var(--series-1)"]);
  });
});

describe("numbers that have gone wrong or are long", () => {
  test("a number that becomes NaN is still charted as a number", async () => {
    const text = `agents: { a: { count: 2, state: { n: 0 }, step: (_ctx, { n }) => ({ n: n < 2 ? n + 1 : NaN }) } }`;
    expect(show((await playModel("nan.ts", text, { seconds: 5 })).run).field?.type).toBe("number");
  });

  test("the numbers in a nested value are rounded, and other texts are not", () => {
    expect(["{left: 0.09087641099999999, n: 12}", "v1.234567"].map(valueText)).toEqual([
      "{left: 0.09088, n: 12}",
      "v1.234567",
    ]);
  });
});

describe("Map", () => {
  test("a graph colouring has its 15 links, and each colour is the one that it names", async () => {
    const data = show(await playFixture("colouring.ts", 12));
    expect(data.map?.links).toHaveLength(15);
    expect(["red", "green", "blue"].map(createColourer(data.field))).toEqual([
      "var(--danger)",
      "var(--good)",
      "var(--series-1)",
    ]);
    expect(describePoint(data)).toBe("No two neighbours have the same colour.");
  });

  test.each([
    [[":susceptible", ":infected", ":infectious", ":recovered", ":immune"]],
    [["waiting", "nil", ":idle", "failed", "red"]],
  ])("the values %j have a colour each", (values) => {
    const lines = values.map((name) => ({ name, points: [] }));
    const colourOf = createColourer({ name: "state", type: "category", lines, usual: values[0] ?? null });
    expect(new Set(values.map(colourOf)).size).toBe(values.length);
    expect(colourOf(values.includes("red") ? "red" : ":infected")).toBe("var(--danger)");
  });

  test("a result that comes as a wave is told with its peak", async () => {
    const wave = `agents: { a: { count: 1, state: { n: 0 }, step: (ctx) => ({ n: Math.floor(ctx.now() / 1e6) === 1 ? 9 : 0 }) } },
      results: { sick: (states) => states.agent_01.n }`;
    const { run } = await playModel("wave.ts", wave, { seconds: 3 });
    expect(describePoint(show(run))).toBe("Sick rose from 0 to 9, and fell to 0.");
  });

  test.each([
    ["a list longer than any text", "agent.peers"],
    ["a set", "MapSet.new(agent.peers)"],
    ["a map of weights", "Map.new(agent.peers, &{&1, 0.5})"],
    ["indexes", "Enum.to_list(0..39)"],
  ])("a state's own neighbours may be %s", async (_, value) => {
    const text = `defmodule Hub do
      use MABEAM.Agent, count: 40
      def init(agent), do: %{neighbors: if(agent.index == 3, do: ${value}, else: [])}
    end`;
    const { map } = show((await playModel("hub.ex", text, { seconds: 1.2 })).run);
    expect(map?.links.filter((link) => link.includes(3))).toHaveLength(39);
    expect(map?.links).toHaveLength(39);
  });

  test("a network that a model rewires is laid out by its first links, so that no agent moves", async () => {
    const rewiring = `agents: { a: { count: 3, state: { neighbours: [0] }, step: () => ({ neighbours: [2] }) } }`;
    const { map } = show((await playModel("rewire.ts", rewiring)).run);
    expect([map?.firstLinks?.join(" "), map?.links.join(" ")]).toEqual(["0,1 0,2", "0,2 1,2"]);
  });

  test("residents stand on their board in their group's colour, and the chart has a field that changes", async () => {
    const data = show(await playFixture("schelling.ts", 4));
    expect(data.map?.space).toMatchObject({ x: [0, 11], y: [0, 11], isBoard: true });
    expect([data.colouring?.name, data.field?.name]).toEqual(["group", "alike"]);
    expect(describePoint(data)).toMatch(/^The mean of alike rose from/);
  });

  test("a model's results come first, and a condition has its time", async () => {
    const epidemic = show(await play("examples/agents/epidemic.ex", 4));
    expect([epidemic.picture, epidemic.map?.links.length]).toEqual(["map", 60]);
    expect(describePoint(epidemic)).toMatch(/^Percent ever infected rose from \d/);
    const election = show(await play("examples/agents/ring-election.ex", 2));
    expect(election.picture).toBe("messages");
    expect(describePoint(election)).toMatch(/^“All know the leader” became true at 0\.\d\d.s\./);
  });
});

describe("a matching, whose field `partner` names an agent", () => {
  test("stepping keeps the field, and tells which receiver gets which message", async () => {
    const run = await playFixture("matching.ex", 0.6);
    const [fields, told] = [new Set<string | undefined>(), [] as string[]];
    for (let moment = momentAt(run, 600_000); moment.nowUs < 1e6;) {
      moment = await toNextMessage(moment, 1e6, async (us) => momentAt(run, us));
      fields.add(show(run).field?.name);
      told.push(moment.outcome.text);
    }
    expect([...fields]).toEqual(["status"]);
    expect(told.join("\n")).toMatch(/sends :reject to Student \d and :accept to Student \d\./);
  });

  test("the result has every change, a consent is green, and partners are arrows with the lanes' names", async () => {
    const run = await playFixture("matching.ex", 5);
    const data = show(run);
    expect(data.resultSpanS).toEqual(data.field?.burstS);
    expect([...new Set(data.results[0]?.points.map(([, value]) => value))]).toEqual([0, 1, 2, 3, 4]);
    expect(describePoint(data)).toMatch(
      /^“All matched” became true at 0\.\d\d.s\. Matched rose from 0 to 4\.$/,
    );
    expect(colourKind(sequenceOf(data).kinds, "accept")).toBe("var(--series-3)");
    expect(data.rows[0]?.fields?.["partner"]).toMatch(/^School \d$/);
    expect(describeKinds(data)).toBe("4 Student and 4 School agents");
    const arrows = show(run, { picture: "map" }).map?.pointers?.arrows ?? [];
    expect(arrows).toHaveLength(8);
    for (const { from, to } of arrows) expect(arrows).toContainEqual({ from: to, to: from });
  });
});

describe("values on the Map", () => {
  const playOptions = async (options: string) =>
    show((await playModel("model.ts", options, { seconds: 4 })).run);

  test("a distance that starts as null is a number, and many words are written out", async () => {
    const { field, map } =
      await playOptions(`network: "ring", agents: { site: { count: 14, state: { hops: null, word: null },
      step: (_ctx, _state, { index }) => ({ hops: index % 3, word: "w" + index }) } }`);
    expect(field).toMatchObject({ name: "hops", type: "number", extent: [0, 2], statistic: "mean" });
    expect(map?.caption).toBe("word");
    expect([7, 0.126, 12345, "null"].map((value) => abbreviateNumber(value, 4))).toEqual([
      "7",
      "0.13",
      undefined,
      "",
    ]);
  });

  test.each([
    [0.1, 5],
    [0.99, 0],
  ])("a team that shrinks by %d a step has %i starting points", async (factor, count) => {
    const { map } =
      await playOptions(`agents: { bird: { count: 5, everyMs: 500, init: (_ctx, { index }) => ({ x: 20.5 * index, y: index }),
      step: (_ctx, { x, y }) => ({ x: x * ${factor}, y }) } }`);
    expect(Object.keys(map?.space?.starts ?? {})).toHaveLength(count);
    expect(listTicks(...(map?.space?.x ?? [0, 0]), 7)).toEqual([0, 20, 40, 60, 80]);
  });

  test("a field's sum repeats a result that is its mean, and no other", async () => {
    const cells = `agents: { cell: { count: 2, state: { n: 0 }, step: (_ctx, { n }) => ({ n: n + 1 }) } },
      results: { mean: (all) => (all.agent_01.n + all.agent_02.n) / 2, square: (all) => all.agent_01.n ** 2 }`;
    const { run } = await playModel("cells.ts", cells, { seconds: 4 });
    expect(show(run).field).toMatchObject({ statistic: "each" });
    const { field, results } = show(run, { chart: "sum" });
    expect(results.map((result) => repeatsResult(field, [result]))).toEqual([true, false]);
  });
});

describe("the charts and the sentence", () => {
  const playCounter = async (results: string, seconds: number, end = 999) => {
    const text = `agents: { a: { count: 1, everyMs: 100, state: { n: 0 }, step: (_ctx, state) => (state.n < ${end} ? { n: state.n + 1 } : state) } },
      results: { ${results.replaceAll("(n) =>", "({ agent_01: { n } }) =>")} }`;
    return show((await playModel("counter.ts", text, { seconds })).run);
  };

  test("they begin with the first states, and results of different sizes get an axis each", async () => {
    const data = await playCounter("count: (n) => n, left: (n) => 900 - n", 3);
    expect(data.field?.type === "number" && data.field.lines[0]?.points[0]).toEqual([0, 0]);
    expect(describePoint(data)).toMatch(/^Count rose from 0 to \d+\. Left fell from 900 to \d+\.$/);
    expect(data.results.map((one) => listSimilarResults(data.results, one).length)).toEqual([1, 1]);
  });

  test("a model that has ended within seconds is charted with each change, in any picture", async () => {
    const data = await playCounter("count: (n) => n", 6, 12);
    expect([data.picture, data.resultSpanS[1] < 3]).toEqual(["rows", true]);
    expect(new Set(data.results[0]?.points.map(([, value]) => value)).size).toBe(13);
  });

  test.each([
    ["queue: (n) => 1 + (Math.floor(n / 10) % 3)", /^Queue varies between 1 and 3\.$/],
    [
      "a: (n) => 1 / (n + 1), b: (n) => 2 / (n + 1), c: (n) => 3 / (n + 1)",
      /^A, b and c have settled between/,
    ],
  ])("results such as %s are not told as a rise or a fall", async (results, sentence) => {
    expect(describePoint(await playCounter(results, 14))).toMatch(sentence);
  });
});

describe("three agents that tell each other their votes", () => {
  const VOTERS = `agents: { voter: { count: 3, state: { round: 0, heard: 0 }, onMessage: (_ctx, _vote, state) => ({ ...state, heard: state.heard + 1 }),
    step(ctx, state, { peers, index }) {
      if (state.round === 1) sendToAgent(ctx, peers, { type: "vote", value: index === 2 ? "no" : "yes" });
      return { ...state, round: Math.min(2, state.round + 1) };
    } } }`;

  test("they open on Messages, each vote has its colour, and the page knows that no message follows", async () => {
    const { messages, kinds, nextUs, firstUs } = sequenceOf(
      show((await playModel("v.ts", VOTERS, { seconds: 3 })).run),
    );
    expect(messages.filter(({ kind }) => kind === "vote no").map(({ from }) => from)).toEqual([
      "agent_03",
      "agent_03",
    ]);
    expect(kinds).toEqual(["", "vote no", "vote yes"]);
    expect([firstUs, nextUs]).toEqual([messages[0]?.sentUs, 13_000_000]);
  });

  test("a rewind keeps the picture and the field", async () => {
    const { run } = await playModel("v.ts", VOTERS, { seconds: 0.9 });
    const [view, capture] = [createTeamView(), run.capture()];
    const readChoice = () => {
      const { data } = view.render(run, DRIVING, {});
      return `${data?.picture} ${data?.field?.name}`;
    };
    expect(readChoice()).toMatch(/^rows/);
    run.advance(3e6, Infinity);
    expect(readChoice()).toBe("messages heard");
    run.restore(capture);
    expect(readChoice()).toBe("messages heard");
  });
});

test("agents that only take steps open on rows, unless the visitor chooses", async () => {
  const run = await play("examples/agents/traders.ex", 3);
  expect(["", "map", "nonsense"].map((picture) => show(run, { picture }).picture)).toEqual([
    "rows",
    "map",
    "rows",
  ]);
  expect(show(run).spanS).toEqual([0, 3]);
});
