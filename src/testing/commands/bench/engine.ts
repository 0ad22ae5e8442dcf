/** A JavaScript engine that runs benchmark requests: Node, Chromium or Firefox. */

import type { Order, Sample } from "./measure.ts";

/** What an isolate is told to do. */
export type Task = { readonly kind: "warm_up" } | { readonly kind: "measure"; readonly order: Order };

/** An isolate's reply: a sample (null after a warm-up), an error, or a timeout. */
export type Answer =
  { readonly sample: Sample | null } | { readonly error: string } | { readonly isLate: true };

export interface Engine {
  /** The name used on the command line. */
  readonly name: string;
  /** The name, with the version once an isolate has been opened. */
  title(): string;
  /** Replaces the current isolate with a fresh one, which has no compiled code or type feedback. */
  openIsolate(): Promise<void>;
  warmUp(): Promise<void>;
  /** Resolves to undefined on a timeout, after which a new isolate must be opened. */
  measure(order: Order): Promise<Sample | undefined>;
  close(): Promise<void>;
}

/** Extracts the sample from a reply. Returns undefined on a timeout and throws on an error. */
export function sampleOf(answer: Answer, order: Order): Sample | undefined {
  if ("isLate" in answer) return undefined;
  if ("error" in answer) throw new Error(`${order.id}: ${answer.error}`);
  if (answer.sample === null) throw new Error(`${order.id}: the engine answered without a sample`);
  return answer.sample;
}
