/** After an update, tells the visitor which version they have, and leads to its changelog. */

import { describeOtherVersion } from "#beam/world/engine.ts";
import { publishedVersion } from "#worker/published.ts";
import { runStore, uiStore } from "../../state/hooks.ts";
import { addressOfHash } from "../../state/run-spec.ts";
import type { Session } from "../../state/session.ts";
import { addNotice } from "../../state/ui-store.ts";

export function announceUpdate(session: Session): void {
  // A teacher's published folder has no manual, and its versions are those of the chapters.
  if (publishedVersion() !== undefined) return;
  const address = addressOfHash(session.linkHash(), runStore);
  const wasOnlyWatched =
    address?.inputs.length === 0 && address.scenario === runStore.getState().scenarios[0]?.id;
  const replayed = wasOnlyWatched && describeOtherVersion(address);
  uiStore.setState(({ notices }) => ({ notices: notices.filter(({ text }) => text !== replayed) }));
  addNotice(uiStore, "info", `You now have version ${MABEAM_VERSION}.`, {
    label: "What changed",
    press: () => window.open("./manual/CHANGELOG.html", "_blank", "noopener"),
  });
}
