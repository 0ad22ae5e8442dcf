/**
 * Finds a node's best split in its histogram. A side with gradient G and Hessian H scores G² / (H + λ), and a split gains the scores
 * of its sides less that of the node. All of it is computed in fixed-point units; the first of equal splits wins.
 */

import { type Feature, MISSING_BIN } from "./binning.ts";
import { rowsIn } from "./fixed-point.ts";
import type { NodeHistogram } from "./node-histogram.ts";
import type { Training } from "./training.ts";

/** A leaf needs this sum of Hessians, because a Newton step on less is unstable. */
const LEAF_HESSIAN_MIN = 1e-3;
/** Gains below this share of the node's own score are rounding errors. */
const GAIN_TOLERANCE = 1e-9;
/** Categories are ordered by their mean gradient, shrunk towards the node's as if each had so many more rows. */
const CATEGORY_PRIOR_ROWS = 10;
/** A category with fewer rows in the node goes with the missing values, unless leaves may be smaller still. */
const CATEGORY_ROWS_MIN = 5;
/** On noise, the best split of k categories gains about 2/π · (k − 1) times as much as a random split. */
const GAIN_PER_CATEGORY = 2 / Math.PI;
/** The best threshold of a number column has an advantage of about this size too, so it is not charged. */
const FREE_GAIN = 3;

export interface Sums {
  readonly gradient: number;
  readonly mass: number;
}

export interface Split {
  readonly column: number;
  readonly threshold: number;
  readonly isMissingLeft: boolean;
  readonly categories: readonly number[] | null;
  readonly gain: number;
  readonly left: Sums;
}

/** The sums of a node, which every feature's cells add up to. */
export function totalOf({ starts }: Training["binned"], { cells, sums, count }: NodeHistogram): Sums {
  let gradient = 0;
  let mass = 0;
  for (let i = 0; i < count && (cells[i] as number) < (starts[1] as number); i++) {
    gradient += sums[2 * i] as number;
    mass += sums[2 * i + 1] as number;
  }
  return { gradient, mass };
}

/** A sum of Hessians in units of mass. */
export function massOf({ hessianUnits, hessianLimit, rowLimit }: Training, hessian: number): number {
  return (hessian / hessianLimit) * hessianUnits * rowLimit;
}

export class SplitSearch {
  private readonly training: Training;
  private readonly histogram: NodeHistogram;
  private readonly total: Sums;
  private readonly l2: number;
  private readonly massMin: number;
  private readonly noise: number;
  private readonly ownScore: number;
  /** The score to beat. */
  private score: number;
  private best: Split | undefined;

  /** `noise` is the mean gain of a random split. */
  constructor(training: Training, histogram: NodeHistogram, total: Sums, noise: number) {
    const { l2, minGain } = training.hyperparameters;
    this.training = training;
    this.histogram = histogram;
    this.total = total;
    this.l2 = massOf(training, l2);
    this.massMin = massOf(training, LEAF_HESSIAN_MIN);
    this.noise = noise;
    this.ownScore = (total.gradient * total.gradient) / (total.mass + this.l2);
    this.score = this.ownScore * (1 + GAIN_TOLERANCE) + minGain * noise;
  }

  /** The best split on the columns whose entry is `wanted`, or on an earlier call's columns if that is better. */
  among(columns: Uint8Array, wanted: number): Split | undefined {
    const { features, starts } = this.training.binned;
    let from = 0;
    for (let at = 0; at < features.length; at++) {
      const feature = features[at] as Feature;
      const to = this.endOf(from, starts[at + 1] as number);
      if (columns[at] === wanted && to - from > 1) {
        if (feature.isCategory) this.searchCategories(at, from, to);
        else this.searchNumbers(at, from, to);
      }
      from = to;
    }
    return this.best;
  }

