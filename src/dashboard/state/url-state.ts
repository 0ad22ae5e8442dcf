/**
 * The URL as the run's full description: scenario, seed, interventions, time, page, selection.
 *
 * `#/run/learning-cluster?v=2&seed=42&lens=stage&sel=n3&t=12.345&until=60&speed=max&do=12.1:kill:n3`, and for
 * seeded bugs `plant=raft_small_quorum`.
 *
 * Up to `READABLE_MAX` interventions are written as words (`do`), more are packed (`x`, packed-inputs.ts). `v` is the
 * engine version: a link from another version still opens, with a notice that its run may differ.
 *
 * Invariants
 * - parse(write(address)) equals the address, with no problems.
 * - Parsing never fails: an invalid part falls back to its default and adds a message that says what is wrong and
 *   what is allowed.
 */

import { migratePageId } from "#analysis/retired-pages.ts";
import { INPUT_LIMITS } from "#beam/base/index.ts";
import { ENGINE_VERSION, isEarlierEngine } from "#beam/world/engine.ts";
import { migrateInputs, migrateSelection } from "#beam/world/migration.ts";
import type { Parameters } from "#worker/protocol.ts";
import { isExampleProject } from "#worker/user-code.ts";
import { CARRIED_KEYS, type Carried, NOTHING_CARRIED, parseCarried, writeCarried } from "./carried.ts";
import { parseTarget, writeTarget } from "./codec-words.ts";
import { type CoursePlace, parseCoursePlace, writeCoursePlace } from "./course-place.ts";
import {
  DISPLAY_KEYS,
  type Display,
  LOCKS,
  PARTS,
  parseDisplay,
  WHOLE_PAGE,
  writeDisplay,
} from "./display.ts";
import { parseInputs, type TimedAction, writeInputs } from "./input-codec.ts";
import { BEHIND_SCREEN, type LabPlace, parseLabPlace, writeLabPlace } from "./lab-place.ts";
import { readLinkFields } from "./link-fields.ts";
import { writeLinkFiles } from "./link-files.ts";
import { guardEnd, splitLink } from "./link-repair.ts";
import { LESSON_KEYS, parseLessonLink } from "./migrations/lesson-link.ts";
import { PAGE_IDS, type PageId } from "./navigation/index.ts";
import { packInputs, unpackInputs } from "./packed-inputs.ts";
import { decode, readParameters, readSettings, writeSetting } from "./settings-codec.ts";
import { parseSeconds, TIME_MAX_S, writeSeconds } from "./virtual-time.ts";

export interface Address {
  readonly scenario: string;
  readonly seed: number;
  /** The open page. The name is public, through links and `window.mabeam`. */
  readonly lens: PageId;
  /** Parameters of that page's view, such as which picture it shows. They apply when the link is opened, and the address bar keeps only the page's `linkedParams`. */
  readonly viewParams?: Parameters;
  readonly selection: string | null;
  /** The moment to open at, paused; null plays from the start. */
  readonly atUs: number | null;
  readonly untilUs: number | null;
  /** Null leaves the scenario's own speed. */
  readonly speed: number | null;
  readonly inputs: readonly TimedAction[];
  /** Scenario parameters that were set; omitted when all have their defaults. */
  readonly parameters?: Parameters;
  /** Seeded bugs, by their names in the catalogue; omitted when there are none. */
  readonly defects?: readonly string[];
  /** The texts of file parameters as a link brought them, not yet checked; left out when it had none. */
  readonly files?: readonly string[];
  /** Omitted for the default display. */
  readonly display?: Display;
  /** The Labs screen. Its link says nothing of the run behind it. */
  readonly labs?: LabPlace;
  /** Like `labs`. */
  readonly course?: CoursePlace;
  /** The Playground with the user's last file. Once that runs, the address is the run's. */
  readonly playground?: "draft" | undefined;
  /** Omitted when the link has no questions or incident. */
  readonly carried?: Carried;
  /** Set where another engine version has saved the run, and says in what. It is never written. */
  readonly otherVersionOf?: "link" | "journal";
  /** The run to go on with, if it has been saved. It is never part of a link. */
  readonly runId?: string | undefined;
}

export interface ParsedAddress {
  readonly address: Address;
  /** One sentence for each part that could not be used. */
  readonly problems: readonly string[];
  /** The link names no version, parameter or feature, so it means the scenario as the gallery opens it. */
  readonly isBare?: true;
}

