/**
 * The import calls the application's `start/2` and the start function of each child. Without an application it takes
 * the largest supervisor, and of several applications the largest. The code reaches no file, network or real
 * environment variable.
 *
 * | the code has | the import |
 * |---|---|
 * | a child whose module is missing | makes it one worker |
 * | an environment variable, or a setting that the configuration lacks | assumes that it is not set |
 * | a call of a missing function, a required setting, or a start argument | assumes that it succeeds: it is truthy, `:ok` or `{:ok, _}` |
 * | `Mix.env()`, `System.schedulers_online()` | assumes `:prod` and 4 |
 * | a missing `use`, `import` or macro | goes on, and assumes that a macro runs its `do` block |
 * | children from an unknown list, or a process outside the tree | leaves them out, and says so |
 * | clauses for constants only, on an unknown value | assumes the last constant |
 * | an assumption under which the code raises, or starts no child | takes the opposite |
 *
 * Each assumption is also evaluated flipped, with up to two more that the flip brings up, to tell whether it matters.
 * A tree with no known child is refused.
 *
 * A worker's `init/1` is evaluated only to see whether it returns `:ignore` or starts a supervisor or child. Tasks are
 * not run, and a `Registry` is one process. An unknown value sorts after numbers and atoms, and only comparisons of
 * the same two operands are kept consistent.
 *
 * @format Supervision tree import
 */

import { err, nearestName, ok, type Result } from "#beam/base/index.ts";
import type { ProjectFile } from "../project/bundle.ts";
import { atCompileTime } from "../runtime/execution.ts";
import { activate, EMPTY_PROGRAM } from "../runtime/modules.ts";
import type { Parse } from "../syntax/syntax-node.ts";
import { moduleText } from "../terms/kinds.ts";
import type { Question } from "./assumptions.ts";
import { Refusal } from "./evaluation.ts";
import { evaluateRoot, findRoots, type Outcome, type Root } from "./roots.ts";
import { Sources } from "./sources.ts";
import { nodesOf, type TreeNode } from "./tree-json.ts";
import { placeText } from "./unknown.ts";

export interface Switch {
  readonly id: string;
  /** It is also among the tree's `assumptions`. */
  readonly text: string;
  readonly isFlipped: boolean;
  /** The same in parts, for a control: what it is about, what is assumed now, and the opposite with its effect. */
  readonly subject: string;
  readonly claim: string;
  readonly opposite: string;
}

export interface ImportedTree {
  /** In the format of docs/reference/formats.md#supervision-tree. */
  readonly json: string;
  readonly assumptions: readonly string[];
  readonly switches: readonly Switch[];
}

interface Candidate {
  readonly root: Root;
  readonly outcome: Outcome;
  readonly flips: ReadonlySet<string>;
}

const rootId = ({ root }: Candidate): string => `root=${moduleText(root.module)}`;

function candidateOf(search: Search, alternatives: readonly Root[]): Candidate {
  let best: Candidate | undefined;
  for (const root of alternatives) {
    const [outcome, flips] = search.repair(root, new Set(), []);
    if (best === undefined || sizeOf(outcome) > sizeOf(best.outcome)) best = { root, outcome, flips };
    if (sizeOf(outcome) > 1) break;
  }
  return best as Candidate;
}

/** The other trees of the project, which the largest one does not contain. */
function otherRoots(candidates: readonly Candidate[], chosen: Candidate): Switch[] {
  const [largest] = candidates;
  const inside = new Set(
    [...(largest?.outcome.tree?.supervisors ?? [])].map(({ place }) => placeText(place)),
  );
  return candidates.slice(1).flatMap((one) => {
    const [first] = one.outcome.tree?.supervisors ?? [];
    const name = moduleText(one.root.module);
    if (first === undefined || (inside.has(placeText(first.place)) && one !== chosen)) return [];
    const text =
      one === chosen
        ? `${placeText(first.place)}: the tree begins at ${name}. Flipped, it begins at ${largest?.outcome.tree?.root.id}.`
        : `${placeText(first.place)}: ${name} has a tree of its own, which is left out. Flipped, the tree begins there.`;
    const isFlipped = one === chosen;
    const [claim, opposite] = isFlipped ? ["is the root", "is left out"] : ["is left out", "is the root"];
    const subject = `${placeText(first.place)}: ${name}, which has a tree of its own,`;
    return { id: rootId(one), text, isFlipped, subject, claim, opposite };
  });
}

function whyNoTree({ error, run, tree }: Outcome): string {
  const reason =
    tree === undefined
      ? "found no children = [...] and no call of Supervisor.start_link or Supervisor.init"
      : "none of the children is known";
  const erlang =
    run.sources.erlang.length > 0
      ? ["Erlang is not read; dump the running application with dump_tree.exs."]
      : [];
  return (
    error ?? [`${reason}.`, ...run.notes, ...(tree?.notes ?? []), ...erlang].join(" ").replace(/\.$/, "")
  );
}

