/** Runtime settings: the config server of each node, and a client that keeps working while it is down. */

export { configIsValid, configSurvivesRestart } from "./checkers.ts";
export type { ConfigClient } from "./config-client.ts";
export {
  CACHE_TTL,
  CONFIG_REQUESTS,
  createConfigClient,
  handleConfigMessage,
  RESET_CONFIG,
  readSettings,
  withLiveSettings,
  writeSetting,
} from "./config-client.ts";
export type { ConfigState } from "./config-server.ts";
export {
  CONFIG_NOT_PERSISTED,
  CONFIG_NOT_VALIDATED,
  CONSOLE_REQUESTS,
  configServerModule,
  configStateOf,
  type ElixirRequests,
  PROGRAM_REQUESTS,
  SETTINGS_ROW,
} from "./config-server.ts";
export { CONFIG_EVENTS } from "./events.ts";
export { isNewer, type Override, settingsOf } from "./overrides.ts";
export {
  hasLease,
  installPins,
  type Lease,
  leasedValues,
  overridesHere,
  pinsHere,
  pinsModule,
  setPins,
} from "./pins.ts";
export type { ConfigSchema, SettingSpec } from "./schema.ts";
export { checkUpdate, checkValue as checkSetting } from "./schema.ts";
export { pushedSettingsIn, readSubscribers, subscribeToSettings } from "./subscribers.ts";
