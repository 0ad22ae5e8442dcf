/** The invariants of the Foundation's services, each with a seeded bug that it catches. */

import type { SeededBug } from "../../../analysis/seeded-bug.ts";
import { readSupervisor, type SupervisorView } from "../../../engine/otp/index.ts";
import type { Checker } from "../../../engine/world/checkers/checker.ts";
import { ALERT_CHECKERS } from "../../../platform/foundation/alerts/index.ts";
import { serviceChanges, serviceChecker } from "../../../platform/foundation/checkers/index.ts";
import { configIsValid, configSurvivesRestart } from "../../../platform/foundation/config/index.ts";
import { FORGETS_SEQUENCE, storeIsContiguous } from "../../../platform/foundation/event-store/index.ts";
import { IGNORES_TIMEOUT, silenceIsUnhealthy } from "../../../platform/foundation/health/index.ts";
import {
  ABANDONS_HEALTHY,
  CUTS_OVER_EARLY,
  failsOverOnlyWhenSick,
  losesNoEntry,
  oneSourceOfTruth,
  STALE_CACHE,
} from "../../../platform/foundation/managed-registry/index.ts";
import {
  KEEPS_DEAD_SERVICE,
  readyServicesAreAlive,
} from "../../../platform/foundation/service-registry/index.ts";
import { childIdOf, FOUNDATION, FOUNDATION_SERVICES, IGNORES_DEPENDENCIES } from "./supervisor.ts";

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

function bug(id: string, component: string, checker: Checker, description: string): SeededBug {
  return { id, component, description, invariant: checker.title, checker: checker.id, scenario: "platform" };
}

export const FOUNDATION_SEEDED_BUGS: readonly SeededBug[] = [
  bug(IGNORES_DEPENDENCIES, "foundation", startsInDependencyOrder, "Services start in alphabetical order."),
  bug(
    KEEPS_DEAD_SERVICE,
    "service registry",
    readyServicesAreAlive,
    "A service that has ended stays listed as ready.",
  ),
  bug(IGNORES_TIMEOUT, "health monitor", silenceIsUnhealthy, "A health check never times out."),
  bug(
    FORGETS_SEQUENCE,
    "event store",
    storeIsContiguous,
    "A restarted store numbers its events from 1 again.",
  ),
  bug(STALE_CACHE, "process registry", oneSourceOfTruth, "A write does not invalidate the lookup cache."),
  bug(
    CUTS_OVER_EARLY,
    "process registry",
    losesNoEntry,
    "A backend switch cuts over before it has copied the entries.",
  ),
  bug(
    ABANDONS_HEALTHY,
    "process registry",
    failsOverOnlyWhenSick,
    "Every health check of the backend fails.",
  ),
];
