import { renderToStaticMarkup } from "react-dom/server";
import { expect, it } from "vitest";
import { PlainTable } from "./plain-table.tsx";

it("marks column and row headers, and keeps a hidden caption for screen readers", () => {
  const columns = [
    { title: "Name", cell: (name) => name },
    { title: "Rank", cell: (_, index) => index + 1, className: "number", cellClassName: "muted" },
  ];
  const table = <PlainTable caption="Agents" hidesCaption columns={columns} rows={["<a>"]} rowId={String} />;
  expect(renderToStaticMarkup(table)).toBe(
    '<table><caption class="visually-hidden">Agents</caption>' +
      '<thead><tr><th scope="col">Name</th><th scope="col" class="number">Rank</th></tr></thead>' +
      '<tbody><tr><th scope="row">&lt;a&gt;</th><td class="number muted">1</td></tr></tbody></table>',
  );
});

it("can do without row headers, and puts a column's data attributes on all its cells", () => {
  const columns = [{ title: <b>Age</b>, cell: String, data: { "data-type": "number" } }];
  expect(
    renderToStaticMarkup(<PlainTable hasRowHeaders={false} columns={columns} rows={[7]} rowId={String} />),
  ).toBe(
    '<table><thead><tr><th scope="col" data-type="number"><b>Age</b></th></tr></thead>' +
      '<tbody><tr><td data-type="number">7</td></tr></tbody></table>',
  );
});

it("has an empty corner for a column without a title, and no heading row if none has one", () => {
  const markup = (title) =>
    renderToStaticMarkup(
      <PlainTable
        label="Votes"
        columns={[{ cell: String }, { title, cell: String }]}
        rows={[]}
        rowId={String}
      />,
    );
  expect(markup("For")).toContain('<thead><tr><td></td><th scope="col">For</th></tr></thead>');
  expect(markup(undefined)).toBe('<table aria-label="Votes"><tbody></tbody></table>');
});
