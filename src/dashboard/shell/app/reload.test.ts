// @vitest-environment happy-dom
import { expect, test, vi } from "vitest";
import { restoreAfterReload, saveOnLeaving } from "./reload.ts";

test("a reload that overtakes a write of the address keeps the run, and one of a pasted link does not", () => {
  vi.spyOn(performance, "getEntriesByType").mockReturnValue([{ type: "reload" } as never]);
  saveOnLeaving(() => ({ hash: "#/now", isPlaying: false, runId: "mine" }));
  const reload = (stateOnLeaving: string | null): unknown => {
    history.replaceState(stateOnLeaving, "", "#/written-late");
    dispatchEvent(new Event("pagehide"));
    history.replaceState(null, "", "#/before");
    return [restoreAfterReload()?.isPlaying, location.hash, history.state];
  };
  expect(reload("mabeam:mine")).toEqual([false, "#/now", "mabeam:mine"]);
  expect(reload(null)).toEqual([undefined, "#/before", null]);
});
