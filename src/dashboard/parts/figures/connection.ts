/** A figure's access to a simulation worker, which shows one run at a time. */

import type { RunAssigns } from "#worker/assigns/views.ts";
import { type Client, createClient } from "#worker/client.ts";
import type { ClientOptions } from "#worker/client-types.ts";
import { tryLoadCode } from "#worker/load-code.ts";
import type { Reply } from "#worker/protocol.ts";
import { isApproved } from "#worker/sandbox/approval.ts";
import { codeIn, programsIn } from "#worker/user-code.ts";
import { arriveAt, untilState } from "../../state/arrival.ts";
import type { PageId } from "../../state/navigation/index.ts";
import { applyFrame, createRunStore, dropView, type RunStore } from "../../state/run-store.ts";
import type { FigureSpec } from "./spec.ts";

export interface Connection {
  readonly client: Pick<Client, "act" | "plan" | "transport" | "mount">;
  readonly store: RunStore;
  /** Opens the run, paused. It resolves when the store has the page's assigns at `us`, and rejects with a sentence for the user. */
  open(spec: FigureSpec, us: number): Promise<void>;
  close(): void;
}

export function accepted<T>(reply: Reply<T>): T {
  if (!reply.ok) throw new Error(reply.error);
  return reply.value;
}

/** Resolves when the run is paused at `us`, or at an invariant violation before it. */
export async function show({ client, store }: Connection, us: number): Promise<RunAssigns> {
  return arriveAt(store, us, async (command) => void accepted(await client.transport(command)));
}

const startSandbox: NonNullable<ClientOptions["startSandbox"]> = async (parameters) => {
  if (!programsIn(parameters).every(isApproved))
    return { ok: false, error: "It runs a user's code. Open that in the dashboard and approve it first." };
  const code = await tryLoadCode(() => import("#worker/sandbox/prepare.ts"));
  return code.ok ? code.value.takeSandbox(parameters) : code;
};

/** A worker of its own, which is started at once and reused for each run. */
export function connect(options: Pick<ClientOptions, "startWorker" | "afterPaint">): Connection {
  const store = createRunStore();
  const client = createClient({
    ...options,
    startSandbox,
    onFrame: (frame) => applyFrame(store, frame),
    onHalt: (halt) => store.setState({ connection: { kind: "halted", halt } }),
    onStatus: (connection) => store.setState({ connection }),
  });
  const hello = client.start();
  let mounted: PageId | undefined;
  let opens = 0;
  return {
    client,
    store,
    async open({ scenario, seed, parameters, defects, inputs, speed, page, params }, us) {
      accepted(await hello);
      if (mounted !== undefined && mounted !== page) {
        accepted(await client.unmount(mounted));
        dropView(store, mounted);
      }
      mounted = page;
      // Frames of the run before may still be under way. This id tells them apart.
      const id = `figure ${++opens}`;
      const request = { scenario, seed, parameters, defects, inputs, speed, id, seekUs: us, playing: false };
      const view = { view: page, params };
      const others = ["run", "timeline", ...(codeIn(parameters) ? (["output"] as const) : [])] as const;
      accepted(await client.open(request, [...others.map((name) => ({ view: name, params: {} })), view]));
      // Only a worker's first run reports that the code of a view did not arrive.
      accepted(await client.mount(view));
      await untilState(
        store,
        ({ assigns }) =>
          assigns.timeline?.runId === id && assigns.run?.seekPercent === null && page in assigns,
      );
    },
    close() {
      client.close();
      store.setState({ connection: { kind: "lost", cause: "The figure was closed.", lastEvents: [] } });
    },
  };
}
