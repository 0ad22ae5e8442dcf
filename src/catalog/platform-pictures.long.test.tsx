// @vitest-environment happy-dom
// The pictures of the platform's features on real runs: they do not repeat their sentence, and they fit a phone.

import { renderToStaticMarkup } from "react-dom/server";
import { expect, test } from "vitest";
import { SECOND_US } from "#beam/base/index.ts";
import { PictureWidth } from "#dashboard/parts/picture/picture.tsx";
import { type FigureReading, openFigure } from "#testing/testkit/figure-run.ts";

const LONG = { timeout: 120_000 };

function labelsOf({ picture }: FigureReading, width: number) {
  const markup = renderToStaticMarkup(<PictureWidth value={width}>{picture}</PictureWidth>);
  return [...markup.matchAll(/<text [^>]*font-size="([\d.]+)"[^>]*>([^<]+)/g)].map(([, size, text]) => ({
    size: Number(size),
    text,
  }));
}

const textOf = (reading: FigureReading): string =>
  labelsOf(reading, 960)
    .map(({ text }) => text)
    .join(" | ");

test(
  "boosting tells the takeover once, and its picture shows that the trees are still the same",
  LONG,
  async () => {
    const figure = await openFigure({ scenario: "boosting", startUs: 6 * SECOND_US });
    expect(textOf(figure.read())).toContain("The trees are exactly those that one machine grows");
    const after = await figure.press(5 * SECOND_US);
    expect(after.outcome.text).toMatch(/(took over|stood in) .* the model is still exactly/);
    expect(textOf(after)).toMatch(/\d rounds? trained since the takeover at/);
    expect(textOf(after)).not.toContain("agents took over");
    expect(textOf(after).match(/The trees are exactly/g)).toHaveLength(1);
  },
);

test("the compute market tells the overbidder's loss once", LONG, async () => {
  const figure = await openFigure({ scenario: "compute-market", startUs: SECOND_US });
  const after = await figure.press(9 * SECOND_US);
  const [, loss] = /it has (.+) credits less surplus/.exec(after.outcome.text);
  expect(textOf(after)).toContain("with truthful bids");
  expect(textOf(after)).not.toContain(`${loss} credits`);
});

// A phone draws the smallest label at 10 px or more, and keeps that scale afterwards. At size 11, the picture needs 328 px.
test("weighted voting fits a phone at every moment of its votes", LONG, async () => {
  const figure = await openFigure({ scenario: "weighted-voting", startUs: 0 });
  const small = new Set<string>();
  for (let step = 1; step <= 110; step++) {
    if (step === 91) await figure.press(1);
    for (const { size, text } of labelsOf(figure.seek((step * SECOND_US) / 10), 360))
      if (size < 11) small.add(`${text}: ${size}`);
  }
  expect(figure.read().outcome.text).toContain("the cap cut that");
  expect([...small]).toEqual([]);
});
