/** The context that the parts of an open incident share: the player's progress and the actions. */
import { createContext, use } from "react";
import { WHOLE_PAGE } from "#dashboard/state/display.ts";
import { uiStore } from "#dashboard/state/hooks.ts";
import { type IncidentPlace, writeIncident } from "#dashboard/state/incident-place.ts";

export interface IncidentContextValue {
  readonly place: IncidentPlace;
}

export const IncidentContext = createContext<IncidentContextValue | null>(null);

export function useIncident(): IncidentContextValue {
  const value = use(IncidentContext);
  if (value === null) throw new Error("useIncident must be used inside an incident");
  return value;
}

/** Records another inspection or the answer. Answering reveals the whole dashboard. */
export function goOnIn(place: IncidentPlace, change: Partial<IncidentPlace>): void {
  const next = { ...place, ...change };
  const carried = { ...uiStore.getState().carried, incident: writeIncident(next) };
  uiStore.setState(next.answer === null ? { carried } : { carried, display: WHOLE_PAGE });
}

/** Leaves the incident; its run stays. */
export function leaveIncident(): void {
  const { incident: _left, ...carried } = uiStore.getState().carried;
  uiStore.setState({ carried, display: WHOLE_PAGE });
}
