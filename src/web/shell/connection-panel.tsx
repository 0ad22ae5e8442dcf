/** Covers the page when the run has halted or the worker is lost. Its content is prefetched once the run is live. */
import { lazy, Suspense, useEffect } from "react";
import { useRunState } from "../state/hooks.ts";

const fetchPanel = () => import("./trouble-panel.tsx");
const TroublePanel = lazy(async () => ({ default: (await fetchPanel()).TroublePanel }));

export function ConnectionPanel() {
  const connection = useRunState((state) => state.connection);
  const isLive = connection.kind === "live";
  useEffect(() => {
    // Prefetch, because the network may be down by the time the panel is needed.
    if (isLive) fetchPanel().catch(() => undefined);
  }, [isLive]);
  if (connection.kind === "connecting" || connection.kind === "live") return null;
  return (
    <Suspense fallback={null}>
      <TroublePanel trouble={connection} />
    </Suspense>
  );
}
