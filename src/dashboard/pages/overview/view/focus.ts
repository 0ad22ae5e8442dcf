/**
 * The subject of the Overview's chart and of its variable card.
 *
 * Invariant: neither time nor the agents' work changes what the chart measures. Only the user's actions and choice do.
 */

import { observedSpec, roleOf } from "#analysis/run/action-role.ts";
import type { InputNote } from "#analysis/run/input-note.ts";
import { isScripted } from "#analysis/run/input-note.ts";
import type { Run } from "#analysis/run/run.ts";
import { readSearchedVariables } from "#analysis/trials/in-play.ts";
import {
  clientFiguresOf,
  isAboutOwnSystem,
  listTeamVariables,
  type PlatformParameters,
  readClientFigures,
  readLiveStudy,
  readOwnService,
  readSource,
  readValuesInForce,
} from "#mabeam/platform/index.ts";

export interface Focus {
  /** Undefined until the variables are declared. */
  readonly variable: string | undefined;
  /** Otherwise the chart shows what the variable is judged by. */
  readonly isTraffic: boolean;
  /** The time of the user's newest action. */
  readonly actionUs: number | null;
}

export function readFocus(run: Run, chosen: string): Focus {
  const { nodes, actions, parameters } = run.world;
  const { action, atUs: actionUs = null } = run.notes.findLast((note) => turnsChart(run, note))?.record ?? {};
  const spec = action && actions.find(action.kind);
  const { searched, own } = readSearchedVariables(run);
  const hasClients = readClientFigures(nodes) !== undefined;
  const hasService = readOwnService(nodes) !== undefined;
  const live = searched.filter((name) => readSource(nodes, name) === "live");
  const isForClients = (name: string): boolean =>
    listTeamVariables(run.world.scenario).includes(name)
      ? hasService
      : readSource(nodes, name) === "live" &&
        (hasService
          ? own.includes(name)
          : clientFiguresOf(nodes, readLiveStudy(nodes, name) ?? readLiveStudy(nodes)) !== undefined);
  const focusOn = (variable: string): Focus => ({ variable, isTraffic: isForClients(variable), actionUs });

  const named = [chosen, spec?.target === "variable" ? action?.target : ""].find(
    (name) => name && Object.hasOwn(readValuesInForce(nodes), name),
  );
  if (named !== undefined) return focusOn(named);
  const [ofTeam] = own.filter((name) => listTeamVariables(run.world.scenario).includes(name));
  if (ofTeam !== undefined) return focusOn(ofTeam);
  // The model's variables share one chart, so the card can follow the one that changed last.
  const training = searched.filter((name) => !own.includes(name) && !live.includes(name));
  const changed = run.scoreboard.activations.findLast(
    ({ variable, version }) => version > 1 && training.includes(variable),
  );
  const ofModel =
    isAboutOwnSystem(nodes) && spec?.retunes !== "training" ? undefined : (changed?.variable ?? training[0]);
  // A user who brings a table first wants to know how well it is learned.
  const isAboutTable =
    !hasService &&
    action === undefined &&
    own.length === 0 &&
    Boolean((parameters as PlatformParameters).data);
  if (isAboutTable || spec?.retunes === "training") return { variable: ofModel, isTraffic: false, actionUs };
  if (hasService) {
    const offered = live.find((name) => name === readClientFigures(nodes)?.tradeOff?.variable);
    return { variable: offered ?? live.find(isForClients) ?? own[0], isTraffic: true, actionUs };
  }
  const usual = (action && live.find(isForClients)) ?? own[0] ?? live[0];
  return usual === undefined ? { variable: ofModel, isTraffic: hasClients, actionUs } : focusOn(usual);
}

/** Drawing a digit or running a console line leaves the chart as it is. */
function turnsChart({ world, reports }: Run, note: InputNote): boolean {
  if (isScripted(world, note) || reports.about(note.number)?.refusal !== undefined) return false;
  const { action } = note.record;
  const spec = observedSpec(world, action);
  return spec?.target === "variable" || spec?.retunes !== undefined || roleOf(world, action) !== "order";
}