/** The assumptions that change the tree, and the others. `own` are those that the user has flipped. */
function switchesOf(
  search: Search,
  root: Root,
  attempt: Attempt,
  own: readonly string[],
): [Switch[], Question[]] {
  const questions = [...attempt[0].run.assumptions.asked.values()].toSorted((a, b) =>
    a.place.file === b.place.file
      ? a.place.line - b.place.line || (a.id < b.id ? -1 : 1)
      : a.place.file < b.place.file
        ? -1
        : 1,
  );
  const switches: Switch[] = [];
  const immaterial: Question[] = [];
  for (const question of questions) {
    const { id, place, subject, claim, opposite } = question;
    const isFlipped = own.includes(id);
    const effect = search.effectOf(root, attempt, id) ?? (isFlipped ? "changes nothing" : undefined);
    if (effect === undefined) immaterial.push(question);
    else
      switches.push({
        id,
        isFlipped,
        subject: `${placeText(place)}: ${subject}`,
        claim,
        opposite: `${opposite} (${effect})`,
        text: `${placeText(place)}: assumed that ${subject} ${claim}. The opposite ${effect}.`,
      });
  }
  return [switches, immaterial];
}

function read(sources: Sources, wanted: readonly string[]): Result<ImportedTree> {
  const search = new Search(sources);
  const rank = ({ outcome }: Candidate): number => sizeOf(outcome) + (outcome.error === undefined ? 0 : 1.5);
  const candidates = findRoots(sources)
    .map((alternatives) => candidateOf(search, alternatives))
    .toSorted((a, b) => rank(b) - rank(a));
  const chosen =
    candidates.find((one) => rootId(one) === wanted.findLast((id) => id.startsWith("root="))) ??
    (candidates[0] as Candidate);
  const own = wanted.filter((id) => id !== rootId(chosen));
  const [outcome, flips] =
    own.length === 0
      ? [chosen.outcome, chosen.flips]
      : search.repair(chosen.root, own.reduce(toggled, chosen.flips), own);
  const { run, tree } = outcome;
  const isAllLeftOut =
    sizeOf(outcome) === 1 &&
    [...(tree?.supervisors ?? [])][0]?.children.some(({ spec }) => spec === undefined);
  if (tree === undefined || isAllLeftOut) return err(whyNoTree(outcome));
  const stray = own.find(
    (id) => !run.assumptions.asked.has(id) && !chosen.outcome.run.assumptions.asked.has(id),
  );
  const [switches, immaterial] = switchesOf(search, chosen.root, [outcome, flips], own);
  switches.push(...otherRoots(candidates, chosen));
  if (stray !== undefined) {
    const nearest = nearestName(
      stray,
      switches.map(({ id }) => id),
    );
    return err(
      `there is no assumption ${stray} to flip${nearest === undefined ? "" : `; did you mean ${nearest}?`}`,
    );
  }
  const failed = candidates.filter(
    (one) => one !== chosen && one.root.isApplication && one.outcome.tree === undefined,
  );
  const subjects = [...new Set(immaterial.map(({ subject }) => subject.replace(/^is_\w+\((.*)\)$/, "$1")))];
  const assumptions = new Set([
    ...switches.map(({ text }) => text),
    ...run.notes,
    ...failed.map(
      (one) => `The application ${moduleText(one.root.module)} is left out: ${whyNoTree(one.outcome)}.`,
    ),
    ...tree.notes,
    ...(sources.erlang.length > 0
      ? [
          `Erlang is not read, so these files are left out: ${firstNames(sources.erlang)}. For their processes, dump the running application with dump_tree.exs.`,
        ]
      : []),
    ...(subjects.length > 0
      ? [`These are not known either, but flipping one of them gives no other tree: ${firstNames(subjects)}.`]
      : []),
  ]);
  return ok({
    json: JSON.stringify({ ...tree.root, assumptions: [...assumptions] }),
    assumptions: [...assumptions],
    switches,
  });
}

/** `flips` are ids of switches. */
export function importTree(
  files: readonly ProjectFile[],
  parse: Parse,
  flips: readonly string[],
): Result<ImportedTree> {
  const before = activate(EMPTY_PROGRAM);
  try {
    return atCompileTime(() => read(new Sources(files, parse), [...new Set(flips)]));
  } catch (thrown) {
    if (thrown instanceof Refusal) return err(thrown.message);
    throw thrown;
  } finally {
    activate(before);
  }
}

// Evaluates a root under other assumptions: to repair those under which it fails, and to tell what each one does.

/** An outcome, with the flips that gave it. */
type Attempt = readonly [Outcome, ReadonlySet<string>];

/** For all evaluations after the first. Assumptions that there was no time to flip are stated without their effect. */
const SEARCH_STEPS_MAX = 5_000_000;
const REPAIR_ROUNDS = 12;
const REPAIR_QUESTIONS = 12;
const QUESTIONS_PER_FAILURE = 4;
/** How bad an outcome is, in errors that were passed over. */
const EMPTY_TREE = 1_000;
const NO_TREE = 2_000;
/** How many assumptions may have to be flipped together before the tree changes. */
const LOOKAHEAD = 3;
const NAMES_SHOWN = 12;

