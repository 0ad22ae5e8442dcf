import { expect, test } from "vitest";
import { runFixture } from "#testing/testkit/assigns/run.ts";
import { addMomentNotice } from "./moment-notice.ts";
import { createRunStore } from "./run-store.ts";
import { addNotice, createUiStore } from "./ui-store.ts";

test("a notice about a moment goes when the time moves, and others stay", () => {
  const [runStore, uiStore] = [createRunStore(), createUiStore()];
  const showAt = (nowUs: number) => {
    runStore.setState({ assigns: { run: { ...runFixture(), nowUs } } });
    return uiStore.getState().notices.map(({ text }) => text);
  };
  showAt(5);
  addNotice(uiStore, "info", "Saved.");
  addMomentNotice({ runStore, uiStore }, "No message follows.");
  expect(showAt(5)).toEqual(["Saved.", "No message follows."]);
  expect(showAt(4)).toEqual(["Saved."]);
});
