/** Covers the page when the run has halted or the worker is lost. Its content is prefetched once the run is live. */

import { useEffect } from "react";
import { useRunState } from "../state/hooks.ts";
import { lazyComponent } from "./loading/lazy-component.tsx";
import { type Loader, preload } from "./loading/use-code.ts";
import type * as Trouble from "./trouble-panel.tsx";

const loadPanel: Loader<typeof Trouble.TroublePanel> = async () =>
  (await import("./trouble-panel.tsx")).TroublePanel;
const TroublePanel = lazyComponent(loadPanel, {
  subject: "The run has stopped, and its report",
  place: "floating",
});

export function ConnectionPanel() {
  const connection = useRunState((state) => state.connection);
  const isLive = connection.kind === "live";
  useEffect(() => {
    // Prefetch, because the network may be down by the time the panel is needed.
    if (isLive) void preload(loadPanel);
  }, [isLive]);
  if (connection.kind === "connecting" || connection.kind === "live") return null;
  return <TroublePanel trouble={connection} />;
}
