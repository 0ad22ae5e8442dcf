/** A boosted model as plain data. It holds only finite numbers and no −0, so it survives JSON exactly. */

/** The `column` of a leaf. */
export const LEAF = -1;

/**
 * A tree has parallel arrays with one entry for each node, in breadth-first order. Node 0 is the root.
 * @format Model file #2
 */
export type Tree = {
  /** The index of the input that the node tests, or −1 in a leaf. */
  readonly column: readonly number[];
  /** The left child; the right child is the node after it. 0 in a leaf. */
  readonly left: readonly number[];
  /** A number goes left if, as a 32-bit float, it is at most this value, which is a 32-bit float too. */
  readonly threshold: readonly number[];
  /** 1 if a missing number goes left, otherwise 0. Always 0 in a split on categories. */
  readonly missingLeft: readonly number[];
  /** In a split on categories, the ascending indices that go left; missing, unseen and all others go right. Otherwise null. */
  readonly categories: readonly (readonly number[] | null)[];
  /** What a leaf adds to the score, with the learning rate applied. 0 in a split. */
  readonly value: readonly number[];
  /** By how much the split lowered the loss. Only ratios between gains have a meaning. */
  readonly gain: readonly number[];
  /** The sampled training rows that reached the node. */
  readonly rows: readonly number[];
};

/** The score is the prediction, the log-odds of class 1, or the input of a softmax. */
export type Objective = "regression" | "binary" | "multiclass";

/**
 * A model of the kind `boosted-trees`:
 * @format Model file #3
 */
export type BoostedModel = {
  /** `regression`, `binary` or `multiclass`. */
  readonly objective: Objective;
  /** How many values a row has. */
  readonly columns: number;
  /** The starting value of each score: one, or one for each class of a multi-class model. */
  readonly base: readonly number[];
  /** Round by round: tree i adds to score i mod `base.length`. */
  readonly trees: readonly Tree[];
};

/** Whether a node sends every row the same way in both trees. */
export function isSameSplit(a: Tree, b: Tree, node: number): boolean {
  const ofA = a.categories[node];
  const ofB = b.categories[node];
  return (
    a.column[node] === b.column[node] &&
    a.left[node] === b.left[node] &&
    a.threshold[node] === b.threshold[node] &&
    a.missingLeft[node] === b.missingLeft[node] &&
    (ofA === ofB || (ofA?.length === ofB?.length && (ofA ?? []).every((index, at) => index === ofB?.[at])))
  );
}

/** Whether two trees predict the same. */
export function isSameTree(a: Tree, b: Tree): boolean {
  if (a === b) return true;
  return (
    a.value.length === b.value.length &&
    a.value.every((value, node) => value === b.value[node] && isSameSplit(a, b, node))
  );
}