export const SEED_MAX = 4_294_967_295;
export const SPEEDS: readonly number[] = [0.1, 0.25, 0.5, 1, 2, 5, Number.POSITIVE_INFINITY];
const SPEED_MIN = 0.01;
const SPEED_MAX = 100;
/** Links longer than this are cut by some mail and chat programs. */
export const LINK_LENGTH_MAX = 2_000;

/**
 * A link to a run is `#/run/SCENARIO` with these fields, all optional. A field that cannot be read falls back to its
 * default, with a notice.
 *
 * | field | meaning |
 * |---|---|
 * | `v` | the engine version; a link of another one opens with a notice |
 * | `seed` | the seed |
 * | `lens`, `sel` | the page's id, and the selected node, link or process |
 * | `t`, `until` | virtual seconds at which the run opens, paused, and at which it stops |
 * | `speed` | 0.01 to 100, or `max` |
 * | `set` | parameters, as `NAME:VALUE;NAME:VALUE` |
 * | `with` | features to add, as `NAME+NAME` |
 * | `plant` | seeded bugs, as `NAME;NAME` |
 * | `file` | the texts of your files in base64url, separated by dots; absent for an unchanged example, which `set` names as `code:NAME@HASH` |
 * | `do` | [actions](docs/reference/formats.md#link-actions) in order of time |
 * | `x` | the same, packed as base64url with a checksum; written for more than six actions |
 * | `embed`, `loop`, `show`, `present`, `lock`, `hide`, `theme` | [embedding and presenting](docs/reference/formats.md#embed) |
 *
 * A link without `v`, `set` and `with` opens the scenario with its preset, as the gallery does. Any other link starts from the defaults.
 *
 * In a value of `set`, a blank is written `~_`, and a tilde or other white space as `~` and four hexadecimal digits.
 *
 * The page adds further fields for class questions. They travel in `ask`, which starts with
 * the lowest version that can hold them: 1, 2 with an introduction, 3 with an explanation, or 4 if “none of them” is correct.
 *
 * `#/playground` opens the [Playground](docs/playground.md). A link that is copied there is a run's, with its code and entries.
 *
 * `#/course/CHAPTER/SECTION` opens the course and `#/labs/ID` a lab; their later parts are optional. In a lab's link,
 * `?file=` carries a teacher's lab file in base64url. In the course's, it carries a teacher's chapter: the JSON object
 * `{ file, text }`, deflated, in base64url. In place of a section, `slide.4` presents the chapter from its fourth slide, and
 * `embed.FIGURE` shows only that figure, with its goal.
 *
 * A link with `lesson=ID`, from a release up to 0.7.0, opens the section that took that lesson's place. The section shows
 * the link's guesses, and offers its run. One with `deck=`, which holds a talk, adds that talk to the course as a chapter, and presents it.
 *
 * @format Link
 */
const KEYS: readonly string[] = [
  ...["v", "seed", "lens", "sel", "t", "until", "speed", "set", "with", "plant", "do", "x", "file", "show"],
  // Stored links have these two, which mean nothing.
  ...["needs", "since"],
  ...DISPLAY_KEYS,
  ...LESSON_KEYS,
  "deck",
  ...CARRIED_KEYS,
];
/** More interventions than a person reads at a glance. */
const READABLE_MAX = 6;

/** A run's link always names the version, because one without it may open a preset. */
export function writeAddress(address: Address, version: string = ENGINE_VERSION): string {
  if (address.labs !== undefined) return guardEnd(writeLabPlace(address.labs));
  if (address.course !== undefined) return writeCoursePlace(address.course);
  if (address.playground !== undefined) return "#/playground";
  const parts = [`v=${version}`, `seed=${address.seed}`, `lens=${address.lens}`];
  if (address.selection !== null) parts.push(`sel=${writeTarget(address.selection)}`);
  if (address.atUs !== null) parts.push(`t=${writeSeconds(address.atUs)}`);
  if (address.untilUs !== null) parts.push(`until=${writeSeconds(address.untilUs)}`);
  if (address.speed !== null) parts.push(`speed=${Number.isFinite(address.speed) ? address.speed : "max"}`);
  parts.push(...writeDisplay(address.display ?? WHOLE_PAGE));
  const settings = Object.entries(address.parameters ?? {});
  if (settings.length > 0) parts.push(`set=${settings.map(writeSetting).join(";")}`);
  const shown = Object.entries(address.viewParams ?? {});
  if (shown.length > 0) parts.push(`show=${shown.map(writeSetting).join(";")}`);
  const { inputs, defects = [] } = address;
  if (defects.length > 0) parts.push(`plant=${defects.map(encodeURIComponent).join(";")}`);
  if (inputs.length > READABLE_MAX) parts.push(`x=${packInputs(inputs)}`);
  else if (inputs.length > 0) parts.push(`do=${writeInputs(inputs)}`);
  const stored = writeLinkFiles(address.parameters);
  const files = stored.length > 0 ? stored : (address.files ?? []);
  if (files.length > 0) parts.push(`file=${files.join(".")}`);
  parts.push(...writeCarried(address.carried ?? NOTHING_CARRIED));
  return guardEnd(`#/run/${encodeURIComponent(address.scenario)}?${parts.join("&")}`);
}

