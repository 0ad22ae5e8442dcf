/**
 * Chooses the picture and the fields that show a model's point, unless the visitor has chosen.
 *
 * The choice rests on what the first seconds show, so that it seldom changes during a run.
 */

import type { Run } from "#analysis/run/run.ts";
import { memoizeByObject } from "#beam/base/index.ts";
import {
  CATEGORIES_MAX,
  CATEGORY_LENGTH_MAX,
  countMessageEvents,
  type Fields,
  hasReplied,
  ownAgentsIn,
  ownTeamOf,
} from "#mabeam/platform/index.ts";
import { findNamedAgent } from "./agent-names.ts";
import type { OwnRow, PictureName, TeamMap } from "./assigns.ts";
import { isBlank, isNumeric, valueIn } from "./field-history.ts";
import { LANES_MAX } from "./sequence-data.ts";
import type { Team } from "./team-past.ts";

const PICTURES: readonly PictureName[] = ["rows", "messages", "map"];
const SAMPLES_READ = 12;
/** A team that has sent nothing by this time is no protocol. */
const SILENT_AFTER_US = 5_000_000;
/** These fields change in most models, and say little about any. */
const BOOKKEEPING = /^(x|y|neighbou?rs|(round|generation|step|tick|clock|time|seq|task)s?|.*(_ms|Ms|_at))$/;
/** So few rows would leave the picture empty. */
const FEW_AGENTS = 4;

type Shape = Pick<TeamMap, "space" | "links">;

interface Choice extends FieldChoice {
  readonly picture: PictureName;
  /** Whether the model opens on Messages, whichever picture is shown. */
  readonly suitsMessages: boolean;
}

/** The choices belong to the run and not to a view, because every rewind creates the view anew. */
const latestOf = memoizeByObject((_run: Run) => new Map<string, readonly [atUs: number, choice: unknown]>());

/** A rewind keeps the choice of the latest moment that was shown, because the first moments of a run say too little about its model. */
function keepLatest<T>(run: Run, key: string, decide: () => T): T {
  const [atUs = 0, latest] = latestOf(run).get(key) ?? [];
  if (run.world.nowUs < atUs) return latest as T;
  const choice = decide();
  latestOf(run).set(key, [run.world.nowUs, choice]);
  return choice;
}

export function choose(
  run: Run,
  team: Team,
  map: Shape,
  wanted: Record<"picture" | "field", string>,
): Choice {
  const suited = keepLatest(run, "picture", () => choosePicture(run.world, map));
  const picture = PICTURES.find((one) => one === wanted.picture) ?? suited;
  const fields = keepLatest(run, `${picture} ${wanted.field}`, () =>
    chooseFields(run, team, picture, wanted.field),
  );
  return { ...fields, picture, suitsMessages: suited === "messages" };
}

/**
 * Agents with positions get the map. A small team gets Messages if it is a protocol: its agents answer each other, have different
 * roles, or take no steps of their own. Of the rest, those with neighbours get the map, and a few that talk get Messages.
 */
function choosePicture({ nodes, nowUs }: Run["world"], map: Shape): PictureName {
  if (map.space !== null) return "map";
  const kinds = ownTeamOf(nodes[0])?.kinds.filter(({ count }) => count > 0) ?? [];
  const size = kinds.reduce((sum, { count }) => sum + count, 0);
  const isProtocol = kinds.length > 1 || kinds.every(({ hasStep }) => !hasStep) || hasReplied(nodes);
  const isSilent = nowUs > SILENT_AFTER_US && countMessageEvents(nodes) === 0;
  if (size > 1 && size <= LANES_MAX && isProtocol && !isSilent) return "messages";
  if (map.links.length > 0) return "map";
  return size > 1 && size <= FEW_AGENTS && countMessageEvents(nodes) > 0 ? "messages" : "rows";
}

interface FieldFacts {
  readonly name: string;
  /** `agent` has names of agents, `word` has too many words for a category, and `blank` has had no value but `nil`. */
  readonly type: "category" | "integer" | "fraction" | "agent" | "word" | "blank" | "text";
  readonly hasChanged: boolean;
  /** Whether every agent began with 0, as with a score or a count. */
  readonly isTally: boolean;
  /** Whether the agents have different values now. */
  readonly differs: boolean;
  /** Whether every agent has it. */
  readonly isCommon: boolean;
}

interface FieldChoice {
  /** All that can be chosen, beginning with those of the most numerous kind of agent. */
  readonly names: readonly string[];
  readonly charted: string | undefined;
  readonly colouring: string | undefined;
  /** A constant field that tells the agents apart, such as an id. */
  readonly remark: string | undefined;
  /** For the map: a field that names agents, and one of words. */
  readonly pointer: string | undefined;
  readonly caption: string | undefined;
}

function listFieldNames(rows: readonly OwnRow[]): readonly string[] {
  const sizes = new Map<string, number>();
  for (const { kind, isCopy } of rows) sizes.set(kind, (sizes.get(kind) ?? 0) + Number(!isCopy));
  const sorted = rows.toSorted((a, b) => (sizes.get(b.kind) ?? 0) - (sizes.get(a.kind) ?? 0));
  return [...new Set(sorted.flatMap(({ fields }) => Object.keys(fields ?? {})))];
}

