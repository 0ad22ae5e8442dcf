/** The views that the landing page does not need. They are small, so one download costs less than one for each. */

export { createAgentsView } from "../../../pages/agents/view/agents-view.ts";
export { createDataView } from "../../../pages/agents/view/data-view.ts";
export { createInspectorExtension } from "../../../pages/agents/view/inspect-agent.ts";
export { createClusterExtension } from "../../../pages/cluster/view/cluster-extension.ts";
export { createTrialsView } from "../../../pages/decisions/view/trials-view.ts";
export { createVariablesExtension } from "../../../pages/decisions/view/variables-extension.ts";
export { createEventsExtension } from "../../../pages/events/view/events-extension.ts";
export { declareTelemetry } from "../../../pages/shared/view/service-telemetry.ts";
export { createTelemetryExtension } from "../../../pages/telemetry/view/board.ts";
export { createServicesView } from "../../../pages/telemetry/view/services-view.ts";
