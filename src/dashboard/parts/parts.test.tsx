// The page parts, as a user operates them.
// @vitest-environment happy-dom
import { cleanup, fireEvent, render, screen } from "@testing-library/react";
import { afterEach, describe, expect, test, vi } from "vitest";
import { CommandSelect } from "./command-select.tsx";
import { Form } from "./form.tsx";
import { type Field, parseField } from "./form-fields.ts";
import { BarChart } from "./panels.tsx";
import { sparklinePath } from "./stat-cards.tsx";
import { type Column, Table } from "./table.tsx";
import { TimeSeries } from "./time-series.tsx";

afterEach(cleanup);

const rowTexts = () =>
  screen
    .getAllByRole("row")
    .slice(1)
    .map((row) => row.textContent.replaceAll("\u00a0", " "));
const press = (element: Element, ...keys: string[]) => {
  for (const key of keys) fireEvent.keyDown(element, { key });
};

test("a sparkline starts at zero and leaves gaps", () => {
  expect(sparklinePath([5, 10, null, 0, Number.NaN])).toBe("M0 10L25 0M75 20");
  expect(sparklinePath([0, 0])).toBe("M0 20L100 20");
  expect(sparklinePath([])).toBe("");
});

test("a select of commands runs only the one that is chosen when its button is pressed", () => {
  const onRun = vi.fn();
  render(<CommandSelect label="Slide" options={["a", "b"].map((id) => [id, id])} verb="Add" onRun={onRun} />);
  fireEvent.click(screen.getByRole("button"));
  for (const value of ["a", "b"]) fireEvent.change(screen.getByLabelText("Slide"), { target: { value } });
  fireEvent.click(screen.getByRole("button"));
  expect(onRun.mock.calls).toEqual([["b"]]);
});

describe("Table", () => {
  type Row = readonly [name: string, score: number | null];
  const columns: Column<Row>[] = [
    { title: "Name", value: ([name]) => name },
    { title: "Score", value: ([, score]) => score, numeric: true },
  ];
  const rows: Row[] = [
    ["n10", 1],
    ["n3", null],
    ["n2", 5],
  ];
  const table = { label: "T", columns, rowId: ([name]: Row) => name, empty: "None" };

  test("sorts names naturally and numbers largest first, with missing values last", () => {
    render(<Table {...table} rows={rows} />);
    const sortedBy = (name: string) => fireEvent.click(screen.getByRole("button", { name })) && rowTexts();
    expect(sortedBy("Name")).toEqual(["n25", "n3–", "n101"]);
    expect(sortedBy("Score")).toEqual(["n25", "n101", "n3–"]);
    expect(sortedBy("Score")).toEqual(["n101", "n25", "n3–"]);
  });

  test("keeps the keyboard on its row when the rows are reordered", () => {
    const onSelect = vi.fn();
    const { rerender } = render(<Table {...table} rows={rows} onSelect={onSelect} />);
    press(screen.getByRole("grid"), "ArrowDown");
    rerender(<Table {...table} rows={rows.toReversed()} onSelect={onSelect} />);
    press(screen.getByRole("grid"), "Enter");
    expect(onSelect).toHaveBeenCalledWith(["n10", 1]);
  });
});

test("charts offer their values as a table", () => {
  render(
    <>
      <TimeSeries
        title="A"
        unit=""
        timeS={[1]}
        lines={{ mean: [5] }}
        baselines={{ control: [3] }}
        markers={[{ atS: 1, label: "v2" }]}
      />
      <BarChart title="B" category="agent" unit="%" bars={[{ label: "first", value: 93 }]} />
    </>,
  );
  for (const button of screen.getAllByRole("button", { name: /Show as table/ })) fireEvent.click(button);
  expect(rowTexts()).toEqual(["1.0 s53v2", "agentvalue", "first93%"]);
});

describe("Form", () => {
  const nodes: Field = { name: "nodes", label: "Nodes", type: "integer", min: 1, max: 20 };
  const fields: Field[] = [
    nodes,
    { name: "batch", label: "Batch", type: "choice", choices: [32, 128] },
    { name: "faults", label: "Faults", type: "boolean" },
  ];
  const form = { label: "F", fields, submitLabel: "Apply", values: { nodes: 5, batch: 32, faults: false } };
  const type = (label: string, value: string) =>
    fireEvent.change(screen.getByLabelText(label), { target: { value } });

  test.each(["", " ", "0", "21", "2.5", "0x10", "1e999", "five"])("refuses %j as a node count", (text) => {
    expect(parseField(nodes, text)).toEqual({ error: "Enter a whole number, 1 to 20." });
  });

  test("submits typed values only when all are valid", () => {
    const onSubmit = vi.fn();
    render(<Form {...form} onSubmit={onSubmit} />);
    type("Nodes", "99");
    type("Batch", "128");
    fireEvent.click(screen.getByLabelText("Faults"));
    fireEvent.submit(screen.getByRole("form"));
    expect(screen.getByRole("alert").textContent).toBe("Enter a whole number, 1 to 20.");
    expect(document.activeElement).toBe(screen.getByLabelText("Nodes"));
    type("Nodes", "5");
    fireEvent.submit(screen.getByRole("form"));
    expect(onSubmit.mock.calls).toEqual([
      [
        { nodes: 5, batch: 128, faults: true },
        { batch: 128, faults: true },
      ],
    ]);
  });

  test("keeps the edits when the caller refuses them", () => {
    render(<Form {...form} onSubmit={() => "The config server is down."} />);
    type("Nodes", "7");
    fireEvent.submit(screen.getByRole("form"));
    expect(screen.getByRole("alert").textContent).toBe("The config server is down.");
    expect(screen.getByLabelText<HTMLInputElement>("Nodes").value).toBe("7");
  });
});
