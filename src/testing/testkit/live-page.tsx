/** A test fixture: the real headline, page and session on a run host in the same thread, with a manual clock. */

import { act, cleanup, render } from "@testing-library/react";
import { onTestFinished, vi } from "vitest";
import type { Run } from "#analysis/run/run.ts";
import { SUMMARIES } from "#catalog/summaries.ts";
import { Headline } from "#dashboard/shell/headline.tsx";
import { PageArea } from "#dashboard/shell/page-area.tsx";
import { runStore, uiStore } from "#dashboard/state/hooks.ts";
import { applyFrame, EMPTY_RUN } from "#dashboard/state/run-store.ts";
import { afterScrub } from "#dashboard/state/scrubbing.ts";
import { createSession } from "#dashboard/state/session.ts";
import { SessionProvider } from "#dashboard/state/session-context.tsx";
import type { Client } from "#worker/client.ts";
import { Driver } from "#worker/driver.ts";
import type { OpenRequest, Parameters } from "#worker/protocol.ts";
import { RunHost } from "#worker/run-host.ts";
import { type Machine, openHost } from "./host-fixture.ts";
import { recordingClient } from "./session-fixture.ts";

function clientOf(host: RunHost): Client {
  let opened: OpenRequest | undefined;
  return {
    ...recordingClient().subject,
    open(request, views) {
      opened = request;
      return host.open(request, views);
    },
    act: (action, forUs) => host.act(action, forUs),
    plan: (coming) => host.plan(coming),
    transport: (command) => host.transport(command),
    mount: (request) => host.mount(request),
    unmount: (view) => host.unmount(view),
    journal: () => host.journal(),
    inputs: () => runStore.getState().assigns.timeline?.inputs ?? [],
    settings: () => ({ parameters: opened?.parameters ?? {} }),
  };
}

interface Options extends Pick<Machine, "msPerReading"> {
  /** Parameters besides the gallery's. */
  readonly set?: Parameters;
  /** False leaves the page out: only the stores follow the run. */
  readonly isDrawn?: boolean;
}

/** Opens a scenario as the gallery does, and pauses it at `atUs`. */
export async function openLivePage(
  scenario: string,
  atUs: number,
  { msPerReading = 0, set = {}, isDrawn = true }: Options = {},
) {
  runStore.setState({ ...EMPTY_RUN, scenarios: SUMMARIES }, true);
  uiStore.setState(uiStore.getInitialState(), true);
  const worker = openHost((options) => new RunHost(options), {
    msPerReading,
    onFrame: (frame) => applyFrame(runStore, frame),
  });
  const address = { readHash: () => "", writeHash: () => undefined };
  const session = createSession({
    client: afterScrub(clientOf(worker.host), runStore),
    runStore,
    uiStore,
    drawTimeUs: () => 0,
    ...address,
  });
  const ticks = vi.spyOn(Driver.prototype, "tick");
  onTestFinished(() => {
    cleanup();
    session.end();
    ticks.mockRestore();
  });
  /** Answers the newest frame and lets wall time pass, in which the page draws the next one and fetches what it needs. */
  const pass = (ms: number): Promise<void> =>
    act(async () => {
      const newest = worker.messages.at(-1);
      if (newest?.kind === "frame") worker.acknowledge(newest.frameId);
      worker.pass(ms, false);
      await vi.dynamicImportSettled();
    });
  const seek = async (us: number): Promise<void> => {
    await session.transport({ kind: "seek", us });
    do await pass(100);
    while (worker.run()?.seekPercent !== null);
  };
  const parameters = { ...SUMMARIES.find(({ id }) => id === scenario)?.preset, ...set };
  await session.openRun({ scenario, seed: 42, parameters });
  await vi.dynamicImportSettled();
  if (isDrawn)
    render(
      <SessionProvider session={session}>
        <Headline />
        <PageArea />
      </SessionProvider>,
    );
  await seek(atUs);
  await pass(100);
  return { worker, session, pass, seek, run: (): Run => (ticks.mock.contexts.at(-1) as Driver).run };
}
