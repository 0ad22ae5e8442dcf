// React goes on updating an element whose text a browser has translated.
// @vitest-environment happy-dom
import { cleanup, render } from "@testing-library/react";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { watchTranslation } from "./translated-text.ts";

/** The sibling before each node that was replaced, and before its replacement. */
const siblingBefore = new WeakMap();

// Unlike a browser, happy-dom leaves the previous sibling out of the record of an insertion.
beforeEach(() => {
  const complete = (record) => ({
    ...record,
    previousSibling: siblingBefore.get(record.addedNodes[0] ?? record.removedNodes[0]) ?? null,
  });
  vi.stubGlobal(
    "MutationObserver",
    class extends MutationObserver {
      constructor(report) {
        super((records) => report(records.map(complete)));
      }
    },
  );
});

afterEach(() => {
  cleanup();
  vi.unstubAllGlobals();
});

const observersDone = () => new Promise((resolve) => setTimeout(resolve));

async function translate(element) {
  for (const text of [...element.childNodes].filter(({ nodeType }) => nodeType === Node.TEXT_NODE)) {
    const font = Object.assign(document.createElement("font"), { textContent: text.data.toUpperCase() });
    const { previousSibling, nextSibling } = text;
    siblingBefore.set(text, previousSibling).set(font, previousSibling);
    text.remove();
    element.insertBefore(font, nextSibling);
  }
  await observersDone();
}

test.each([
  ["a figure changes", (step) => <p>lost {step} requests</p>],
  [
    "a text comes and goes",
    (step) => (
      <p>
        <b>n1</b> is {step === 1 ? null : "not "}down
      </p>
    ),
  ],
  ["an element comes before a text", (step) => <p>{step === 1 && <b>n1</b>} crashed</p>],
])("%s, also after a second translation", async (_, draw) => {
  const [translated, plain] = [render(draw(0)), render(draw(0))];
  watchTranslation(translated.container);
  for (const step of [1, 2]) {
    await translate(translated.container.firstChild);
    expect(translated.container.innerHTML).toContain("<font>");
    for (const page of [translated, plain]) page.rerender(draw(step));
    await observersDone();
    expect(translated.container.innerHTML).toBe(plain.container.innerHTML);
  }
});
