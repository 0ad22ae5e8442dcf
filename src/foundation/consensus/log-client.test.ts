import { describe, expect, test } from "vitest";
import { type Context, exitFromOutside, isTagged, sendFromOutside, type Term } from "#beam/kernel/index.ts";
import { defineServer, noreply, serverStateOf, started, startLink } from "#beam/otp/index.ts";
import { processAt } from "#beam/world/process-at.ts";
import type { Ticket } from "#beam/world/requests.ts";
import { CALM_NETWORK, Cluster, type ClusterOptions } from "#testing/testkit/raft/cluster.ts";
import {
  CONSENSUS,
  consensusStateOf,
  handleLogMessage,
  type LogClient,
  type LogStep,
  openLog,
  type Prepare,
  submitInOrder,
  submitOnce,
  tickLog,
} from "./index.ts";

type Probe = {
  readonly log: LogClient;
  readonly answers: readonly Term[];
  readonly notices: readonly Term[];
};

const prepare: Prepare = ({ message }) =>
  message === "bad" ? { refusal: "it is bad" } : { command: message };

function stepOf(ctx: Context, log: LogClient, message: Term): LogStep | undefined {
  if (isTagged(message, "ordered")) return submitInOrder(ctx, log, message[1]);
  if (isTagged(message, "once")) return { log: submitOnce(ctx, log, message[1], "key"), answers: [] };
  if (message !== "tick") return handleLogMessage(ctx, log, message, prepare);
  ctx.sendAfter(300_000, ctx.self, "tick");
  return tickLog(ctx, log, prepare);
}

const PROBE = defineServer<Probe>("probe", {
  init(ctx) {
    ctx.send(ctx.self, "tick");
    return started<Probe>({ log: openLog(ctx, "probe", { topics: ["appended"] }), answers: [], notices: [] });
  },
  handleInfo(ctx, message, state) {
    const step = stepOf(ctx, state.log, message);
    if (step === undefined) return noreply(state);
    return noreply({
      log: step.log,
      answers: [...state.answers, ...step.answers.map(({ answer }) => answer)],
      notices: step.news?.kind === "notice" ? [...state.notices, step.news.body] : state.notices,
    });
  },
});

const STARTER = {
  name: "starter",
  functions: {
    *start(ctx: Context) {
      yield* startLink(ctx, "probe", null, { name: "probe" });
    },
  },
};

function open(options: Partial<ClusterOptions> = {}) {
  const cluster = new Cluster({ seed: 1, size: 3, modules: [PROBE, STARTER], ...options });
  const outcomes = new Map<number, string>();
  const nodeAt = (index: number) => cluster.nodes[index];
  const send = (index: number, message: Term, to = "probe"): void => {
    nodeAt(index).idleUntil(cluster.nowUs);
    sendFromOutside(nodeAt(index), to, message, 0);
  };
  const wait = (seconds: number): void => cluster.run(cluster.nowUs + seconds * 1_000_000);
  wait(0.1);
  for (const node of cluster.nodes) {
    node.onOutcome = (input, refusal) => outcomes.set(input, outcomes.get(input) ?? refusal ?? "done");
    send(node.index, ["spawn", "starter", "start", []], "spawner");
  }
  wait(1);
  return {
    cluster,
    outcomes,
    send,
    wait,
    request(index: number, message: Term, serial: number, more: Partial<Ticket> = {}): void {
      const ticket = {
        inputSeq: serial,
        stream: "s",
        serial,
        after: serial - 1,
        givenUs: cluster.nowUs,
        ...more,
      };
      send(index, ["user_request", ticket, message]);
    },
    probe: (index: number) => serverStateOf(processAt(nodeAt(index), "probe")).state as Probe,
    replicated: () => consensusStateOf(processAt(nodeAt(0), CONSENSUS)).replicated,
  };
}

