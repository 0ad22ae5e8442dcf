/** What a user's own team tunes, as its features declare it. */

import type { Scenario } from "../../../engine/world/scenario.ts";

type Declared = Pick<Scenario, "features">;

/** The variables that nothing measures, so that only the team's proposals change them. There are none without such a team. */
export function listTeamVariables({ features = [] }: Declared): readonly string[] {
  if (!features.some(({ ownTeam }) => ownTeam)) return [];
  return features.flatMap(({ variables = [] }) =>
    variables.flatMap(({ name, objective, measure }) => (objective || measure ? [] : name)),
  );
}

/** Whether a user's own team runs beside a service, which has `requests` or a setting that is a variable. */
export function isTeamBesideService({ features = [] }: Declared): boolean {
  return (
    features.some(({ ownTeam }) => ownTeam) &&
    features.some(({ service, variables = [] }) => service || variables.some(({ setting }) => setting))
  );
}
