// @vitest-environment happy-dom
// Declared panels, and the rule that scenarios have no others.

import { globSync, readFileSync } from "node:fs";
import { cleanup, fireEvent, render, screen } from "@testing-library/react";
import { afterEach, expect, test, vi } from "vitest";
import { loadFaults } from "#worker/load-faults.ts";
import { SessionProvider } from "../state/session-context.tsx";
import { defineTable, flagCell, formatCell, listActionForms } from "./panel-types.ts";
import { PanelSections, Panels } from "./panels.tsx";

afterEach(cleanup);

const declareWaits = (rows, onSelect = vi.fn()) => ({
  title: "Waits",
  table: defineTable({
    rows,
    id: ({ name }) => name,
    onSelect,
    columns: {
      Name: ({ name }) => flagCell(name, name === "b"),
      Wait: ({ ms }) => formatCell(ms, (value) => `${value} ms`),
    },
    empty: "Nobody waits.",
  }),
});

test("a table sorts by its numbers and not by their text, flags cells, and hands back the selected row", () => {
  const rows = [
    { name: "a", ms: 0.25 },
    { name: "b", ms: null },
    { name: "c", ms: 0.3 },
  ];
  const onSelect = vi.fn();
  render(<Panels of={[false, [declareWaits(rows, onSelect), null]]} />);
  fireEvent.click(screen.getByRole("button", { name: /Wait/ }));
  const shown = screen.getAllByRole("row").slice(1);
  expect(shown.map((row) => row.textContent)).toEqual(["c0.3 ms", "a0.25 ms", "b–"]);
  expect([...document.querySelectorAll(".error-text")].map((cell) => cell.textContent)).toEqual(["b"]);
  fireEvent.click(shown[0]);
  expect(onSelect).toHaveBeenCalledExactlyOnceWith(rows[2]);
});

test("a column widens for a longer text, and stays that wide", () => {
  const { rerender } = render(null);
  const widths = ["a", "a rather long name", "a"].map((name) => {
    rerender(<Panels of={[declareWaits([{ name, ms: 1 }])]} />);
    return Number.parseInt(document.querySelector("col").style.width, 10);
  });
  expect(widths[1]).toBeGreaterThan(widths[0]);
  expect(widths[2]).toBe(widths[1]);
});

test("a folded section is not computed", () => {
  const list = vi.fn(() => [declareWaits([])]);
  render(<PanelSections of={{ Folded: list }} />);
  expect(list).not.toHaveBeenCalled();
  const details = document.querySelector("details");
  details.open = true;
  fireEvent(details, new Event("toggle"));
  expect(screen.getByText("Nobody waits.")).toBeDefined();
});

test("an action's form has the action's fields, refuses a bad value by name, and gives the action", async () => {
  const act = vi.fn();
  const controls = listActionForms(
    { set_bid: "Bid" },
    { targets: ["agent_01", "agent_02"], values: { percent: 80 } },
  );
  render(
    <SessionProvider session={{ act }}>
      <Panels of={[{ title: "Bidders", controls }]} />
    </SessionProvider>,
  );
  fireEvent.click(screen.getByRole("button", { name: "Bid…" }));
  const bid = await screen.findByLabelText("Bid (%)", {}, { timeout: 60_000 });
  expect(bid.value).toBe("80");
  const apply = (value) => {
    fireEvent.change(bid, { target: { value } });
    fireEvent.submit(bid.form);
  };
  fireEvent.change(screen.getByLabelText("Target agent"), { target: { value: "agent_02" } });
  apply("lots");
  expect(screen.getByRole("alert").textContent).toMatch(/percent|Bid/);
  expect(act).not.toHaveBeenCalled();
  apply("150");
  expect(act).toHaveBeenCalledExactlyOnceWith({ kind: "set_bid", target: "agent_02", percent: 150 });
  expect([bid.value, screen.getByLabelText("Target agent").value]).toEqual(["150", "agent_02"]);
});

const SOURCES = globSync("src/scenarios/*/ui/**/*.{ts,tsx}")
  .filter((path) => !path.includes(".test."))
  .map((path) => ({ path: path.replaceAll("\\", "/"), text: readFileSync(path, "utf8") }));

test("there is a form for every action that a scenario's panels name", async () => {
  const facade = await loadFaults();
  const kinds = SOURCES.flatMap(({ text }) => [...text.matchAll(/listActionForms\(\s*\{([^}]*)\}/g)]).flatMap(
    ([, labels]) => labels.match(/\w+(?=: ")/g),
  );
  expect(kinds).toContain("turn_replica");
  expect(kinds.filter((kind) => facade.findAction(kind) === undefined)).toEqual([]);
});

/** Tools with which a user enters something of their own. */
const OWN_MARKUP = [
  "boosting/ui/data/",
  "learning-together/ui/drawing-card.tsx",
  "serving/ui/prediction-card.tsx",
  "serving/ui/row-input.tsx",
  "black-box/ui/space-form.tsx",
  "black-box/ui/trials-page.tsx",
  "own-tree/ui/import-card.tsx",
  "own-tree/ui/process-editor.tsx",
  "alerts/ui/incident/",
];

test("no scenario lays out cards, tables, charts or forms of its own", () => {
  const markup =
    /<(Table|PlainTable|StatCards|TimeSeries|ScoreSeries|BarChart|XyChart|Chart|ChartFigure|Form|table|dl|form|select)[\s>=]|<Card\s+title/;
  const own = SOURCES.filter(({ text }) => markup.test(text)).map(({ path }) => path);
  expect(own.filter((path) => !OWN_MARKUP.some((part) => path.includes(part)))).toEqual([]);
  expect(OWN_MARKUP.filter((part) => !own.some((path) => path.includes(part)))).toEqual([]);
});