/** The same link with plain separators between its fields, for code that searches it for a key. */
export function withPlainSeparators(hash: string): string {
  if (hash === "" || hash.length > INPUT_LIMITS.bytes) return hash;
  const { path, fields, hasEllipsis } = splitLink(hash, KEYS);
  const query = fields.map(([key, value]) => (value === undefined ? key : `${key}=${value}`)).join("&");
  return guardEnd(query === "" ? `#${path}` : `#${path}?${query}`) + (hasEllipsis ? "..." : "");
}

/** `scenarios` are the known ids, `fallback` what to open when the bar says nothing. */
export function parseAddress(hash: string, scenarios: readonly string[], fallback: Address): ParsedAddress {
  const { path, fields, lastKey, problems: ofLink } = readLinkFields(hash, KEYS);
  const problems = [...ofLink];
  const labs = parseLabPlace(path, fields.get("file"));
  if (labs !== undefined) return { address: { ...fallback, ...BEHIND_SCREEN, labs }, problems };
  const lesson = parseLessonLink(fields);
  const inCourse = (course: CoursePlace): ParsedAddress => ({
    address: { ...fallback, ...BEHIND_SCREEN, course },
    problems,
  });
  const deck = fields.get("deck");
  if (deck) return inCourse({ talk: { deck, slide: Number(fields.get("slide")) || 1 } });
  const course = parseCoursePlace(path, fields.get("file"));
  if (course !== undefined) return inCourse(lesson ? { lesson } : course);
  if (/^\/playground\/?$/.test(path))
    return {
      address: { ...fallback, ...BEHIND_SCREEN, ...readDisplay(fields, problems), playground: "draft" },
      problems,
    };
  // A user's code defines its own scenario.
  const own = /(?:^|;)code:/.test(fields.get("set") ?? "") ? [path.slice("/run/".length)] : [];
  const scenario = parseScenario(path, [...scenarios, ...own], fallback.scenario, problems);
  const read = <T>(key: string, parse: (text: string) => number | string, otherwise: T): number | T => {
    const text = fields.get(key);
    if (text === undefined) return otherwise;
    const value = parse(text);
    if (typeof value === "number") return value;
    problems.push(value);
    return otherwise;
  };
  const viewParams = readSettings(fields.get("show"), problems).parameters;
  const address: Address = {
    ...(viewParams && { viewParams }),
    scenario,
    seed: read("seed", parseSeed, fallback.seed),
    lens: readPageId(fields.get("lens"), fallback.lens, problems),
    selection: readSelection(fields.get("sel"), problems),
    atUs: read("t", (text) => parseTime("t", text), null),
    untilUs: read("until", (text) => parseTime("until", text), fallback.untilUs),
    speed: read("speed", parseSpeed, fallback.speed),
    inputs: readInputs(fields, problems),
    ...readParameters(fields, problems),
    ...readBugs(fields.get("plant")),
    ...(fields.has("file") && { files: fields.get("file")?.split(".") ?? [] }),
    ...readDisplay(fields, problems),
    ...parseCarried(fields),
  };
  if (problems.length > 0 && endsInError(fields, lastKey, scenarios.includes(path.slice("/run/".length))))
    problems.push(`${problems.pop()} The link may have been cut off.`);
  const version = decode(fields.get("v") ?? "") ?? "?";
  if (lesson)
    return inCourse({ lesson: { ...lesson, ...(version && { run: writeAddress(address, version) }) } });
  const isEarlier = isEarlierEngine(version);
  if (!isEarlier && version !== "" && version !== ENGINE_VERSION)
    problems.push(
      `This link was made with engine version ${version} and this is version ${ENGINE_VERSION}: the run may differ from the original.`,
    );
  return {
    address: {
      ...address,
      inputs: migrateInputs({ ...address, engine: version }, address.inputs),
      selection: migrateSelection({ ...address, engine: version }, address.selection),
      ...(isEarlier && { otherVersionOf: "link" }),
    },
    problems,
    ...(["v", "set", "with"].every((key) => !fields.has(key)) && { isBare: true }),
  };
}

