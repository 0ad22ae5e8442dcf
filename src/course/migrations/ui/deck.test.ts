// A talk in a link: captions and moments are read as they were written, and a cut link loses only its end.
import { expect, test } from "vitest";
import { readDeck } from "./deck.ts";

const DECK =
  "1.2;Slow%3A_n3:partition-3-2?v=4%26seed=7%26lens=stage%26do=1:do:slow_node:n3=factor%7E10%3B2:kill:n1~J2;:partition-3-2?v=4%26seed=7%26lens=stage%26lock=time,seed~91";
const RUN = "#/run/partition-3-2?v=4&seed=7&lens=stage";
const SLIDES = [
  { caption: "Slow: n3", hash: `${RUN}&do=1:do:slow_node:n3=factor~10;2:kill:n1` },
  { caption: "", hash: `${RUN}&lock=time,seed` },
];

test("a link keeps the slides before the place where it was cut off", () => {
  for (let length = "1.2;".length; length <= DECK.length; length++) {
    const whole = Number(length >= DECK.lastIndexOf(";")) + Number(length === DECK.length);
    expect(readDeck(DECK.slice(0, length)).value).toEqual(
      SLIDES.map((slide, i) => (i < whole ? slide : null)),
    );
  }
});