  /** The first entry of the histogram whose cell is at least `cell`. A feature has at most 256. */
  private endOf(from: number, cell: number): number {
    const { cells, count } = this.histogram;
    let low = from;
    let high = Math.min(count, from + 256);
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((cells[middle] as number) < cell) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  private searchNumbers(column: number, from: number, to: number): void {
    const { labels } = this.training.binned.features[column] as Feature;
    const start = this.training.binned.starts[column] as number;
    const { cells, sums } = this.histogram;
    const hasMissing = cells[from] === start + MISSING_BIN;
    // The missing values' cell comes first, so a scan that includes it sends them left.
    for (let first = hasMissing ? from + 1 : from; first >= from; first--) {
      const isMissingRight = first > from;
      const last = this.scan(sums, first, isMissingRight ? to : to - 1, 0);
      if (last < 0) continue;
      const left = sumsOf(sums, first, last + 1);
      // The threshold lies in the middle of the bins that are empty in this node.
      const cell = last + 1 < to ? ((cells[last] as number) + (cells[last + 1] as number) - 1) >> 1 : -1;
      this.best = {
        column,
        threshold: labels.at(cell < 0 ? -1 : cell - start - 1) as number,
        isMissingLeft: hasMissing ? !isMissingRight : this.isLarger(left),
        categories: null,
        gain: this.score - this.ownScore,
        left,
      };
    }
  }

  /** Sorts the categories by their smoothed mean gradient, and tries each cut of that order. */
  private searchCategories(column: number, from: number, to: number): void {
    const { labels } = this.training.binned.features[column] as Feature;
    const start = this.training.binned.starts[column] as number;
    const { cells, sums } = this.histogram;
    const { total } = this;
    const { rowLimit, hyperparameters } = this.training;
    const rowsMin = Math.min(CATEGORY_ROWS_MIN, hyperparameters.minLeafRows);
    const prior = (CATEGORY_PRIOR_ROWS * total.mass) / rowsIn(total.mass, rowLimit);
    const groups: Group[] = [];
    const rest: Group = { label: REST, gradient: total.gradient, mass: total.mass, key: 0 };
    for (let i = from; i < to; i++) {
      const bin = (cells[i] as number) - start;
      const gradient = sums[2 * i] as number;
      const mass = sums[2 * i + 1] as number;
      if (bin === MISSING_BIN || rowsIn(mass, rowLimit) < rowsMin) continue;
      groups.push({ label: labels[bin - 1] as number, gradient, mass, key: 0 });
      rest.gradient -= gradient;
      rest.mass -= mass;
    }
    if (rest.mass > 0) groups.push(rest);
    for (const group of groups)
      group.key = (group.gradient - (total.gradient / total.mass) * group.mass) / (group.mass + prior);
    groups.sort((a, b) => a.key - b.key || a.label - b.label);
    groups.forEach(({ gradient, mass }, at) => {
      ordered[2 * at] = gradient;
      ordered[2 * at + 1] = mass;
    });
    const penalty = Math.max(0, GAIN_PER_CATEGORY * (groups.length - 1) - FREE_GAIN) * this.noise;
    const cut = this.scan(ordered, 0, groups.length - 1, penalty) + 1;
    if (cut === 0) return;
    // The right side takes every category that is not listed: it is the side of the rest, or else the larger one.
    const low = sumsOf(ordered, 0, cut);
    const isLowRight = rest.mass > 0 ? groups.indexOf(rest) < cut : this.isLarger(low);
    const listed = isLowRight ? groups.slice(cut) : groups.slice(0, cut);
    this.best = {
      column,
      threshold: 0,
      isMissingLeft: false,
      categories: listed.map(({ label }) => label).sort((a, b) => a - b),
      gain: this.score - this.ownScore,
      left: isLowRight ? sumsOf(ordered, cut, groups.length) : low,
    };
  }

  /** Moves the pairs from `from` to before `to` left, one by one. Returns the last pair of the best cut if it beats the score, or −1. */
  private scan(sums: Float64Array, from: number, to: number, penalty: number): number {
    const { l2 } = this;
    const { gradient, mass } = this.total;
    let score = this.score + penalty;
    let best = -1;
    let leftGradient = 0;
    let leftMass = 0;
    for (let i = from; i < to; i++) {
      leftGradient += sums[2 * i] as number;
      leftMass += sums[2 * i + 1] as number;
      const rightGradient = gradient - leftGradient;
      const left = leftMass + l2;
      const right = mass - leftMass + l2;
      // The two fractions are put over one denominator, so that only an improvement costs a division.
      const numerator = leftGradient * leftGradient * right + rightGradient * rightGradient * left;
      if (numerator <= score * left * right || !this.isLeaf(leftMass) || !this.isLeaf(mass - leftMass))
        continue;
      const found = numerator / (left * right);
      if (found <= score) continue;
      score = found;
      best = i;
    }
    if (best >= 0) this.score = score - penalty;
    return best;
  }

  private isLeaf(mass: number): boolean {
    const { rowLimit, hyperparameters } = this.training;
    return mass >= this.massMin && rowsIn(mass, rowLimit) >= hyperparameters.minLeafRows;
  }

  private isLarger({ mass }: Sums): boolean {
    const { rowLimit } = this.training;
    return 2 * rowsIn(mass, rowLimit) > rowsIn(this.total.mass, rowLimit);
  }
}

/** The label of the group of missing values and rare categories. */
const REST = -1;

interface Group {
  readonly label: number;
  gradient: number;
  mass: number;
  key: number;
}

/** The sums of one feature's groups in their sorted order. */
const ordered = new Float64Array(2 * 256);

function sumsOf(sums: Float64Array, from: number, to: number): Sums {
  let gradient = 0;
  let mass = 0;
  for (let i = from; i < to; i++) {
    gradient += sums[2 * i] as number;
    mass += sums[2 * i + 1] as number;
  }
  return { gradient, mass };
}
