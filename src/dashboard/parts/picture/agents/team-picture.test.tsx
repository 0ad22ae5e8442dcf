// The discs of one agent's errors.
import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { chooseErrorScale, DIGITS_SCALE, ErrorCells } from "./team-picture.tsx";

test("a figure is written only in a disc that holds it, and only a high one is drawn as trouble", () => {
  const errors = [0, 1, 8, 10, 11, 19, 20, 100, null, 0];
  const markup = renderToStaticMarkup(
    <ErrorCells errors={errors} scale={DIGITS_SCALE} isWorking width={380} height={56} />,
  );
  expect(markup.match(/(?<=>)\d+%/g)).toEqual(["19%", "20%", "100%"]);
  const discsOf = (kind: string) =>
    new RegExp(`errors-${kind}" d="([^"]*)"`).exec(markup)?.[1].match(/M/g)?.length;
  expect([discsOf("low"), discsOf("high")]).toEqual([5, 2]);
});

test.each([
  [380, 24],
  [200, 36],
  [200, 13],
])("every amber disc has its figure in a row of %i by %i pixels", (width, height) => {
  const errors = [20, 55, 100, 3, 0, 0, 0, 0, 0, 0];
  const markup = renderToStaticMarkup(
    <ErrorCells {...{ errors, width, height }} scale={DIGITS_SCALE} isWorking />,
  );
  expect(markup.match(/(?<=>)\d+/g)).toEqual(["20", "55", "100"]);
});

test("the discs of a table that is hard to learn differ in size and colour, and those of an easy one stay large", () => {
  const errors = [100, 100, 28, 41, 62, 100];
  const scale = chooseErrorScale(errors);
  const markup = renderToStaticMarkup(
    <ErrorCells {...{ errors, scale }} isWorking width={380} height={56} />,
  );
  const radiiOf = (kind: string) =>
    new Set(new RegExp(`errors-${kind}" d="([^"]*)"`).exec(markup)?.[1].match(/(?<=a)[\d.]+/g)).size;
  expect([radiiOf("low"), radiiOf("high")]).toEqual([3, 1]);
  expect(chooseErrorScale([0, 4, 9, 12, 60, null])).toEqual(DIGITS_SCALE);
});
