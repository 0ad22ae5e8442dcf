/** The changes of the registry server's state, read once for all checkers of a world. */

import { serverStateOf } from "#beam/otp/index.ts";
import { PROCESS_REGISTRY, type RegistryState } from "../../registry/index.ts";
import { type JoinChanges, serviceChanges } from "../services/service-checker.ts";

export const registryChanges: JoinChanges<RegistryState> = serviceChanges(
  PROCESS_REGISTRY,
  (process) => serverStateOf(process)?.state as RegistryState | undefined,
);
