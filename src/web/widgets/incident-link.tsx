/** The way into an incident: an ordinary link, which can be copied and sent. Without a seed it leads to the next one. */
import type { ReactNode } from "react";
import { useRunState } from "../state/hooks.ts";
import { incidentHash } from "../state/incident-place.ts";

interface IncidentLinkProps {
  readonly seed?: number;
  readonly isPrimary?: boolean;
  readonly children: ReactNode;
}

export function IncidentLink({ seed, isPrimary = false, children }: IncidentLinkProps) {
  const engineVersion = useRunState((state) => state.engineVersion);
  return (
    <a
      className={`button ${isPrimary ? "button-primary" : "button-plain"}`}
      href={incidentHash(engineVersion, seed)}
    >
      {children}
    </a>
  );
}
