/** A test fixture: run hosts that share one IndexedDB, as the tabs and visits of a browser do. */

import { createHash } from "node:crypto";
import * as fakes from "fake-indexeddb";
import { expect, onTestFinished, vi } from "vitest";
import type { Timeline } from "#analysis/timeline/timeline.ts";
import type { ViewName } from "#worker/assigns/views.ts";
import { ResumeCache } from "#worker/checkpoint-cache/resume-cache.ts";
import { listEntries, openStore, type StoredEntry } from "#worker/checkpoint-cache/resume-store.ts";
import type { OpenRequest, Transport } from "#worker/protocol.ts";
import { RunHost } from "#worker/run-host.ts";
import { openHost } from "./host-fixture.ts";

/** Gives the test an empty storage. Returns its quota and usage, which the test may change. */
export function stubStorage(): { quota: number; usage: number } {
  const estimate = { quota: 1e9, usage: 0 };
  for (const [name, fake] of Object.entries(fakes)) if (name.startsWith("IDB")) vi.stubGlobal(name, fake);
  vi.stubGlobal("indexedDB", new fakes.IDBFactory());
  vi.stubGlobal("navigator", { storage: { estimate: async () => estimate } });
  // Without the thread pool, a write has begun its transaction before the next task.
  const digest = vi
    .spyOn(crypto.subtle, "digest")
    .mockImplementation(
      async (_, data) => Uint8Array.from(createHash("sha256").update(data).digest()).buffer,
    );
  onTestFinished(() => {
    digest.mockRestore();
    vi.unstubAllGlobals();
  });
  return estimate;
}

/** Waits for the writes that are under way. */
export async function listStored(): Promise<readonly StoredEntry[]> {
  const store = await openStore();
  const entries = await listEntries(store);
  store.close();
  return entries;
}

interface Visit {
  /** Null for a browser without the cache. */
  readonly build?: string | null;
  readonly views?: readonly ViewName[];
  /** How slow the machine is. Checkpoints are spaced by work. */
  readonly msPerReading?: number;
}

/** Opens a run in a new worker, paused unless the request says otherwise, and waits until it has arrived. */
export async function visit(
  request: Omit<OpenRequest, "playing"> & Partial<OpenRequest>,
  { build = "first", views = [], msPerReading = 50 }: Visit = {},
) {
  let timeline: Timeline;
  const page = openHost(
    (options) =>
      new RunHost({
        ...options,
        cacheCheckpoints: (opened) => {
          timeline = opened;
        },
        openResumeCache: async (run) =>
          build === null ? undefined : new ResumeCache(run, { ...options, build }),
      }),
    { msPerReading },
  );
  const mounted = ["run", "timeline", ...views].map((view) => ({ view, params: {} }));
  const reply = await page.host.open({ playing: false, showsOnlyProgress: true, ...request }, mounted);
  expect(reply).toMatchObject({ ok: true });
  const fromUs = timeline.run.world.nowUs;
  const pass = async (ms: number): Promise<void> => {
    page.pass(ms);
    await (build === null ? undefined : listStored());
  };
  const arrive = async (): Promise<void> => {
    do await pass(100);
    while (page.run()?.seekPercent !== null);
    if (!page.run().playing) for (let turn = 0; turn < 3; turn++) await pass(10_000);
  };
  await arrive();
  return {
    ...page,
    reply,
    timeline,
    /** Where the worker began to compute. */
    fromUs,
    pass,
    async send(command: Transport): Promise<void> {
      expect(await page.host.transport(command)).toMatchObject({ ok: true });
      await pass(10_000);
      await arrive();
    },
    /** All that a resumed run must have in common with a replay. */
    readFacts() {
      const { run } = timeline;
      const { recording: _, runId: _id, ...drawn } = page.view("timeline");
      return {
        hash: run.world.hash(),
        checks: run.checks.states(),
        timeline: drawn,
        pages: Object.fromEntries(["run", ...views].map((name) => [name, page.view(name)])),
      };
    },
  };
}
