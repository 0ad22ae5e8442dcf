/** A test fixture: a run host on a manual clock and timer, and the page's end of its port. */

import { readResource } from "#api/node/resources.ts";
import type { RunAssigns, ViewName } from "#worker/assigns/views.ts";
import { applyPatch } from "#worker/diff.ts";
import type { FrameMessage, PortMessage, WorkerApi } from "#worker/protocol.ts";
import type { HostOptions } from "#worker/ticker.ts";

export interface Machine {
  /** How far the clock moves each time it is read, which makes all work seem slow. */
  readonly msPerReading?: number;
  readonly onFrame?: (frame: FrameMessage) => void;
}

export function openHost<H extends WorkerApi>(
  create: (options: HostOptions) => H,
  { msPerReading = 0, onFrame }: Machine = {},
) {
  let nowMs = 0;
  const pending: { readonly callback: () => void; readonly atMs: number }[] = [];
  const host = create({
    clock: () => {
      nowMs += msPerReading;
      return nowMs;
    },
    loadResource: async (name) => readResource(name),
    defer: (callback, delayMs) => void pending.push({ callback, atMs: nowMs + delayMs }),
  });
  const messages: PortMessage[] = [];
  let acknowledged = 0;
  const assigns = new Map<ViewName, unknown>();
  const port = {
    onmessage: undefined as ((event: { data: { ack: number } }) => void) | undefined,
    postMessage(message: PortMessage) {
      messages.push(message);
      if (message.kind !== "frame") return;
      for (const { view, patch } of message.patches) assigns.set(view, applyPatch(assigns.get(view), patch));
      onFrame?.(message);
    },
  };
  void host.connect(port as unknown as MessagePort);
  return {
    host,
    messages,
    run: () => assigns.get("run") as RunAssigns,
    view: (name: ViewName): unknown => assigns.get(name),
    acknowledge: (frameId: number) => port.onmessage?.({ data: { ack: frameId } }),
    /** Lets wall time pass, with or without the page acknowledging frames. */
    pass(ms: number, acknowledging = true) {
      const endMs = nowMs + ms;
      for (;;) {
        const index = pending.findIndex(({ atMs }) => atMs <= endMs);
        if (index < 0) break;
        const [due] = pending.splice(index, 1);
        nowMs = Math.max(nowMs, due?.atMs ?? 0);
        due?.callback();
        const last = messages.at(-1);
        if (!acknowledging || last?.kind !== "frame" || last.frameId === acknowledged) continue;
        acknowledged = last.frameId;
        port.onmessage?.({ data: { ack: acknowledged } });
      }
      nowMs = Math.max(nowMs, endMs);
    },
  };
}
