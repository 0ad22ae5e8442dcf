// @vitest-environment happy-dom
// @module-tag slow
import { renderToStaticMarkup } from "react-dom/server";
import { describe, expect, test, vi } from "vitest";
import type { Diagnosis, Moment, TreeProcess, UnsupervisedProcess } from "#elixir/diagnosis/report.ts";
import { openFigure } from "#testing/testkit/figure-run.ts";
import { exampleRun } from "#worker/diagnosis/examples.ts";
import type { TopicInput, TopicParts } from "../../../parts/picture/contract.ts";
import { PictureWidth } from "../../../parts/picture/picture.tsx";
import { topicOfDiagnosis } from "./diagnosis-topic.tsx";
import { reportOf } from "./report.ts";
import { flattened, layOutTree } from "./tree-panel.tsx";

const EMPTY = {
  findings: [],
  tree: [],
  unsupervised: [],
  servers: [],
  leaks: [],
  failures: [],
  metrics: { testsNotPassed: 0 },
} as unknown as Diagnosis;
const MOMENT: Moment = { run: "application", seed: 1, parameters: { nodes: 1 }, atUs: 500, events: 9 };

const node = (name: string, children?: readonly TreeProcess[]): TreeProcess => ({
  pid: name,
  name,
  isSupervisor: children !== undefined,
  children: children ?? [],
});

const loose = (line: number, moment = MOMENT): UnsupervisedProcess => ({
  file: "lib/<b>a</b>.ex",
  line,
  pid: `<n1.${line}>`,
  name: "",
  call: "Task.start",
  count: 1,
  moment,
  startedBy: { pid: "<n1.1>", name: "A" },
  whenKilled: { noticedBy: [], alsoDied: [], cameBack: false },
});

function open(
  diagnosis: Partial<Diagnosis>,
  assigns: Partial<TopicInput<"diagnosis">["assigns"]> = {},
  awaitsTests = false,
  invariants = {},
) {
  const commands = { act: vi.fn(), plan: vi.fn(), rerun: vi.fn(), reopen: vi.fn() };
  const parts = topicOfDiagnosis(
    { ...EMPTY, ...diagnosis },
    commands.reopen,
    awaitsTests,
  )({
    ...commands,
    run: { scenario: "elixir-application", seed: 1, parameters: { nodes: 1 }, nowUs: 1_000, invariants },
    assigns: { killed: [], outside: [], worker: null, firstInputUs: null, ...assigns },
    drawTimeUs: () => 0,
  } as unknown as TopicInput<"diagnosis">) as TopicParts;
  return { ...parts, ...commands };
}

test("nothing is called clean while the open run's test fails, or one of the diagnosis did not pass", () => {
  const invariants = { tests_pass: { violation: { text: "test counts: left: 1; right: 2" } } };
  expect(open({}).outcome.tone).toBe("good");
  expect(open({}, {}, false, invariants).outcome).toMatchObject({
    tone: "bad",
    text: "This run fails: test counts: left: 1; right: 2.",
  });
  expect(open({ metrics: { testsNotPassed: 2 } }).outcome).toMatchObject({
    tone: "warning",
    text: "2 tests did not pass.",
  });
});

function labelsOf({ picture }: Pick<TopicParts, "picture">, width = 900): readonly string[] {
  const holder = document.createElement("div");
  holder.innerHTML = renderToStaticMarkup(<PictureWidth value={width}>{picture}</PictureWidth>);
  return [...holder.querySelectorAll("text")].map(({ textContent }) => textContent);
}

test.each([5, 7])(
  "a large tree fits into %i columns, counts every process and keeps the wanted one",
  (columns) => {
    const workers = (prefix: string) => Array.from({ length: 9 }, (_, index) => node(`${prefix}${index}`));
    const deep = node("D", [node("E", [node("F", [node("G", workers("g"))])])]);
    const { tree } = reportOf({
      ...EMPTY,
      tree: [node("Root", [...workers("a"), node("B", workers("b")), deep])],
    });
    const wanted = tree.findIndex(({ label }) => label === "b4");
    const layout = layOutTree(tree, columns, [wanted], wanted);
    const placed = flattened(layout.roots);
    expect(layout.columns).toBeLessThanOrEqual(columns);
    expect(placed.reduce((sum, { shape, hidden }) => sum + hidden + Number(shape !== "rest"), 0)).toBe(
      tree.length,
    );
    expect(placed.at(-1)).toMatchObject({ index: wanted, shape: "worker" });
  },
);

