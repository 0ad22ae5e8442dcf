// Retries, and the reasons that a failed download is given.
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { explained, loadCode, NOT_LOADED, prefetchCode, setLoadRecovery, tryLoadCode } from "./load-code.ts";

const diagnose = vi.fn(async () => "offline" as const);
const failing = () => vi.fn<() => Promise<string>>().mockRejectedValue(new TypeError("Failed to fetch"));

beforeEach(() => {
  vi.useFakeTimers();
  diagnose.mockClear();
  setLoadRecovery({ diagnose });
});
afterEach(() => {
  vi.useRealTimers();
  setLoadRecovery(undefined);
});

test("a download that fails twice still arrives", async () => {
  const load = failing()
    .mockRejectedValueOnce(new Error("Unable to preload CSS for a.css"))
    .mockRejectedValueOnce(new TypeError("Failed to fetch"))
    .mockResolvedValueOnce("code");
  const loading = loadCode(load);
  await vi.runAllTimersAsync();
  expect(await loading).toBe("code");
  expect(diagnose).not.toHaveBeenCalled();
});

test("the third failure is reported with its reason, also from a worker", async () => {
  const load = failing();
  const loading = tryLoadCode(load);
  await vi.runAllTimersAsync();
  const error = `${NOT_LOADED}: you are offline, or the server is down.`;
  expect(await loading).toEqual({ ok: false, error });
  expect(load).toHaveBeenCalledTimes(3);
  expect(await explained(`The request failed in the worker: ${NOT_LOADED}`)).toBe(error);
  expect(await explained("no run is open")).toBe("no run is open");
});

test("neither a bug in the code nor a failed prefetch is retried or updates the page", async () => {
  const load = failing().mockRejectedValueOnce(new RangeError("a bug"));
  await expect(tryLoadCode(load)).rejects.toThrow("a bug");
  expect(await prefetchCode(load)).toBeUndefined();
  expect(load).toHaveBeenCalledTimes(2);
  expect(diagnose).not.toHaveBeenCalled();
});
