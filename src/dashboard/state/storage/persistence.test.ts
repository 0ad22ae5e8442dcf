// The request for persistent storage, and what the page knows of its answer.
import { afterEach, expect, test, vi } from "vitest";
import { noteDeliberateSave, persistenceStore, readPersistence } from "./persistence.ts";

afterEach(() => {
  vi.unstubAllGlobals();
  persistenceStore.setState(persistenceStore.getInitialState());
});

const status = (): string => persistenceStore.getState().status;

test.each([
  ["agrees", async () => true, "granted"],
  ["refuses", async () => false, "refused"],
  ["throws", () => Promise.reject(new TypeError("opaque origin")), "refused"],
])("a browser that %s is asked once, and not by reading the status", async (_name, answer, expected) => {
  persistenceStore.setState(persistenceStore.getInitialState());
  const persist = vi.fn(answer);
  vi.stubGlobal("navigator", { storage: { persist, persisted: async () => false } });
  await readPersistence();
  expect([status(), persist.mock.calls.length]).toEqual(["not_asked", 0]);
  noteDeliberateSave();
  noteDeliberateSave();
  await vi.waitFor(() => expect(status()).toBe(expected), { interval: 1 });
  expect(persist).toHaveBeenCalledOnce();
});

test.each([
  [{}, "unsupported"],
  [{ storage: {} }, "unsupported"],
  [{ storage: { persist: vi.fn(), persisted: async () => true } }, "granted"],
])("the status in %j is known without asking: %s", async (navigator, expected) => {
  vi.stubGlobal("navigator", navigator);
  await readPersistence();
  expect(status()).toBe(expected);
});
