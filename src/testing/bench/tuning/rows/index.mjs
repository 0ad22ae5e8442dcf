// The rows of `npm run bench -- tuning`. To add one, write a module that exports a `Row`, and list it here.
import { advice } from "./advice.mjs";
import { changingLoad } from "./changing-load.mjs";
import { control } from "./control.mjs";
import { drawnDays, givenDay, writtenDays } from "./days.mjs";
import { faults } from "./faults.mjs";
import { generated } from "./generated.mjs";
import { generatedInterests } from "./generated-interests.mjs";
import { grid } from "./grid.mjs";
import { interests } from "./interests.mjs";
import { optimum, teamSize } from "./measures.mjs";
import { services } from "./services.mjs";
import { surges } from "./surges.mjs";

/**
 * @typedef {object} Bench
 * @property {readonly number[]} seeds
 * @property {readonly number[]} baselineSeeds
 * @property {number} phaseS
 * @property {readonly number[]} problemSeeds those of the generated problems
 * @property {boolean} showsTrials
 * @property {boolean} checksProblems whether the generated problems and the services have their invariants checked
 * @property {readonly import("../surge-plans.mjs").SurgePlan[]} plans
 * @property {readonly import("./services.mjs").Service[]} services
 * @property {import("../pool.mjs").RunJob} run runs one of the row's `jobs` on a worker thread
 */

/**
 * @typedef {object} Row
 * @property {string} id
 * @property {string} title
 * @property {string} goal
 * @property {number} [passingShare] the share of its results that must pass; 0.9 by default
 * @property {readonly ((input: any) => Promise<unknown>)[]} jobs named functions from plain data to plain data
 * @property {(bench: Bench) => Promise<readonly boolean[] | readonly (readonly boolean[])[]>} measure prints its figures, and says for each seed
 *   whether it passed; a row with several problems says so for each
 */

/** @type {readonly Row[]} */
export const ROWS = [
  grid,
  changingLoad,
  faults,
  surges,
  givenDay,
  drawnDays,
  writtenDays,
  interests,
  generated,
  generatedInterests,
  services,
  advice,
  optimum,
  teamSize,
  control,
];
