/** The settings of one boosting fit, their defaults and their valid ranges. */

export type Hyperparameters = {
  /** The most boosting rounds. A round adds one tree, or one for each class when there are more than two. */
  readonly rounds: number;
  /** Stop after this many rounds without a lower validation loss, and keep the best round. 0 turns early stopping off. */
  readonly patience: number;
  /** Early stopping keeps at least so many rounds. On few validation rows, an early minimum is mostly noise. */
  readonly minRounds: number;
  /** Also stop when the last `patience` rounds have lowered the loss by less than this share of the first round's. */
  readonly tolerance: number;
  /** Levels of splits, 1 to 12. */
  readonly depth: number;
  readonly learningRate: number;
  /** L2 penalty on leaf values, added to a leaf's sum of Hessians. */
  readonly l2: number;
  readonly minLeafRows: number;
  /** The gain that a split must exceed, in multiples of the mean gain of a random split. It does not depend on the target's scale. */
  readonly minGain: number;
  /** The most bins of a number column, 2 to 255. Missing values have one more. */
  readonly bins: number;
  /** The share of the columns that each node may split on. */
  readonly columnShare: number;
  /** The share of the rows that each round learns from. */
  readonly rowShare: number;
  /** `balanced` gives every class the same total weight; a list has one weight for each class. Regression ignores it. */
  readonly classWeights: "none" | "balanced" | readonly number[];
  /** Selects the sampled rows and columns. */
  readonly seed: number;
};

export const DEFAULT_HYPERPARAMETERS: Hyperparameters = {
  rounds: 300,
  patience: 20,
  minRounds: 1,
  tolerance: 0,
  depth: 7,
  learningRate: 0.1,
  l2: 1,
  minLeafRows: 10,
  minGain: 0,
  bins: 255,
  columnShare: 0.5,
  rowShare: 0.8,
  classWeights: "none",
  seed: 0,
};

const isWhole = (value: number, min: number, max = Number.MAX_SAFE_INTEGER): boolean =>
  Number.isInteger(value) && value >= min && value <= max;
const isShare = (value: number): boolean => value > 0 && value <= 1;
const isAmount = (value: number): boolean => value >= 0 && Number.isFinite(value);

/** The first rule that the settings break, if any. */
export function problemOf(settings: Hyperparameters): string | undefined {
  const { classWeights } = settings;
  const rules: readonly (readonly [boolean, string])[] = [
    [isWhole(settings.rounds, 0), "rounds is a whole number of at least 0"],
    [isWhole(settings.patience, 0), "patience is a whole number of at least 0"],
    [isWhole(settings.minRounds, 1), "minRounds is a whole number of at least 1"],
    [isAmount(settings.tolerance), "tolerance is at least 0"],
    [isWhole(settings.depth, 1, 12), "depth is a whole number from 1 to 12"],
    [isShare(settings.learningRate), "learningRate is above 0 and at most 1"],
    [isAmount(settings.l2), "l2 is at least 0"],
    [isWhole(settings.minLeafRows, 1), "minLeafRows is a whole number of at least 1"],
    [isAmount(settings.minGain), "minGain is at least 0"],
    [isWhole(settings.bins, 2, 255), "bins is a whole number from 2 to 255"],
    [isShare(settings.columnShare), "columnShare is above 0 and at most 1"],
    [isShare(settings.rowShare), "rowShare is above 0 and at most 1"],
    [typeof classWeights === "string" || classWeights.every(isAmount), "class weights are at least 0"],
  ];
  return rules.find(([holds]) => !holds)?.[1];
}
