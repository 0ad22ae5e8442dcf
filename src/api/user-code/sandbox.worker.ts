/**
 * The program of a sandbox (worker/sandbox/README.md): loads the user's file, then serves one role as an ordinary worker
 * would. A sandbox can fetch nothing, so this is built as one script, and the page hands over more on first use.
 */

import { expose } from "comlink";
import { decodeBytes, describeError, ensure } from "#beam/base/index.ts";
import { fileNameOf } from "#beam/world/attachments.ts";
import type { Scenario } from "#beam/world/scenario.ts";
import { isElixirFile } from "#elixir/project/files.ts";
import { CompareHost } from "#worker/compare-host.ts";
import { createExperimentHost } from "#worker/experiment-host.ts";
import { loadSimd } from "#worker/load-simd.ts";
import type { Reply } from "#worker/protocol.ts";
import { progressReporter } from "#worker/remote-worker.ts";
import { RunHost } from "#worker/run-host.ts";
import type { ExtraScript, SandboxSignal, SandboxStart, SandboxStatus } from "#worker/sandbox/protocol.ts";
import { createYield } from "#worker/ticker.ts";
import type { UserCode } from "#worker/user-code.ts";
import { isLabFile } from "#worker/user-code.ts";
import { freezeBuiltIns, restrictBuiltIns } from "./built-ins.ts";
import { checkCode } from "./check.ts";
import { CodeError } from "./code-error.ts";
import { installScenario } from "./install.ts";
import { loadLab, loadSolution } from "./labs/load-lab.ts";
import { serveLab } from "./labs/serve-lab.ts";
import { loadCode } from "./load.ts";
import { startInSandbox } from "./python/in-sandbox.ts";
import { loadPython } from "./python/load-python.ts";

/** Joins the scripts (tools/build/code-plugins.mjs). It calls `fetch` before the first `import()` of an extra script's code. */
declare const linker: { fetch: (name: ExtraScript) => Promise<string> };

const clock = (): number => performance.now();

function serve({ role, resources }: SandboxStart, port: MessagePort): void {
  const loadResource = async (name: string): Promise<Uint8Array> =>
    ensure(
      Object.hasOwn(resources, name) ? resources[name] : undefined,
      "the sandbox was not given this file",
    );
  const defer = (callback: () => void, delayMs: number): void => void setTimeout(callback, delayMs);
  if (role === "simulation")
    expose(new RunHost({ clock, loadResource, defer, yieldTo: createYield() }), port);
  else if (role === "compare") expose(new CompareHost({ clock, loadResource }), port);
  else expose(createExperimentHost({ report: progressReporter(port), loadResource, nowMs: clock }), port);
}

/** The reference of the lab, if the code is a solution. */
function labOf({ code, resources }: SandboxStart): string | undefined {
  return Object.keys(resources).find((name) => name !== code && isLabFile(fileNameOf(name)));
}

function fileOf({ resources }: SandboxStart, reference: string): UserCode {
  const text = decodeBytes(ensure(resources[reference], "the code is among the resources"));
  return { fileName: fileNameOf(reference), text };
}

async function scenarioOf(start: SandboxStart, onBooted: () => void): Promise<Scenario> {
  const code = fileOf(start, start.code);
  const lab = labOf(start);
  if (lab !== undefined) return (await loadSolution(loadLab(fileOf(start, lab)), code)).scenario;
  if (isElixirFile(code.fileName)) return (await import("./elixir/load-elixir.ts")).scenarioOfElixir(code);
  // The other roles start only for a run on the screen, whose file has been checked.
  if (start.python === undefined) return start.role === "simulation" ? checkCode(code) : loadCode(code);
  const interpreter = await startInSandbox(start.python);
  onBooted();
  return loadPython(code, interpreter);
}

/** Returns the id of what was loaded. */
async function loadAndServe(start: SandboxStart, port: MessagePort, onBooted: () => void): Promise<string> {
  if (start.python === undefined && !isElixirFile(fileNameOf(start.code))) onBooted();
  // A check does not yield, so the arithmetic could not arrive later.
  if (start.role === "lab") await loadSimd();
  const lab = labOf(start);
  if (lab !== undefined) restrictBuiltIns();
  // As in `mabeam lab check`. Elixir code cannot reach these objects, and its compiler is still to be loaded.
  if (start.role === "lab" && !isElixirFile(fileNameOf(start.code))) freezeBuiltIns();
  if (start.role === "lab")
    return serveLab(fileOf(start, lab ?? start.code), fileOf(start, start.code), port);
  if (start.role === "diagnosis") {
    const { createDiagnosisHost } = await import("./elixir/diagnosis-host.ts");
    expose(createDiagnosisHost(fileOf(start, start.code), progressReporter(port)), port);
    return start.role;
  }
  if (start.role === "program") {
    const { createProgramHost } = await import("./elixir/program-host.ts");
    expose(await createProgramHost(fileOf(start, start.code), progressReporter(port)), port);
    return start.role;
  }
  const { id } = installScenario(await scenarioOf(start, onBooted), "", lab);
  void loadSimd();
  serve(start, port);
  return id;
}

self.onmessage = async ({ data: start, ports }: MessageEvent<SandboxStart>) => {
  self.onmessage = null;
  const [port, statusPort] = ports as [MessagePort, MessagePort];
  const report = (status: SandboxStatus): void => statusPort.postMessage(status);
  self.addEventListener("error", ({ message }) => report({ kind: "failed", message }));
  let isLoaded = false;
  const awaited = new Map<ExtraScript, (script: Reply<string>) => void>();
  statusPort.onmessage = ({ data: signal }: MessageEvent<SandboxSignal>) => {
    if (signal !== "ping") awaited.get(signal.name)?.(signal.script);
    // A boot which waits for ever counts as silence.
    else if (isLoaded) report({ kind: "alive" });
  };
  linker.fetch = (name) =>
    new Promise((resolve, reject) => {
      awaited.set(name, (script) => (script.ok ? resolve(script.value) : reject(new Error(script.error))));
      report({ kind: "needs", name });
    });
  try {
    const id = await loadAndServe(start, port, () => report({ kind: "booted" }));
    isLoaded = true;
    report({ kind: "loaded", scenario: id });
  } catch (error) {
    const missingPackages = error instanceof CodeError ? error.missingPackages : undefined;
    report({
      kind: "failed",
      message: describeError(error),
      missingPackages,
    });
  }
};
