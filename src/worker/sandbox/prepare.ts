/** Starts the sandbox of the run on the screen. The editor does so first, to learn the scenario's id; the client takes it over. */

import type { Parameters, Reply } from "../protocol.ts";
import { sandboxKeyOf } from "../user-code.ts";
import { Sandbox } from "./sandbox.ts";

let prepared: { readonly key: string; readonly sandbox: Sandbox } | undefined;

/** The id of the scenario that the code defines, or the mistake in the code. */
export async function prepareSandbox(parameters: Parameters): Promise<Reply<string>> {
  prepared?.sandbox.terminate();
  const sandbox = new Sandbox("simulation", parameters);
  prepared = { key: sandboxKeyOf(parameters), sandbox };
  const loaded = await sandbox.loaded;
  if (!loaded.ok && prepared?.sandbox === sandbox) prepared = undefined;
  return loaded;
}

export async function takeSandbox(parameters: Parameters): Promise<Reply<Sandbox>> {
  const isPrepared = prepared?.key === sandboxKeyOf(parameters);
  if (!isPrepared) prepared?.sandbox.terminate();
  const sandbox = (isPrepared ? prepared?.sandbox : undefined) ?? new Sandbox("simulation", parameters);
  prepared = undefined;
  const loaded = await sandbox.loaded;
  return loaded.ok ? { ok: true, value: sandbox } : loaded;
}