/** The seed a person typed, or a sentence that says what is allowed. */
export function parseSeed(text: string): number | string {
  const seed = /^\d{1,10}$/.test(text.trim()) ? Number(text) : Number.NaN;
  if (seed <= SEED_MAX) return seed;
  return `“${text}” is not a seed: a seed is a whole number from 0 to ${SEED_MAX}.`;
}

/** A time a person typed in seconds, in microseconds, or a sentence that says what is allowed. */
export function parseTime(name: string, text: string): number | string {
  return (
    parseSeconds(text) ??
    `“${text}” is not a time for ${name}: write seconds from 0 to ${TIME_MAX_S}, with at most six decimals, such as 12.345.`
  );
}

function parseSpeed(text: string): number | string {
  if (text === "max") return Number.POSITIVE_INFINITY;
  const speed = /^\d+(\.\d+)?$/.test(text) ? Number(text) : Number.NaN;
  if (speed >= SPEED_MIN && speed <= SPEED_MAX) return speed;
  return `“${text}” is not a speed: write a number from ${SPEED_MIN} to ${SPEED_MAX}, or max.`;
}

function parseScenario(
  path: string,
  scenarios: readonly string[],
  fallback: string,
  problems: string[],
): string {
  if (path === "" || path === "/") return fallback;
  const match = /^\/run\/([^/]+)$/.exec(path);
  if (match === null) {
    problems.push(`There is no page at “${path}”; a run is at #/run/ and the name of a scenario.`);
    return fallback;
  }
  const name = decode(match[1] ?? "") ?? "";
  if (scenarios.includes(name) || isExampleProject(name)) return name;
  problems.push(`There is no scenario “${name}”; there are ${scenarios.join(", ")}. This is ${fallback}.`);
  return fallback;
}

/** Whether the very end of the link is what cannot be read, as after a cut. */
function endsInError(
  fields: ReadonlyMap<string, string>,
  lastKey: string | undefined,
  hasScenario: boolean,
): boolean {
  if (lastKey === undefined) return false;
  if (lastKey === "") return !hasScenario;
  const value = fields.get(lastKey) ?? "";
  if (lastKey === "do") return !parseInputs(value.slice(value.lastIndexOf(";") + 1)).ok;
  const words: readonly string[] = { lens: PAGE_IDS, lock: LOCKS, hide: PARTS }[lastKey] ?? [];
  const last = value.slice(value.lastIndexOf(",") + 1);
  return words.some((word) => word !== last && word.startsWith(last));
}

function readPageId(text: string | undefined, fallback: PageId, problems: string[]): PageId {
  if (text === undefined) return fallback;
  const page = PAGE_IDS.find((id) => id === migratePageId(text));
  if (page !== undefined) return page;
  problems.push(`There is no page “${text}”; available pages: ${PAGE_IDS.join(", ")}.`);
  return fallback;
}

function readSelection(text: string | undefined, problems: string[]): string | null {
  if (text === undefined) return null;
  const target = parseTarget(text);
  if (target === null) problems.push(`“${text}” is not a valid selection.`);
  return target;
}

function readInputs(fields: ReadonlyMap<string, string>, problems: string[]): readonly TimedAction[] {
  const packed = fields.get("x");
  const parsed = packed === undefined ? parseInputs(fields.get("do") ?? "") : unpackInputs(packed);
  if (parsed.ok) return parsed.value;
  problems.push(`The interventions in the URL were ignored. ${parsed.error}`);
  return [];
}

/** Parses `plant=raft_small_quorum;vote_counted_twice`. The worker validates the names. */
function readBugs(text = ""): { readonly defects?: readonly string[] } {
  const defects = text.split(";").flatMap((part) => decode(part) || []);
  return defects.length === 0 ? {} : { defects };
}

function readDisplay(
  fields: ReadonlyMap<string, string>,
  problems: string[],
): { readonly display?: Display } {
  const display = parseDisplay(fields, problems);
  return writeDisplay(display).length === 0 ? {} : { display };
}
