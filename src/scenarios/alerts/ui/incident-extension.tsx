/** During an incident, shows only what the player has looked at in place of the telemetry page. */

import { useMemo } from "react";
import type { ExtensionProps } from "#dashboard/page.ts";
import { useRun, useUi } from "#dashboard/state/hooks.ts";
import { incidentIn } from "#dashboard/state/incident-place.ts";
import { IncidentBoard } from "./incident/incident-board.tsx";

export function Extension({ Base, ...props }: ExtensionProps<"telemetry">) {
  const text = useUi((state) => state.carried.incident);
  const scenario = useRun((run) => run.scenario);
  const seed = useRun((run) => run.seed);
  const place = useMemo(() => incidentIn(text, scenario, seed), [text, scenario, seed]);
  if (place === null) return <Base {...props} />;
  const incident = props.assigns.incident ?? null;
  return <IncidentBoard key={seed} place={place} incident={incident} setParams={props.setParams} />;
}
