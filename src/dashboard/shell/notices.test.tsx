// How long a notice stays.
// @vitest-environment happy-dom
import { act, cleanup, render } from "@testing-library/react";
import { expect, onTestFinished, test, vi } from "vitest";
import { uiStore } from "../state/hooks.ts";
import { addNotice, withNotice } from "../state/ui-store.ts";
import { Notices } from "./notices.tsx";

test("the notice of work that fails goes away, and the failure is passed on", async () => {
  await expect(withNotice(uiStore, "Updating…", () => Promise.reject(new Error("no")))).rejects.toThrow("no");
  expect(uiStore.getState().notices).toEqual([]);
});

test("the notice of a slow update stays until the update ends, while another one times out", async () => {
  vi.useFakeTimers();
  onTestFinished(() => {
    cleanup();
    vi.useRealTimers();
  });
  addNotice(uiStore, "info", "Copied.");
  void withNotice(uiStore, "Updating…", () => new Promise((resolve) => setTimeout(resolve, 30_000)));
  render(<Notices />);
  await act(() => vi.advanceTimersByTimeAsync(29_000));
  expect(uiStore.getState().notices).toMatchObject([{ text: "Updating…" }]);
  await act(() => vi.advanceTimersByTimeAsync(1_000));
  expect(uiStore.getState().notices).toEqual([]);
});
