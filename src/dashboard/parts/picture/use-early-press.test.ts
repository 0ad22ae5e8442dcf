// A press that comes too early is carried out once, and only in the run in which it was made.
// @vitest-environment happy-dom
import { act, cleanup, renderHook } from "@testing-library/react";
import { afterEach, expect, test, vi } from "vitest";
import { runFixture } from "#testing/testkit/assigns/run.ts";
import { runStore } from "../../state/hooks.ts";
import { countOpenRequest, EMPTY_RUN } from "../../state/run-store.ts";
import { useEarlyPress } from "./use-early-press.ts";

afterEach(() => {
  cleanup();
  runStore.setState(EMPTY_RUN, true);
});

const goTo = (nowUs: number) => runStore.setState({ assigns: { run: { ...runFixture(), nowUs } } });

function pressEarly() {
  const onPress = vi.fn();
  goTo(300_000);
  const { result, rerender } = renderHook(
    (isEarly) => useEarlyPress({ label: "Crash", onPress }, isEarly, "Waiting…"),
    { initialProps: true },
  );
  act(() => result.current.onPress());
  const becomeReady = () => {
    act(() => goTo(1_500_000));
    rerender(false);
  };
  return { onPress, result, becomeReady };
}

test("it waits until the run is ready", () => {
  const { onPress, result, becomeReady } = pressEarly();
  act(() => goTo(400_000));
  expect(result.current).toEqual({ label: "Waiting…", onPress: undefined });
  expect(onPress).not.toHaveBeenCalled();
  becomeReady();
  expect(onPress).toHaveBeenCalledOnce();
  expect(result.current.label).toBe("Crash");
});

test.each([
  ["another run is requested", () => countOpenRequest(runStore)],
  ["an earlier request is answered", () => runStore.setState({ opened: { scenario: "platform", seed: 2 } })],
  ["the run is rewound", () => goTo(0)],
])("it is dropped when %s", (_, change) => {
  const { onPress, result, becomeReady } = pressEarly();
  act(change);
  expect(result.current.label).toBe("Crash");
  becomeReady();
  expect(onPress).not.toHaveBeenCalled();
});
