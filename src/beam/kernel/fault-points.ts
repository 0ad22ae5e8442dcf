/**
 * Fault injection into callbacks: the next n `init`, handler or `terminate` calls of a behaviour module raise
 * `injected_fault` instead of running.
 *
 * The node switches to a patched copy of that one module, as in a code reload, so other modules pay nothing. A failure
 * injected inside a frame is recorded there, because a replay must raise it again.
 */

import { type Module, withFallback } from "./code.ts";
import type { Node } from "./node.ts";
import { error } from "./raise.ts";

export const FAULT_POINTS = ["init", "handler", "terminate"] as const;
export type FaultPoint = (typeof FAULT_POINTS)[number];

export interface ArmedFault {
  readonly module: string;
  readonly point: FaultPoint;
  /** Restricts the fault to the process with this serial; 0 means any process of the node. */
  readonly serial: number;
  /** Number of failures remaining. */
  readonly left: number;
}

const INJECTED = "injected_fault";

/** Arms a fault on this node. False when the module has no callback of that kind. */
export function armFault(node: Node, fault: ArmedFault): boolean {
  const callbacks = node.baseCode.get(fault.module)?.callbacks;
  if (callbacks === undefined || !Object.keys(callbacks).some((name) => pointOf(name) === fault.point))
    return false;
  node.armedFaults = [...node.armedFaults, fault];
  if (!node.patched.includes(fault.module)) patchModules(node, [...node.patched, fault.module].sort());
  return true;
}

/** Makes exactly these modules of the node patched ones. */
export function patchModules(node: Node, modules: readonly string[]): void {
  node.patched = modules;
  if (modules.length === 0) {
    node.code = node.baseCode;
    return;
  }
  const code = new Map(node.baseCode);
  for (const name of modules) {
    const module = node.baseCode.get(name);
    if (module?.callbacks !== undefined) code.set(name, patched(node, module, module.callbacks));
  }
  node.code = withFallback(code, (name) => node.baseCode.get(name));
}

type Callback = (...args: unknown[]) => unknown;

function patched(node: Node, module: Module, callbacks: object): Module {
  const guarded: Record<string, unknown> = { ...callbacks };
  for (const [name, callback] of Object.entries(callbacks)) {
    const point = pointOf(name);
    if (point === undefined || typeof callback !== "function") continue;
    guarded[name] = (...args: unknown[]): unknown => {
      failIfArmed(node, module.name, point);
      return (callback as Callback).apply(callbacks, args);
    };
  }
  return { ...module, callbacks: guarded };
}

function pointOf(callback: string): FaultPoint | undefined {
  if (callback === "init" || callback === "terminate") return callback;
  return callback.startsWith("handle") ? "handler" : undefined;
}

function failIfArmed(node: Node, module: string, point: FaultPoint): void {
  const place = `${point} ${module}`;
  const { frame, replayBuffer, replayCursor } = node;
  if (replayCursor >= 0) {
    if (
      frame?.injectedFailures?.raised.some((fault) => fault.place === place && fault.after === replayCursor)
    )
      error(INJECTED);
    return;
  }
  const serial = node.current?.pid.serial ?? 0;
  const at = node.armedFaults.findIndex(
    (fault) =>
      fault.module === module && fault.point === point && (fault.serial === 0 || fault.serial === serial),
  );
  const fault = node.armedFaults[at];
  if (fault === undefined) return;
  node.armedFaults =
    fault.left > 1
      ? node.armedFaults.with(at, { ...fault, left: fault.left - 1 })
      : node.armedFaults.toSpliced(at, 1);
  const noted = (frame ?? replayBuffer).noted();
  noted.raised = [...noted.raised, { place, after: frame?.answers.length ?? replayBuffer.count }];
  error(INJECTED);
}
