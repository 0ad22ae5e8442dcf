// @module-tag slow
/** What console entries have caused, on real runs. `fixtures/recorded.txt` is from Elixir 1.19's tracer. */

import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { parseEventId } from "#analysis/narration/why.ts";
import { Run } from "#analysis/run/run.ts";
import type { Target } from "#analysis/timeline/target.ts";
import { callbackStateOf } from "#beam/otp/index.ts";
import { labelText } from "#dashboard/parts/sequence-layout.ts";
import { groupByEntry } from "#dashboard/tools/playground/entry-groups.ts";
import { openIexSession } from "#testing/testkit/iex-session.ts";
import { createConsoleView } from "./console-view.ts";
import { createExchangesView } from "./exchanges-view.ts";

const ALL = Number.POSITIVE_INFINITY;
const read = (name: string): string => readFileSync(new URL(`fixtures/${name}`, import.meta.url), "utf8");
const SHOP = read("shop.ex");
const START = "Supervisor.start_link([Ledger, Till], strategy: :one_for_one, name: Shop)";
const SELL = 'GenServer.call(Till, {:sell, "tea", 3})';
const TICKER = "spawn(fn -> for _ <- 1..1000, do: (Process.sleep(2); GenServer.call(Ledger, :items)) end)";

async function open(text: string, options?: Parameters<typeof openIexSession>[1]) {
  const { driver, view, enter } = await openIexSession(text, options);
  const { timeline, run } = driver;
  const ids = (): string[] => view().lines.flatMap(({ kind, id }) => (kind === "entry" ? id : []));
  const sequence = (entry = "", isUnfolded = true) =>
    createExchangesView().render(
      run,
      driver.driving(),
      { entries: [entry], unfolded: isUnfolded ? [entry] : [] },
      timeline,
    ).sequences[entry] ?? undefined;
  const lines = (entry = ""): string[] => {
    const { participants, arrows } = sequence(entry);
    return arrows.map((arrow) =>
      `${participants[arrow.from].name} > ${participants[arrow.to].name}: ${labelText(arrow)}`.replace(
        /<[\d.]+>/g,
        "",
      ),
    );
  };
  const draw = (entry: string): string[] => {
    enter(entry);
    return lines();
  };
  const go = (target: Target): void => {
    timeline.seek(target);
    timeline.goTowards(target, ALL);
  };
  const wait = (us: number): number => timeline.advance(run.world.nowUs + us, ALL);
  return { driver, timeline, run, enter, ids, sequence, lines, draw, go, wait };
}

it("has the steps that Elixir's tracer records, in each process's order", async () => {
  const { draw } = await open(SHOP);
  const recorded = read("recorded.txt").split("iex> ").slice(1);
  expect(recorded).toHaveLength(7);
  const sender = (line: string): string => line.split(" ")[0];
  for (const [entry, ...expected] of recorded.map((block) => block.trim().split("\n"))) {
    const drawn = draw(entry)
      .filter((line) => !line.includes(": state"))
      .map((line) => line.replace("spawn_link", "spawn"))
      .sort((a, b) => Number(sender(a) > sender(b)) - Number(sender(a) < sender(b)));
    expect.soft(drawn, entry).toEqual(expected);
  }
});

