/** What a user's own team tunes, as its features declare it. */

import type { Scenario } from "#beam/world/scenario.ts";

/** The variables that nothing measures, so that only the team's proposals change them. There are none without such a team. */
export function listTeamVariables({ features = [] }: Pick<Scenario, "features">): readonly string[] {
  if (!features.some(({ ownTeam }) => ownTeam)) return [];
  return features.flatMap(({ variables = [] }) =>
    variables.flatMap(({ name, objective, measure }) => (objective || measure ? [] : name)),
  );
}
