/** The three tabs of Telemetry, which share most of their parts and load together. */

export { PageComponent as AlertsPage } from "./alerts-page.tsx";
export { PageComponent as ServicesPage } from "./services-page.tsx";
export { Extension } from "./telemetry-extension.tsx";
export { topicOf } from "./telemetry-topic.tsx";