describe("an entry's diagram", () => {
  it("has what the entry caused, and nothing that the same servers did meanwhile", async () => {
    const { draw, timeline, ids, lines } = await open(`${SHOP}\n${START}\n${TICKER}`);
    expect(draw(`Process.sleep(9); ${SELL}; Process.sleep(9)`)).toEqual([
      'iex > Till: call {:sell, "tea", 3}',
      'Till > Ledger: cast {:book, "tea"}',
      "Till > iex: reply 3",
      "Till > Till: state: 0 → 3",
      'Ledger > Ledger: state: [] → ["tea"]',
    ]);
    expect(draw("Process.sleep(9)")).toEqual([]);
    expect(
      ids()
        .slice(1)
        .map((id) => timeline.exchanges.counts()[id]),
    ).toEqual(["3 messages", undefined]);
    expect(lines(ids()[0])).toContain("#PID > Ledger: call :items");
  });

  it("follows timers and sleeps after the answer, and marks a reply that comes too late", async () => {
    const { enter, ids, lines, wait, draw } = await open(`${SHOP}\n${START}`);
    enter("GenServer.call(Till, :slow, 5)", "Process.send_after(self(), :ring, 100)", "1");
    wait(200_000);
    expect(
      ids()
        .slice(1)
        .map((id) => lines(id)),
    ).toEqual([
      ["iex > Till: call :slow", "Till > iex: not delivered: reply :ok"],
      ["iex > iex: timer :ring"],
      [],
    ]);
    expect(draw("receive do: (any -> any)")).toEqual(["iex > iex: receive :ring"]);
  });

  it("passes a receive loop from entry to entry, however long it has run", async () => {
    const { draw } = await open(`defmodule Echo do
      def loop, do: (receive do: (from -> send(from, :echo)); loop())
    end
    Process.register(spawn(&Echo.loop/0), Echo)`);
    for (let round = 0; round < 20; round++)
      expect(draw("send(Echo, self()); receive do: (:echo -> :ok)")).toEqual([
        "iex > Echo: #PID",
        "Echo > iex: :echo",
      ]);
  });

  it("leaves out the runtime's processes, but not what they do for the entry", async () => {
    const { draw, wait } = await open("", { parameters: { nodes: 2 } });
    wait(500_000);
    expect(draw(":global.register_name(:me, self()); :telemetry.detach(1); IO.puts(1)")).toEqual([]);
    expect(draw("{:ok, t} = :timer.send_interval(20, :hi); Process.sleep(30); :timer.cancel(t)")).toEqual([
      "iex > iex: timer :hi",
    ]);
    expect(draw("Task.async_stream(1..2, &(&1 * 2), max_concurrency: 1) |> Stream.run()")).toEqual(
      [2, 4].flatMap((value) => [
        "iex > Task: spawn",
        `Task > iex: reply ${value}`,
        "Task > Task: exit :normal",
      ]),
    );
    expect(
      draw("me = self(); Node.spawn(hd(Node.list()), fn -> send(me, 1) end); Process.sleep(50)"),
    ).toEqual(["iex > #PID on n2: spawn", "#PID on n2 > iex: 1", "#PID on n2 > #PID on n2: exit :normal"]);
  });

  it("marks a message that the network has not delivered", async () => {
    const { draw, wait, timeline } = await open("", { parameters: { nodes: 2 } });
    wait(500_000);
    draw("far = Node.spawn(hd(Node.list()), fn -> Process.sleep(:infinity) end)");
    expect(draw("send(far, fn -> 1 end); Process.sleep(50)")).toEqual(["iex > #PID on n2: fn"]);
    expect(timeline.act({ kind: "cut_link", target: "n1-n2" }).ok).toBe(true);
    expect(draw("send(far, 2); Process.sleep(50)")).toEqual(["iex > #PID on n2: not delivered: 2"]);
  });

  it("does not take every pair that begins with a reference for a reply", async () => {
    const { draw } = await open("Process.register(spawn(fn -> Process.sleep(:infinity) end), Idle)");
    expect(draw("send(Idle, {make_ref(), :ping})")).toEqual(["iex > Idle: {#Reference, :ping}"]);
  });

  it("draws a Registry as one process", async () => {
    const { draw } = await open("");
    expect(draw("Registry.start_link(keys: :unique, name: Names)")).toEqual([
      "iex > Names: spawn_link",
      "Names > iex: ack {:ok, #PID}",
    ]);
    expect(draw("spawn(fn -> Registry.register(Names, 1, 2) end)").at(-1)).toBe(
      "#PID > Names: {:EXIT, #PID, :normal}",
    );
  });

  it("shows a large state by the parts that changed", async () => {
    const { draw } = await open(
      "Agent.start_link(fn -> %{stock: Map.new(1..99, &{&1, 0}), log: Enum.to_list(1..99)} end, name: A)",
    );
    const change = (body: string) => draw(`Agent.update(A, fn s -> ${body} end)`).slice(2);
    expect(change("put_in(s.stock[70], 1)")).toEqual(["A > A: state.stock[70]: 0 → 1"]);
    expect(change("%{s | log: s.log ++ [:last]}")).toEqual(["A > A: state.log: […] → […, :last]"]);
    expect(change("Map.new(Map.to_list(s))")).toEqual([]);
    expect(change("Map.delete(s, :log)")).toEqual(["A > A: state.log: removed"]);
  });

  it("folds a long exchange, and says where it stops keeping one", async () => {
    const { enter, sequence, timeline, ids, draw } = await open(`${SHOP}\n${START}`);
    enter("for _ <- 1..30, do: GenServer.call(Ledger, :items)");
    expect(sequence("", false)).toMatchObject({ fold: { at: 20, count: 32 }, isTruncated: false });
    expect([sequence("", false).arrows.length, sequence().arrows.length]).toEqual([28, 60]);
    enter("for _ <- 1..400, do: GenServer.call(Ledger, :items)");
    expect([sequence().arrows.length, sequence().isTruncated]).toEqual([500, true]);
    expect(timeline.exchanges.counts()[ids().at(-1)]).toBe("500+ messages");
    expect(draw(SELL)).toHaveLength(5);
  });

  it("does not count the runtime's hidden messages towards its limit", async () => {
    const { enter, sequence, draw } = await open(`${SHOP}\n${START}`);
    const hidden = "for _ <- 1..300, do: Application.started_applications()";
    expect(draw(`${hidden}; ${SELL}`)).toHaveLength(5);
    expect(sequence().isTruncated).toBe(false);
    enter(`${hidden}; for _ <- 1..260, do: GenServer.call(Ledger, :items)`);
    expect([sequence().arrows.length, sequence().isTruncated]).toEqual([500, true]);
  });

  it("is drawn for a kill too, also while an entry waits and after a replay", async () => {
    const { driver, run, timeline, wait, lines, go } = await open(`${SHOP}\n${START}`);
    const groups = () => {
      const shown = createConsoleView().render(run, driver.driving(), {}, timeline);
      return groupByEntry(shown.lines, shown.laterLines ?? []).slice(1);
    };
    driver.act({ kind: "console", target: "n1", text: "Process.sleep(50)" });
    wait(10_000);
    const us = run.world.nowUs;
    driver.act({
      kind: "kill_process",
      target: String(run.world.nodes[0].names.get("Elixir.Till")),
      reason: "kill",
    });
    go({ kind: "time", us });
    expect(groups().map(({ isLater }) => isLater)).toEqual([false, true]);
    wait(100_000);
    expect(groups()).toMatchObject([{ lines: [{ text: ":ok" }] }, { entry: { text: "You killed Till." } }]);
    expect(lines(groups()[1].id)).toEqual([
      "Till > Till: exit :killed",
      "Till > Shop: {:EXIT, #PID, :killed}",
      "Shop > Till: spawn_link",
      "Till > Shop: ack {:ok, #PID}",
      "Till > Till: state: 0",
    ]);
  });

  it("is kept for the newest entries", async () => {
    const { enter, sequence, ids, draw, timeline } = await open(`${SHOP}\n${START}`);
    const [script] = ids();
    enter(...Array.from({ length: 199 }, () => "1"));
    expect(sequence(script)).toBeDefined();
    expect(draw(SELL)).toHaveLength(5);
    expect([sequence(script), Object.values(timeline.exchanges.counts())]).toEqual([
      undefined,
      ["3 messages"],
    ]);
  });
});

