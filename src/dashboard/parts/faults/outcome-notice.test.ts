// @vitest-environment happy-dom

import { act, renderHook } from "@testing-library/react";
import { expect, test } from "vitest";
import { runFixture } from "#testing/testkit/assigns/run.ts";
import { runStore, uiStore } from "../../state/hooks.ts";
import { countOpenRequest } from "../../state/run-store.ts";
import { expectRefusals, useOutcomeNotice } from "./outcome-notice.ts";

test("a refusal gets a notice, unless the app has put that input into this run", () => {
  renderHook(useOutcomeNotice);
  const countNoticesAt = (atUs) => {
    const refused = [{ index: 0, atUs, text: "register a", reason: "the name is taken" }];
    act(() => runStore.setState({ assigns: { run: { ...runFixture(), refused } } }));
    return uiStore.getState().notices.length;
  };
  expectRefusals([2e6]);
  expect([2e6, 3e6].map(countNoticesAt)).toEqual([0, 1]);
  act(() => countOpenRequest(runStore));
  expect(countNoticesAt(2e6)).toBe(1);
});
