/** Converts between a URL hash and the `RunSpec` that determines a run. */

import type { RunSpec } from "#worker/compare-protocol.ts";
import { withoutLesson } from "./migrations/lesson-link.ts";
import type { RunStore } from "./run-store.ts";
import { applyPreset, defaultAddress } from "./session-address.ts";
import { type Address, parseAddress, writeAddress } from "./url-state.ts";

/** The spec of the run that this hash links to; null while no run is open. */
export function specOfHash(hash: string, runStore: RunStore): RunSpec | null {
  const address = addressOfHash(hash, runStore);
  if (address === null) return null;
  const { scenario, seed, inputs, parameters, defects } = address;
  return { scenario, seed, inputs, ...(parameters && { parameters }), ...(defects && { defects }) };
}

/** Replaces the run in `hash`, keeping page, time and speed. */
export function hashOfSpec(spec: RunSpec, hash: string, runStore: RunStore): string | null {
  const address = addressOfHash(hash, runStore);
  if (address === null) return null;
  const { parameters: _own, defects: _planted, ...rest } = address;
  const other: Address = { ...rest, ...spec };
  return writeAddress(other);
}

/** The same link with some of its parts changed; null while no run is open. */
export function changedHash(hash: string, change: Partial<Address>, runStore: RunStore): string | null {
  const address = addressOfHash(hash, runStore);
  if (address === null) return null;
  // The link keeps an earlier version, so that whoever opens it still gets the note.
  const version = address.otherVersionOf && /[?&]v=(\d+)/.exec(hash)?.[1];
  return writeAddress({ ...address, ...change }, version);
}

export function addressOfHash(hash: string, runStore: RunStore): Address | null {
  const { assigns, scenarios } = runStore.getState();
  if (assigns.run === undefined) return null;
  const ids = scenarios.map((scenario) => scenario.id);
  return applyPreset(parseAddress(withoutLesson(hash), ids, defaultAddress(ids)));
}