const toggled = (flips: ReadonlySet<string>, id: string): Set<string> =>
  new Set(flips.has(id) ? [...flips].filter((one) => one !== id) : [...flips, id]);

const sizeOf = ({ tree }: Outcome): number => (tree === undefined ? 0 : nodesOf(tree.root).length);

function firstNames(names: readonly string[]): string {
  const more = names.length - NAMES_SHOWN;
  return names.slice(0, NAMES_SHOWN).join(", ") + (more > 0 ? ` and ${more} more` : "");
}

/** The ids that are more frequent in `ids` than in `others`. */
function surplusOf(ids: readonly string[], others: readonly string[]): string[] {
  return [...new Set(ids)].flatMap((id) => {
    const [count = 0, shared = 0] = [ids, others].map((all) => all.filter((one) => one === id).length);
    if (count <= shared) return [];
    if (shared > 0) return `${id} (${count - shared} of ${count})`;
    return count === 1 ? id : `${id} (${count} times)`;
  });
}

function differenceOf(before: TreeNode, after: TreeNode): string | undefined {
  if (JSON.stringify(before) === JSON.stringify(after)) return undefined;
  const [old = [], now = []] = [before, after].map((root) => nodesOf(root).map(({ id }) => id));
  const [added, removed] = [surplusOf(now, old), surplusOf(old, now)];
  const parts = [
    added.length > 0 && `adds ${firstNames(added)}`,
    removed.length > 0 && `removes ${firstNames(removed)}`,
  ];
  return parts.filter(Boolean).join(" and ") || "changes options or order";
}

class Search {
  private readonly sources: Sources;
  private steps = 0;

  constructor(sources: Sources) {
    this.sources = sources;
  }

  get hasTime(): boolean {
    return this.steps < SEARCH_STEPS_MAX;
  }

  evaluate(root: Root, flips: ReadonlySet<string>): Outcome {
    const outcome = evaluateRoot(this.sources, root, flips);
    this.steps += outcome.run.steps + 1_000;
    return outcome;
  }

  /** An assumption under which the code fails or starts nothing is the wrong one. Those in `fixed` are not changed. */
  repair(root: Root, start: ReadonlySet<string>, fixed: readonly string[], tolerated = 0): Attempt {
    const troubleOf = (one: Outcome): number =>
      one.run.failures.length +
      (one.tree === undefined ? NO_TREE : sizeOf(one) === 1 && fixed.length === 0 ? EMPTY_TREE : 0);
    let [best, flips] = [this.evaluate(root, start), start];
    const tried = new Set(fixed);
    for (let round = 0; round < REPAIR_ROUNDS && troubleOf(best) > tolerated; round++) {
      const { failures, assumptions } = best.run;
      const recent = failures.flatMap(({ questions }) => questions.slice(0, QUESTIONS_PER_FAILURE));
      const all = troubleOf(best) >= EMPTY_TREE ? [...assumptions.asked.keys()].reverse() : [];
      const candidates = [...new Set([...recent, ...all])].filter(
        (id) => !tried.has(id) && !id.startsWith("MIX_ENV="),
      );
      const before = best;
      for (const id of candidates.slice(0, REPAIR_QUESTIONS)) {
        if (!this.hasTime) break;
        const other = this.evaluate(root, toggled(flips, id));
        const hasMovedOn =
          other.tree === undefined &&
          best.error !== undefined &&
          other.error !== best.error &&
          other.run.steps > best.run.steps;
        if (troubleOf(other) >= troubleOf(best) && !hasMovedOn) continue;
        [best, flips] = [other, toggled(flips, id)];
        tried.add(id);
        break;
      }
      if (best === before) break;
    }
    return [best, flips];
  }

  /** What flipping an assumption does; undefined if it changes nothing, or only makes the code fail. */
  effectOf(root: Root, [base, flips]: Attempt, id: string, depth = 1): string | undefined {
    if (!this.hasTime) return "may change the tree";
    const [other, next] = this.repair(root, toggled(flips, id), [id], base.run.failures.length);
    if (base.tree === undefined || other.tree === undefined) return undefined;
    const difference = differenceOf(base.tree.root, other.tree.root);
    const { notes } = base.tree;
    const unknowns =
      other.tree.notes.some((note) => note.includes("left out the children") && !notes.includes(note)) &&
      "adds children that are known only at run time";
    if (difference !== undefined)
      return other.run.failures.length > base.run.failures.length && sizeOf(other) === sizeOf(base)
        ? undefined
        : [difference, unknowns].filter(Boolean).join(", and ");
    if (unknowns) return unknowns;
    const revealed = [...other.run.assumptions.asked.keys()].filter(
      (one) => !base.run.assumptions.asked.has(one),
    );
    const matters =
      depth < LOOKAHEAD &&
      revealed.some((one) => this.effectOf(root, [other, next], one, depth + 1) !== undefined);
    return matters ? "leads to further assumptions" : undefined;
  }
}
