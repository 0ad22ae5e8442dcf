/** Runs a script on one node, as the command `elixir` does. */

import { Node, type Term } from "#beam/kernel/index.ts";
import { DeadlockLog, describeDeadlock } from "#beam/world/deadlock.ts";
import type { Compiled } from "./compiler/compile-source.ts";
import { HALT_EVENT } from "./natives/processes.ts";
import { SCRIPT_SCHEDULERS } from "./natives/time.ts";
import { externalFun } from "./runtime/closures.ts";
import { CALLS_MAX } from "./runtime/execution.ts";
import { OUTPUT_EVENT, type Output } from "./runtime/output.ts";
import { createElixirCode, spawnable } from "./runtime/processes.ts";
import { describeUnsupported, UNSUPPORTED_EVENT, type UnsupportedUse } from "./runtime/unsupported.ts";
import { encodeUtf8 } from "./terms/binaries.ts";

export interface ScriptOptions {
  /** `bytes` has one character per byte. */
  readonly write: (device: "stdio" | "stderr", bytes: string) => void;
  readonly seed?: number;
  readonly callsMax?: number;
}

export function bootScript(
  { program, main }: Compiled,
  { seed = 1, callsMax = CALLS_MAX }: Omit<ScriptOptions, "write">,
): Node {
  const node = new Node({
    index: 0,
    name: "nonode@nohost",
    seed,
    schedulers: SCRIPT_SCHEDULERS,
    code: createElixirCode({ program, callsMax }),
    containsErrors: () => true,
  });
  node.boot(spawnable(externalFun("elixir", "run_script", 1), [main]), 0);
  return node;
}

/** Returns the exit code, which is not 0 if any process has reached something unsupported. */
export function runScript(compiled: Compiled, options: ScriptOptions): number {
  const node = bootScript(compiled, options);
  let exitCode: number | undefined;
  const unsupported = new Set<string>();
  node.onEmit = (event: string, data: Term): void => {
    if (exitCode !== undefined) return;
    if (event === HALT_EVENT) exitCode = data as number;
    if (event === UNSUPPORTED_EVENT) unsupported.add(describeUnsupported(data as UnsupportedUse));
    if (event !== OUTPUT_EVENT) return;
    const [device, text] = data as Output;
    options.write(device, text.bytes);
  };
  const deadlocks = new DeadlockLog([node]);
  deadlocks.onFound = (deadlock) => options.write("stderr", encodeUtf8(`${describeDeadlock(deadlock)}\n`));
  while (exitCode === undefined && node.step()) deadlocks.afterEvent(node);
  if (exitCode === undefined)
    options.write("stderr", "** (deadlock) the script waits for a message that no process will send\n");
  for (const text of unsupported) options.write("stderr", encodeUtf8(`** (unsupported) ${text}\n`));
  return unsupported.size > 0 ? exitCode || 1 : (exitCode ?? 1);
}
