// What each press of a clicker does, forwards and backwards.
import { expect, test, vi } from "vitest";
import { createStore } from "zustand/vanilla";
import { Deck } from "./deck.ts";

const figure = { kind: "figure" };
const prediction = { kind: "predict", question: { kind: "one" }, figure };
const SLIDES = [
  { blocks: [] },
  { blocks: [prediction] },
  { blocks: [figure], prediction },
  { blocks: [{ kind: "figure", goal: {} }] },
];

function placeOf(deck) {
  const { index, presses } = deck.store.getState();
  return `${index}.${presses[index]}`;
}

function press(deck, direction, count) {
  return Array.from({ length: count }, () => {
    deck[direction]();
    return placeOf(deck);
  }).join(" ");
}

test("each press gives one cue or turns one slide, and Back undoes the presses one by one", () => {
  const deck = new Deck(SLIDES, 0);
  expect(press(deck, "next", 7)).toBe("1.0 2.0 2.1 3.0 3.1 3.2 3.2");
  expect(press(deck, "back", 7)).toBe("3.1 3.0 2.1 2.0 1.0 0.0 0.0");
});

test("a live class is asked before the figure, and its reveal plays that figure", () => {
  const deck = new Deck(SLIDES, 1);
  deck.store.setState({ canAsk: true });
  expect(press(deck, "next", 1)).toBe("1.1");
  deck.answer(1);
  expect(placeOf(deck)).toBe("2.1");
});

test("a figure that was played by hand is not played again, and a press while it plays shows its end", () => {
  const deck = new Deck(SLIDES, 2);
  const store = createStore(() => ({ isPlaying: true, spec: { endUs: 5 } }));
  const seek = vi.fn(() => store.setState({ isPlaying: false }));
  deck.connect(2).attach({ store, seek });
  deck.connect(2).onPlayedByHand();
  expect(press(deck, "next", 2)).toBe("2.1 3.0");
  expect(seek.mock.calls).toEqual([[5]]);
});

test("a press waits while the result of a played figure is being computed", () => {
  const deck = new Deck(SLIDES, 2);
  const store = createStore(() => ({ isPlaying: false, targetUs: 5 }));
  deck.connect(2).attach({ store });
  expect(press(deck, "next", 2)).toBe("2.1 2.1");
  store.setState({ targetUs: undefined });
  expect(press(deck, "next", 1)).toBe("3.0");
});

test("a slide that was played waits for each of its results, and Back still works", () => {
  const deck = new Deck(SLIDES, 2);
  const releases = [deck.connect(2).hold(), deck.connect(2).hold()];
  deck.connect(3).hold();
  expect([press(deck, "next", 2), press(deck, "back", 1), press(deck, "next", 1)]).toEqual([
    "2.1 2.1",
    "2.0",
    "2.1",
  ]);
  const places = releases.map((release) => {
    release();
    return press(deck, "next", 1);
  });
  expect(places).toEqual(["2.1", "3.0"]);
});

test("a press runs edited code before it plays the solution", () => {
  const deck = new Deck(SLIDES, 3);
  deck.next();
  const run = vi.fn(() => withdraw());
  const withdraw = deck.connect(3).offerRun(run);
  expect([press(deck, "next", 2), run.mock.calls.length]).toEqual(["3.1 3.2", 1]);
});

test("an address beyond the last slide opens that slide, and the next figure is found past other slides", () => {
  const deck = new Deck(SLIDES, 99);
  expect(placeOf(deck)).toBe("3.0");
  expect([0, 2, 3].map((index) => deck.findNextFigure(index))).toEqual([2, 3, -1]);
});
