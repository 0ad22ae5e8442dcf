// The discs of one agent's errors.
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { ErrorCells } from "./error-cells.tsx";

test("a figure is written only in a disc that holds it, and only a high one is drawn as trouble", () => {
  const errors = [0, 1, 8, 10, 11, 19, 20, 100, null, 0];
  const markup = renderToStaticMarkup(<ErrorCells errors={errors} isWorking width={380} height={56} />);
  expect(markup.match(/(?<=>)\d+%/g)).toEqual(["19%", "20%", "100%"]);
  const discsOf = (kind: string) =>
    new RegExp(`errors-${kind}" d="([^"]*)"`).exec(markup)?.[1].match(/M/g)?.length;
  expect([discsOf("low"), discsOf("high")]).toEqual([5, 2]);
});
