/** Evaluates a root under other assumptions: to repair those under which it fails, and to tell what each one does. */

import { evaluateRoot, type Outcome, type Root } from "./roots.ts";
import type { Sources } from "./sources.ts";
import { nodesOf, type TreeNode } from "./tree-json.ts";

/** An outcome, with the flips that gave it. */
export type Attempt = readonly [Outcome, ReadonlySet<string>];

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

export const toggled = (flips: ReadonlySet<string>, id: string): Set<string> =>
  new Set(flips.has(id) ? [...flips].filter((one) => one !== id) : [...flips, id]);

export const sizeOf = ({ tree }: Outcome): number => (tree === undefined ? 0 : nodesOf(tree.root).length);

export function firstNames(names: readonly string[]): string {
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

export class Search {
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
