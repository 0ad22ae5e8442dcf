/** Reads the search on one variable, for the Tuning page and for the figure of the Overview. */

import { type VariableWords, variableWords } from "#analysis/narration/variable-wording.ts";
import type { Run } from "#analysis/run/run.ts";
import { type InPlay, isTrainingBesideService, readInPlay } from "#analysis/trials/in-play.ts";
import { readSearch } from "#analysis/trials/read-search.ts";
import type { SearchData } from "#analysis/trials/search-data.ts";
import type { Node } from "#beam/kernel/index.ts";
import {
  type Forecast,
  forecastProposal,
  isAboutOwnSystem,
  ownTeamOf,
  readControl,
  readProposableSettings,
  readSource,
  readTeam,
  readVariablesInForce,
  type VariableReading,
} from "#mabeam/platform/index.ts";
import { variableOf } from "#mabeam/variables/index.ts";
import { textParam, type ViewParams } from "#worker/live-view.ts";
import { readSearchStatus, type SearchStatus } from "./search-status.ts";

export interface SearchReading {
  /** All that a user can choose: the variables, and the settings that can be proposed. */
  readonly variables: readonly (VariableWords & Pick<VariableReading, "spec" | "value" | "isLive">)[];
  readonly inPlay: Pick<InPlay, "variable" | "cueUs">;
  /** Of the chosen variable, or else of the one in play. */
  readonly search: SearchData;
  readonly status: SearchStatus;
  readonly proposal: string | null;
  readonly isFrozen: boolean;
  /** The answer to the parameter `suggest`; `forecast` is null where the agents can measure no other value. */
  readonly suggestion: { readonly request: string; readonly forecast: Forecast | null } | null;
}

/**
 * Parameter `variable`: the one to show in the place of the one in play. Parameter `suggest`: `KEY VARIABLE`. A forecast is
 * costly, so it is made once for each value of it.
 * The reading is null until the variables are declared.
 */
export function createSearchReading(): (run: Run, params: ViewParams) => SearchReading | null {
  let suggestion: SearchReading["suggestion"] = null;
  return (run, params) => {
    const { nodes } = run.world;
    // A user's own agents vote on a plain variable by their code, so it has no trials.
    const variables = ownTeamOf(nodes[0])
      ? readVariablesInForce(nodes).filter(({ name }) => readSource(nodes, name) !== undefined)
      : [...readVariablesInForce(nodes), ...readProposableSettings(nodes)];
    const inPlay = inPlayAmong(run, variables);
    if (inPlay === null) return null;
    const chosen = variables.find(({ name }) => name === textParam(params, "variable"))?.name;
    // A service without variables has no search to show.
    if (chosen === undefined && inPlay.cueUs === null && isTrainingBesideService(nodes, inPlay.variable))
      return null;
    const { focus, search } = searchOn(run, (chosen !== undefined && readInPlay(run, chosen)) || inPlay);
    if (search === null) return null;
    const request = textParam(params, "suggest");
    if (request === "") suggestion = null;
    else if (suggestion?.request !== request)
      suggestion = { request, forecast: forecastOrNull(nodes, request.split(" ").slice(1)) };
    // Beside a user's service, the platform's own variables and settings are left to plans.
    const isOffered = ({ name }: { readonly name: string }): boolean =>
      !isAboutOwnSystem(nodes) ||
      [focus.variable, inPlay.variable].includes(name) ||
      !(name.includes(".") || isTrainingBesideService(nodes, name));
    return {
      variables: variables.filter(isOffered).map(({ name, spec, value, isLive }) => ({
        ...variableWords(run.world.scenario, name),
        spec,
        value,
        ...(isLive && { isLive }),
      })),
      inPlay: { variable: inPlay.variable, cueUs: inPlay.cueUs },
      search,
      status: readSearchStatus(run, focus),
      proposal: focus.proposal?.id ?? null,
      isFrozen: variableOf(readTeam(nodes), focus.variable)?.isFrozen === true,
      suggestion,
    };
  };
}

function inPlayAmong(run: Run, variables: readonly { readonly name: string }[]): InPlay | null {
  const inPlay = readInPlay(run);
  if (!ownTeamOf(run.world.nodes[0]) || variables.some(({ name }) => name === inPlay?.variable))
    return inPlay;
  return variables[0] ? readInPlay(run, variables[0].name) : null;
}

/** A past decision gives way to what agents have tried alone since, and to a value that was set in another way, as by the controller. */
function searchOn(run: Run, inPlay: InPlay): { readonly focus: InPlay; readonly search: SearchData | null } {
  const search = readSearch(run, inPlay);
  // The outcome of the user's own request stays in view.
  const isControlled =
    inPlay.proposal?.proposer !== "person" && readControl(run.world.nodes, inPlay.variable) !== undefined;
  if (search?.candidate == null || (inPlay.isRecent && !isControlled)) return { focus: inPlay, search };
  const focus = { ...inPlay, trial: undefined, proposal: undefined };
  const present = readSearch(run, focus);
  const isSuperseded = !search.base.isCurrent && present?.base.place[0] !== search.candidate.place[0];
  return isControlled || isSuperseded || present?.evidence.length
    ? { focus, search: present }
    : { focus: inPlay, search };
}

/** A user's `measure` may throw for a value that no agent has tried. A vote on that value would report it. */
function forecastOrNull(nodes: readonly Node[], names: readonly string[]): Forecast | null {
  try {
    return forecastProposal(nodes, names) ?? null;
  } catch {
    return null;
  }
}
