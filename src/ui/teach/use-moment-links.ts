/** The moments of the gallery; empty until they have been fetched. */
import { useEffect, useState } from "react";
import { loadMomentLinks, type MomentLink, useRunState } from "../../view/index.ts";

export function useMomentLinks(): readonly MomentLink[] {
  const engineVersion = useRunState((state) => state.engineVersion);
  const [links, setLinks] = useState<readonly MomentLink[]>([]);
  useEffect(() => {
    let isWanted = true;
    void loadMomentLinks(engineVersion).then((loaded) => {
      if (isWanted) setLinks(loaded);
    });
    return () => {
      isWanted = false;
    };
  }, [engineVersion]);
  return links;
}
