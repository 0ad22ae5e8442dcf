/** Starts the open run again with other features. As with other parameters, its interventions do not carry over. */

import type { Reply } from "#worker/protocol.ts";
import { firstPageOf, pagesOf } from "./navigation/index.ts";
import { watchRun } from "./run-store.ts";
import type { SessionOptions } from "./session.ts";
import { currentAddress } from "./session-address.ts";
import { addNotice } from "./ui-store.ts";
import type { Address } from "./url-state.ts";

interface FeatureChange extends Partial<Pick<Address, "seed" | "parameters">> {
  readonly features: readonly string[];
}

interface Commands {
  readonly open: (address: Address) => Promise<boolean>;
  readonly report: (reply: Reply<unknown>) => boolean;
}

export async function setFeatures(
  options: SessionOptions,
  { features, ...change }: FeatureChange,
  { open, report }: Commands,
): Promise<void> {
  const { client, runStore, uiStore } = options;
  const { run } = runStore.getState().assigns;
  if (run === undefined) return;
  const { scenario } = run;
  const isCurrent = watchRun(runStore);
  const reply = await client.changeFeatures({ ...client.settings(), ...change, scenario, features });
  // The user may have opened another run while the features' code was fetched.
  if (!isCurrent() || !report(reply) || !reply.ok) return;
  const { parameters, resets } = reply.value;
  const now = currentAddress(options);
  const fixed = run.features?.filter(({ isFixed }) => isFixed) ?? [];
  const pages = pagesOf({ scenario, features: [...fixed, ...features.map((id) => ({ id }))] });
  const lens = pages.includes(now.lens) ? now.lens : firstPageOf(scenario);
  const isOpen = await open({
    ...now,
    ...change,
    parameters,
    lens,
    selection: null,
    atUs: null,
    untilUs: null,
    inputs: [],
  });
  if (isOpen && resets.length > 0)
    addNotice(uiStore, "info", `Reset to the default for these features: ${resets.join(". ")}.`);
}
