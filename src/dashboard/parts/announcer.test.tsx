// What a screen reader hears of the cards, and where the focus goes when its control disappears.
// @vitest-environment happy-dom

import { act, type ReactNode } from "react";
import { createRoot } from "react-dom/client";
import { afterEach, expect, test, vi } from "vitest";
import { rescueFocus } from "../shell/shell.tsx";
import { Announcer, useHasSpokenCards } from "./announcer.tsx";
import { type StoryCard, StoryCards } from "./story-cards.tsx";

Object.assign(globalThis, { IS_REACT_ACT_ENVIRONMENT: true });
afterEach(() => document.body.replaceChildren());

function Narration(): ReactNode {
  return <output>{useHasSpokenCards() ? "silent" : "spoken"}</output>;
}

test("each card is heard once, without its buttons, and the narration is silent meanwhile", () => {
  const root = createRoot(document.body.appendChild(document.createElement("div")));
  const show = (cards: readonly StoryCard[] | null): string | undefined => {
    act(() =>
      root.render(
        <>
          {cards && <StoryCards cards={cards} />}
          <Announcer />
          <Narration />
        </>,
      ),
    );
    return Array.from(document.querySelectorAll("[aria-live]"), (one) => one.textContent).join("|");
  };
  const actions = <button type="button">Why?</button>;
  const problem: StoryCard = { tone: "problem", title: "Traffic rose.", actions };
  const result = (title: string, detail: string): StoryCard => ({ tone: "warning", title, detail, actions });
  expect(show([problem])).toBe("");
  expect(document.querySelector("output")?.textContent).toBe("silent");
  expect(show([problem, result("Not fixed yet.", "3 failed.")])).toBe("Not fixed yet. 3 failed.");
  expect(show([problem, result("Not fixed yet.", "90 failed.")])).toBe("Not fixed yet. 3 failed.");
  expect(show([problem, result("Fixed.", "457 failed.")])).toBe("Fixed. 457 failed.");
  expect(show(null)).toBe("");
  expect(document.querySelector("output")?.textContent).toBe("spoken");
  act(() => root.unmount());
});

test("the focus of a removed control goes to the nearest part that is left, unless something else has taken it", async () => {
  document.body.innerHTML = `<main id="page" tabindex="-1"><section id="card" aria-label="Card">
    <button id="a"></button><button id="b"></button><button id="c"></button></section></main>`;
  const get = (id: string) => document.getElementById(id) as HTMLElement;
  const stop = rescueFocus();
  const expectFocusOn = (id: string) => vi.waitFor(() => expect(document.activeElement?.id).toBe(id), 30_000);
  get("a").focus();
  get("a").remove();
  await expectFocusOn("card");
  get("b").focus();
  get("b").remove();
  await Promise.resolve();
  get("c").focus();
  for (const _frame of [1, 2, 3]) await new Promise(requestAnimationFrame);
  expect(document.activeElement?.id).toBe("c");
  get("card").remove();
  await expectFocusOn("page");
  stop();
});
