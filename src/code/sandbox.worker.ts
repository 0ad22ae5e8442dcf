/**
 * The program of a sandbox (host/sandbox/README.md): loads the user's file, then serves one role as an ordinary worker
 * would. It is built as one script, because a sandbox can fetch nothing.
 */

import { expose } from "comlink";
import { decodeBytes, ensure } from "../engine/base/index.ts";
import { fileNameOf } from "../engine/world/attachments.ts";
import { CompareHost } from "../host/compare-host.ts";
import { serveExperiments } from "../host/experiment-host.ts";
import { loadSimd } from "../host/load-simd.ts";
import { RunHost } from "../host/run-host.ts";
import type { SandboxStart, SandboxStatus } from "../host/sandbox/protocol.ts";
import { serveShard, type Wire } from "../host/shard-server.ts";
import { checkCode } from "./check.ts";
import { installScenario } from "./install.ts";
import { loadCode } from "./load.ts";

const clock = (): number => performance.now();

function wireOf(port: MessagePort): Wire {
  return {
    post: (message, transfer) => port.postMessage(message, Array.from(transfer)),
    listen: (hear) => {
      port.onmessage = ({ data }: MessageEvent<unknown>) => hear(data);
    },
  };
}

function serve({ role, resources }: SandboxStart, port: MessagePort): void {
  const loadResource = async (name: string): Promise<Uint8Array> =>
    ensure(
      Object.hasOwn(resources, name) ? resources[name] : undefined,
      "the sandbox was not given this file",
    );
  const defer = (callback: () => void, delayMs: number): void => void setTimeout(callback, delayMs);
  if (role === "simulation") expose(new RunHost({ clock, loadResource, defer }), port);
  else if (role === "compare") expose(new CompareHost({ clock, loadResource }), port);
  else if (role === "shard") serveShard({ wire: wireOf(port), nowMs: clock, wireOf });
  else {
    const compute = serveExperiments({
      post: (answer) => port.postMessage(answer),
      loadResource,
      nowMs: clock,
    });
    port.onmessage = ({ data }) => void compute(data);
  }
}

self.onmessage = ({ data: start, ports }: MessageEvent<SandboxStart>) => {
  self.onmessage = null;
  const [port, statusPort] = ports as [MessagePort, MessagePort];
  const report = (status: SandboxStatus): void => statusPort.postMessage(status);
  statusPort.onmessage = () => report({ kind: "alive" });
  self.addEventListener("error", ({ message }) => report({ kind: "failed", message }));
  try {
    const text = decodeBytes(ensure(start.resources[start.code], "the code is among the resources"));
    // The other roles start only for a run on the screen, whose file has been checked.
    const load = start.role === "simulation" ? checkCode : loadCode;
    const { id } = installScenario(load({ fileName: fileNameOf(start.code), text }));
    void loadSimd();
    serve(start, port);
    report({ kind: "loaded", scenario: id });
  } catch (error) {
    report({ kind: "failed", message: error instanceof Error ? error.message : String(error) });
  }
};
