import { expect, it } from "vitest";
import { openOnTable } from "#testing/testkit/sim/run-on-table.ts";
import { summaryLines, tableResultLines } from "./summary-text.ts";

it("writes facts, times, lists and tables", () => {
  const summary = {
    isRunning: true,
    accuracy: 0.956789,
    events: 1_234_567,
    running: ["Blog.Repo", "agent_01"],
    notes: [],
    alerts: [
      { rule: "node_down", firedAtUs: 1_309_102, resolvedAtUs: null },
      { rule: "slow", firedAtUs: 2_000_000, resolvedAtUs: 12_500_000 },
    ],
    impacts: [{ id: "Cache", by: { "Blog.Repo": 2 } }],
  };
  expect(summaryLines(summary)).toEqual([
    "is running: yes",
    "accuracy: 0.9568",
    "events: 1234567",
    "running: Blog.Repo, agent_01",
    "notes: none",
    "alerts:",
    "  rule       fired at    resolved at",
    "  node_down  1.309102 s  none",
    "  slow       2 s         12.5 s",
    "impacts:",
    "  - id: Cache",
    "    by:",
    "      Blog.Repo: 2",
  ]);
});

it("says how much of a long list it leaves out", () => {
  const lines = summaryLines({ rows: Array.from({ length: 25 }, (_, i) => ({ i })) });
  expect(lines).toHaveLength(23);
  expect(lines.at(-1)).toContain("5 more");
});

it("wraps the lists of a table that would be too wide for a terminal, and loses no item", () => {
  const names = Array.from({ length: 12 }, (_, i) => `Blog.Search.Worker${i}`);
  const impacts = [
    { id: "Blog.Supervisor", restarts: [], stops: names, outcome: "application_down" },
    { id: "Blog.Search", restarts: names.slice(0, 3), stops: [], outcome: "survives" },
  ];
  const [, header, ...rows] = summaryLines({ impacts });
  expect(Math.max(...rows.map(({ length }) => length))).toBeLessThanOrEqual(120);
  const cellsBetween = (from: string, to: string): string[] =>
    rows.map((row) => row.slice(header.indexOf(from), header.indexOf(to)).trim()).filter(Boolean);
  expect(cellsBetween("restarts", "stops").join(" ")).toBe(`none ${names.slice(0, 3).join(", ")}`);
  expect(cellsBetween("stops", "outcome").join(" ")).toBe(`${names.join(", ")} none`);
});

it("keeps control characters out of the terminal", () => {
  expect(summaryLines({ "a\nb": "\u001b[2J" })).toEqual(["a\\u000ab: \\u001b[2J"]);
});

it("keeps the unit of times that it cannot convert", () => {
  expect(summaryLines({ latencyUs: { median: 1_500 } })).toEqual(["latency (µs):", "  median: 1500"]);
});

it("opens a table's summary with the report, and calls R² by its name", () => {
  const run = openOnTable("platform", { nodes: 1, target: "body_mass_g" });
  const summarize = () => run.world.scenario.summarize(run.world.nodes, run.world);
  expect(tableResultLines(summarize())).toContain("Note: Rows left out for having no target: 2.");
  run.advance(2_000_000, Number.POSITIVE_INFINITY);
  const text = summaryLines(summarize()).join("\n");
  expect(text).toMatch(/^Scores of agent_01 .*\n +model +linear +dummy\n +R² /);
  expect(text).toMatch(/\nR²: [\d.]+\nbaseline R²: /);
  // The objective on validation scores has one name for every metric.
  expect(text.match(/.*(accuracy|verdict).*/gi)).toEqual(["  - id: accuracy", "    title: Accuracy"]);
  expect(tableResultLines(summarize()).join("\n")).toMatch(
    /^R² .*\nBaselines: dummy .*, linear .*\nThe model .*\nNote: /,
  );
});

it.each([
  ["edge", "devices"],
  ["federated", "federated"],
  ["learning-together", "together"],
  ["compute-market", "economy"],
])("names a regression's scores r2 in the summary and in the section of %s", (feature, section) => {
  const run = openOnTable("platform", { nodes: 4, target: "body_mass_g", with: feature });
  run.advance(1_000_000, Number.POSITIVE_INFINITY);
  const summary = run.world.scenario.summarize(run.world.nodes, run.world);
  expect(summary).toMatchObject({ r2: expect.any(Number), baselineR2: expect.any(Number) });
  expect(JSON.stringify(summary[section])).toContain('"r2":');
  expect(JSON.stringify(summary)).not.toMatch(/"\w*accuracy":/i);
});