function typeOf(values: ReadonlySet<Fields[string]>, isProtocol: boolean): FieldFacts["type"] {
  const all = [...values];
  const isWord = (value: Fields[string]): boolean =>
    typeof value !== "string" || (value.length <= CATEGORY_LENGTH_MAX && /^[:#]?[\p{L}\d_ -]*$/u.test(value));
  if (!all.every(isWord)) return "text";
  const numbers = all.filter((value) => typeof value === "number");
  if (all.every(isBlank)) return "blank";
  if (all.every((value) => isBlank(value) || findNamedAgent(value))) return "agent";
  if (!isNumeric(all, isProtocol) && all.length <= CATEGORIES_MAX) return "category";
  if (numbers.length === 0) return "word";
  return numbers.every(Number.isInteger) ? "integer" : "fraction";
}

function surveyFields({ samples }: Run, { rows, past }: Team, picture: PictureName): readonly FieldFacts[] {
  const sampled = samples.slice(0, SAMPLES_READ).flatMap(({ custom }) => Object.entries(ownAgentsIn(custom)));
  const between =
    picture === "messages" ? past.changes.map(({ agent, after }) => [agent, after] as const) : [];
  const states = [...sampled, ...between, ...rows.map(({ agent, fields }) => [agent, fields] as const)];
  return listFieldNames(rows).map((name) => {
    const values = new Set<Fields[string]>();
    let hasChanged = false;
    for (const [agent, fields] of states) {
      if (fields === null || !Object.hasOwn(fields, name)) continue;
      values.add(fields[name] as Fields[string]);
      hasChanged ||= fields[name] !== (past.first.get(agent) ?? fields)[name];
    }
    const now = rows.flatMap(({ fields }) => valueIn(fields, name));
    const isTally = [...past.first.values()].every((fields) => (fields[name] ?? 0) === 0);
    const differs = new Set(now).size > 1;
    return {
      name,
      type: typeOf(values, picture === "messages"),
      hasChanged,
      isTally,
      differs,
      isCommon: now.length === rows.length,
    };
  });
}

/**
 * The chart shows a field that changes. Lanes and maps are coloured by a category if there is one, on a map even by a constant one
 * such as a resident's group. A field that the visitor has chosen does both.
 */
function chooseFields(run: Run, team: Team, picture: PictureName, wanted: string): FieldChoice {
  const surveyed = surveyFields(run, team, picture);
  // A nested value is offered by its parts, such as `q.a`.
  const all = surveyed.filter(({ name }) => !surveyed.some((part) => part.name.startsWith(`${name}.`)));
  const names = all.map(({ name }) => name);
  const plain = all.filter(({ type }) => !["text", "word", "blank"].includes(type));
  const telling = plain.filter(({ name }) => !BOOKKEEPING.test(name));
  // The parts of a nested value come last, because they are mostly an agent's notes on its peers.
  const changing = telling.filter(({ hasChanged, name }) => hasChanged && !/\.agent_\d+/.test(name));
  const categories = changing.filter(({ type }) => type === "category");
  const category = categories.find(({ isCommon }) => isCommon) ?? categories[0];
  // Names of agents soon outnumber the colours, so such a field would be given up in the middle of a run.
  const lasting = telling.filter(({ type }) => type !== "agent");
  const integers = changing.filter(({ type }) => type === "integer");
  const number =
    changing.find(({ type }) => type === "fraction") ??
    integers.find(({ isTally }) => isTally) ??
    integers[0];
  const constant = telling.filter(
    ({ hasChanged, differs, name }) => !hasChanged && differs && !name.includes("."),
  );
  const fallback =
    plain.find(({ hasChanged, type }) => hasChanged && type !== "agent") ??
    lasting.find(({ type, differs }) => type === "category" && !differs) ??
    plain.find(({ hasChanged }) => hasChanged) ??
    lasting[0] ??
    plain[0] ??
    all[0];
  // The lanes already show a category over time.
  const charted = (picture === "messages" ? (number ?? category) : (category ?? number)) ?? fallback;
  const group = (picture === "map" ? constant : telling).find(({ type }) => type === "category");
  const colouring = picture === "rows" ? charted : (category ?? group ?? charted);
  const chosen = names.find((name) => name === wanted) ?? names.find((name) => name.startsWith(`${wanted}.`));
  const findOfType = (type: FieldFacts["type"]): string | undefined => {
    const found = all.filter((one) => one.type === type);
    return (found.find(({ name }) => name === chosen) ?? found.find(({ hasChanged }) => hasChanged))?.name;
  };
  return {
    names,
    pointer: findOfType("agent"),
    caption: findOfType("word"),
    charted: chosen ?? charted?.name,
    colouring: chosen ?? colouring?.name,
    remark: constant.find(({ name }) => name !== (chosen ?? colouring?.name))?.name,
  };
}
