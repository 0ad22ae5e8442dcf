/** Opens the run that an address describes, with the views that are on the screen. */

import { SUMMARIES } from "../../catalog/summaries.ts";
import { referencesIn } from "../../engine/world/attachments.ts";
import { storedBytes } from "../../host/attachments/store.ts";
import type { MountRequest, OpenRequest, Reply } from "../../host/protocol.ts";
import type { SessionOptions } from "./session.ts";
import type { Address } from "./url-state.ts";

export async function openAddress(
  options: SessionOptions,
  address: Address,
  report: (reply: Reply<unknown>) => boolean,
  playing = address.atUs === null,
): Promise<boolean> {
  const { client, runStore, uiStore } = options;
  if (referencesIn(address.parameters).some((reference) => storedBytes(reference) === undefined)) {
    const { obtainFiles } = await import("./missing-files.ts");
    if (!obtainFiles(address, uiStore, () => void openAddress(options, address, report, playing))) {
      // The page needs some run to show while it waits for the file.
      const { parameters: _withFiles, ...plain } = address;
      if (runStore.getState().assigns.run === undefined)
        await openAddress(options, { ...plain, inputs: [], atUs: 0 }, report);
      return false;
    }
  }
  const speed = address.speed ?? SUMMARIES.find((entry) => entry.id === address.scenario)?.defaultSpeed;
  const request: OpenRequest = {
    scenario: address.scenario,
    seed: address.seed,
    inputs: address.inputs,
    ...(address.parameters && { parameters: address.parameters }),
    ...(address.defects && { defects: address.defects }),
    seekUs: address.atUs ?? 0,
    playing,
    ...(speed === undefined ? {} : { speed }),
    ...(address.untilUs === null ? {} : { untilUs: address.untilUs }),
  };
  const { lens, selection } = address;
  const { params, level } = uiStore.getState();
  const views: readonly MountRequest[] = [
    { view: "run", params: { level } },
    { view: lens, params: params[lens] ?? {} },
    { view: "timeline", params: {} },
    { view: "inspector", params: { target: selection, level } },
  ];
  if (!report(await client.open(request, views))) return false;
  uiStore.setState({ lens, selection });
  return true;
}
