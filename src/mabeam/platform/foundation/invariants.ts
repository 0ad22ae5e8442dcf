/** The invariants of the Foundation's services. */

import { readSupervisor, type SupervisorView } from "#beam/otp/index.ts";
import type { Checker } from "#beam/world/checkers/checker.ts";
import { ALERT_CHECKERS } from "#foundation/alerts/index.ts";
import { serviceChanges, serviceChecker } from "#foundation/checkers/index.ts";
import { configIsValid, configSurvivesRestart } from "#foundation/config/index.ts";
import { storeIsContiguous } from "#foundation/event-store/index.ts";
import { silenceIsUnhealthy } from "#foundation/health/index.ts";
import {
  failsOverOnlyWhenSick,
  losesNoEntry,
  oneSourceOfTruth,
} from "#foundation/registry/switching/index.ts";
import { readyServicesAreAlive } from "#foundation/service-discovery/index.ts";
import { childIdOf, FOUNDATION, FOUNDATION_SERVICES } from "./supervisor.ts";

const startsInDependencyOrder = serviceChecker<SupervisorView>(
  {
    id: "services_start_in_order",
    title: "Every Foundation service starts after its dependencies, and so stops before them.",
    source: "OTP design principles, supervision trees",
  },
  serviceChanges(FOUNDATION, readSupervisor),
  () => ({
    memory: [],
    inspect({ after }) {
      if (after === undefined) return undefined;
      const position = (name: string): number => after.children.findIndex(({ id }) => id === childIdOf(name));
      for (const { name, dependsOn } of FOUNDATION_SERVICES) {
        const later = dependsOn.find((dependency) => position(dependency) > position(name));
        if (later !== undefined) return `${name} starts before ${later}, on which it depends`;
      }
      return undefined;
    },
  }),
);

export const FOUNDATION_CHECKERS: readonly Checker[] = [
  startsInDependencyOrder,
  readyServicesAreAlive,
  silenceIsUnhealthy,
  storeIsContiguous,
  configIsValid,
  configSurvivesRestart,
  ...ALERT_CHECKERS,
  oneSourceOfTruth,
  losesNoEntry,
  failsOverOnlyWhenSick,
];
