/** The way into an incident: an ordinary link, which can be copied and sent. Without a seed it leads to the next one. */
import type { ReactNode } from "react";
import { incidentHash } from "../../state/incident-place.ts";

interface IncidentLinkProps {
  readonly seed?: number;
  readonly isPrimary?: boolean;
  readonly children: ReactNode;
}

export function IncidentLink({ seed, isPrimary = false, children }: IncidentLinkProps) {
  return (
    <a className={`button ${isPrimary ? "button-primary" : "button-plain"}`} href={incidentHash(seed)}>
      {children}
    </a>
  );
}