describe("time travel", () => {
  const SOURCE = `${SHOP}\n${START}\n${TICKER}`;

  it("rewinds to an arrow, and keeps the diagram and the later entries", async () => {
    const { enter, ids, sequence, go, run, driver, timeline } = await open(SOURCE);
    enter(SELL);
    enter("GenServer.cast(Till, :jam)");
    const [entries, us] = [ids(), run.world.nowUs];
    const before = entries.map((id) => sequence(id));
    const total = () =>
      callbackStateOf(run.world.nodes[0].find(run.world.nodes[0].names.get("Elixir.Till"))).state;
    go({ kind: "event", ...parseEventId(before[1].arrows[2].event) });
    expect(total()).toBe(3);
    go({ kind: "event", ...parseEventId(before[1].arrows[0].event) });
    expect(total()).toBe(0);
    expect(sequence(entries[1]).arrows).toEqual(
      before[1].arrows.map((one, at) => (at === 0 ? one : { ...one, isLater: true })),
    );
    const { laterLines } = createConsoleView().render(run, driver.driving(), {}, timeline);
    expect(laterLines.slice(0, 2).map(({ text }) => text)).toEqual(["3", "GenServer.cast(Till, :jam)"]);
    go({ kind: "time", us });
    expect(entries.map((id) => sequence(id))).toEqual(before);
  });

  it("gives a fork the diagrams of a fresh run of its inputs, and the hash of a run without the observer", async () => {
    const { enter, ids, sequence, go, run, wait, timeline } = await open(SOURCE);
    enter("GenServer.call(Till, :slow)");
    const [main, midwayUs] = [timeline.branch, run.world.nowUs];
    enter("Process.sleep(5); GenServer.call(Till, :slow)");
    enter("GenServer.cast(Till, :jam)");
    const onMain = sequence();
    go({ kind: "time", us: midwayUs + 20_000 });
    enter(SELL);
    wait(50_000);
    const { scenario, seed, parameters, nowUs } = run.world;
    const inputs = run.world.givenInputs();
    const fresh = await open(SOURCE, { inputs });
    fresh.go({ kind: "time", us: nowUs });
    expect(ids().map((id) => sequence(id))).toEqual(fresh.ids().map((id) => fresh.sequence(id)));
    const bare = new Run({ scenario, seed, parameters, inputs, resources: {}, defects: [] });
    bare.advance(nowUs, ALL);
    expect(bare.world.hash()).toBe(run.world.hash());
    timeline.open(main);
    go({ kind: "moment", moment: main.frontier });
    expect(sequence()).toEqual(onMain);
  });
});