test("of many unsupervised processes the killed one is drawn, and file names stay text", () => {
  const unsupervised = [11, 12, 13, 14, 15].map((line) => loose(line));
  const killed = [
    {
      pid: "<n1.15>",
      label: "",
      atUs: 600,
      isBack: false,
      hasSuccessor: true,
      noticed: [{ pid: "<n1.2>", label: "Elixir.Watcher" }],
    },
  ];
  const topic = open({ unsupervised }, { killed, firstInputUs: 600 });
  expect(topic.outcome.text).toBe(
    "The process from lib/<b>a</b>.ex:15 was killed: Watcher noticed, and it has not come back.",
  );
  for (const width of [900, 360])
    expect(labelsOf(topic, width)).toEqual(
      expect.arrayContaining(["lib/<b>a</b>.ex:15", "stays down", "and 2 more in the list"]),
    );
});

describe("the button", () => {
  const kill = { kind: "kill_process", target: "<n1.11>", reason: "kill" };
  const inputs = [{ atUs: 501, action: kill }];
  const press = (...given: Parameters<typeof open>) => {
    const topic = open(...given);
    topic.action.onPress?.();
    return topic;
  };

  test("kills a living process now, and goes back to one that has ended", () => {
    expect(press({ unsupervised: [loose(11)] }, { outside: ["<n1.11>"] }).act).toHaveBeenCalledWith(kill);
    expect(press({ unsupervised: [loose(11)] }).plan).toHaveBeenCalledWith(inputs);
  });

  test("does not trust a pid of another run, or after an earlier input", () => {
    for (const change of [{ run: "test" }, { seed: 2 }, { parameters: { nodes: 3 } }]) {
      const other = { ...MOMENT, ...change };
      const { reopen } = press({ unsupervised: [loose(11, other)] }, { outside: ["<n1.11>"] });
      expect(reopen).toHaveBeenCalledWith(other, inputs);
    }
    expect(
      press({ unsupervised: [loose(11)] }, { outside: ["<n1.11>"], firstInputUs: 9 }).reopen,
    ).toHaveBeenCalledWith(MOMENT, inputs);
  });

  test("has nothing to crash in a library without findings", () => {
    expect(open({})).toMatchObject({
      outcome: { tone: "good" },
      action: { label: "No process to crash", onPress: undefined },
    });
  });
});

test("before its tests have run, a project shows its findings and is not called clean", () => {
  expect(open({ unsupervised: [loose(4)] }, {}, true).outcome.text).toBe("1 process has no supervisor.");
  const clean = open({}, {}, true);
  expect(clean.outcome.tone).toBe("pending");
  expect(labelsOf(clean)).toContain("The tests are running");
});

test("the headline counts as many unsupervised starts as the list", () => {
  const findings = [true, false, false].map((observed, line) => ({
    kind: "unsupervised",
    file: "a.ex",
    line,
    observed,
  }));
  expect(open({ findings, unsupervised: [loose(0)] }).outcome.text).toBe(
    "3 lines start a process without a supervisor (1 observed).",
  );
});

test("a project that does not start says why", () => {
  expect(open({ failures: ["the application did not start:\n  no database"] }).outcome).toMatchObject({
    tone: "bad",
    text: "The application did not start: no database.",
  });
});

test("in the example shop, each press kills another unsupervised process for good", async () => {
  const figure = await openFigure({
    ...exampleRun("example-shop"),
    page: "diagnosis",
    seed: 1,
    startUs: 1_000_000,
  });
  expect(figure.read().outcome.text).toMatch(
    /^One GenServer holds up \d+ callers, 3 kinds of process have no supervisor/,
  );
  for (const file of ["cart", "checkout", "mailer"])
    expect((await figure.press(200_000)).outcome.text).toMatch(
      new RegExp(`lib/shop/${file}.ex:\\d+ was killed: nobody noticed, and it has not come back`),
    );
});

test("a server that is registered under a tuple is labelled by its last element", () => {
  const tree = [node("Root", [node("{:production, :config_server}")])];
  expect(labelsOf(open({ tree }))).toContain("config_server");
  const crowd = [..."abcdef"].map((key) => node(`App.Config.GenServer[{:production, :${key}_server}]`));
  expect(labelsOf(open({ tree: [node("Root", crowd)] }))).toContain("c_server");
});

test("no label reads as a count, and an unsupervised server has its name", () => {
  const workers = ['App.Order["a.b"]', "App.Cart[{:user, 7}]"].map((name) => node(name));
  const startedBy = { pid: "<n1.5>", name: "the application's start" };
  const unsupervised = [{ ...loose(4), name: "App.Audit", call: "GenServer.start", startedBy }];
  const labels = labelsOf(open({ tree: [node("Root", [...workers, node("App.Tasks", [])])], unsupervised }));
  expect(labels).toEqual(
    expect.arrayContaining(['Order "a.b"', "Cart 7", "server", "App.Audit", "started by the application"]),
  );
  expect(labels).not.toContain("0");
});

test("in the repaired shop, the killed process comes back", async () => {
  const run = exampleRun("example-shop-repaired");
  const figure = await openFigure({ ...run, page: "diagnosis", seed: 1, startUs: 1_000_000 });
  expect((await figure.press(200_000)).outcome.text).toMatch(/Supervisor noticed, and restarted it/);
});