describe("a server's own commands", () => {
  const WILD = { minUs: 500, maxUs: 20_000, lossPpt: 100, duplicatePpt: 100, tailPpt: 10 };
  const values = Array.from({ length: 40 }, (_, index) => index);

  test.each([1, 2, 3])(
    "are applied once and in order on a network that loses and reorders, seed %i",
    (seed) => {
      const { cluster, send, wait, probe, replicated } = open({ seed });
      const follower = [0, 1].find((index) => !probe(index).log.isLeader);
      cluster.network = WILD;
      for (const value of values) send(follower, ["ordered", value]);
      wait(2);
      cluster.network = CALM_NETWORK;
      wait(3);
      expect(replicated().machineState).toEqual(values);
      expect(probe(follower).answers).toEqual(values.map((value) => value + 1));
      // Some overtook others, and were deferred.
      expect(replicated().performed).toBeGreaterThan(values.length);
    },
  );

  test("are submitted again after an outage longer than the timeout", () => {
    const { cluster, send, wait, probe, replicated } = open();
    const follower = [0, 1].find((index) => !probe(index).log.isLeader);
    cluster.network = { ...CALM_NETWORK, lossPpt: 1_000 };
    send(follower, ["ordered", "a"]);
    wait(2);
    expect(replicated().machineState).toEqual([]);
    cluster.network = CALM_NETWORK;
    wait(3);
    expect(replicated().machineState).toEqual(["a"]);
  });

  test("are not submitted while one with their key is under way", () => {
    const { send, wait, replicated } = open();
    for (const value of ["a", "b"]) send(0, ["once", value]);
    wait(0.1);
    send(0, ["once", "c"]);
    wait(0.1);
    expect(replicated().machineState).toEqual(["a", "c"]);
  });
});

describe("users' requests", () => {
  test("wait for a predecessor that another node submits later", () => {
    const { request, wait, replicated, outcomes } = open();
    request(1, "second", 2);
    wait(0.5);
    request(0, "first", 1);
    wait(0.5);
    request(1, "second", 2, { after: 0, givenUs: null });
    wait(0.5);
    expect(replicated().machineState).toEqual(["first", "second"]);
    expect([...outcomes.values()]).toEqual(["done", "done"]);
  });

  test("hold up no later one when they were concluded elsewhere while waiting for their turn", () => {
    const { request, wait, replicated } = open();
    request(1, "second", 2);
    wait(0.5);
    request(0, "first", 1);
    request(0, "second", 2, { givenUs: null });
    wait(0.5);
    request(1, "second", 2, { after: 0, givenUs: null, isClosed: true });
    request(1, "third", 3, { after: 0 });
    wait(0.1);
    expect(replicated().machineState).toEqual(["first", "second", "third"]);
  });

  test("take effect once, and are answered once, when every node submits them", () => {
    const { request, wait, replicated, probe } = open();
    for (const index of [0, 1, 2]) request(index, "a", 1, { givenUs: null });
    wait(0.5);
    expect(replicated().machineState).toEqual(["a"]);
    expect([0, 1, 2].flatMap((index) => probe(index).answers)).toEqual([1]);
  });

  test("are refused without a log entry by the only server that has them", () => {
    const { request, wait, replicated, outcomes } = open();
    request(0, "bad", 1);
    request(0, "good", 2);
    wait(0.1);
    expect([...outcomes.values()]).toEqual(["it is bad", "done"]);
    expect(replicated().performed).toBe(1);
  });

  test("cannot take effect after another node has refused its copy", () => {
    const { request, wait, replicated, outcomes } = open();
    request(1, "bad", 1, { givenUs: null });
    wait(0.1);
    request(0, "makes sense here", 1);
    wait(0.1);
    expect(outcomes.get(1)).toBe("it is bad");
    expect(replicated().machineState).toEqual([]);
  });
});

test("the client follows the log, and knows when its consensus server is gone", () => {
  const { cluster, send, wait, probe } = open();
  const leaders = [0, 1, 2].filter((index) => probe(index).log.isLeader);
  expect(leaders).toHaveLength(1);
  send(0, ["ordered", "a"]);
  wait(0.3);
  expect(probe(2).notices).toEqual([["appended", "a"]]);
  const node = cluster.nodes[leaders[0]];
  node.idleUntil(cluster.nowUs);
  exitFromOutside(node, node.names.get(CONSENSUS), "normal", 0);
  wait(0.01);
  expect(probe(node.index).log).toMatchObject({ isLeader: false, monitor: null });
});

test("the client passes on nothing that a restarted consensus server replays", () => {
  const { send, wait, probe } = open();
  for (const value of ["a", "b"]) send(0, ["ordered", value]);
  wait(0.3);
  const { log, notices } = probe(2);
  send(2, [CONSENSUS, "notice", log.index - 1, ["appended", "a"]]);
  wait(0.01);
  expect(notices).toHaveLength(2);
  expect(probe(2)).toMatchObject({ notices, log: { index: log.index } });
});
