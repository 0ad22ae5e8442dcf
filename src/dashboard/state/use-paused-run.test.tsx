// @vitest-environment happy-dom
// A covering screen pauses the run behind it, but not one that it has started itself.
import { act, cleanup, renderHook } from "@testing-library/react";
import { afterEach, expect, test, vi } from "vitest";
import type { RunAssigns } from "#worker/assigns/views.ts";
import { runStore } from "./hooks.ts";
import { countOpenRequest } from "./run-store.ts";
import type { Session } from "./session.ts";
import { SessionProvider } from "./session-context.tsx";
import { usePausedRun } from "./use-paused-run.ts";

afterEach(cleanup);

const showFrame = (playing: boolean): void =>
  act(() => runStore.setState({ assigns: { run: { playing } as RunAssigns } }));

test.each([
  [true, 1],
  [false, 2],
])("a new run's first frame arrives under a screen with startsRuns %s", (startsRuns, pauses) => {
  const transport = vi.fn();
  const session = { transport } as unknown as Session;
  showFrame(true);
  renderHook(() => usePausedRun({ startsRuns }), {
    wrapper: ({ children }) => <SessionProvider session={session}>{children}</SessionProvider>,
  });
  expect(transport.mock.calls).toEqual([[{ kind: "pause" }]]);
  showFrame(false);
  countOpenRequest(runStore);
  showFrame(true);
  expect(transport).toHaveBeenCalledTimes(pauses);
});
