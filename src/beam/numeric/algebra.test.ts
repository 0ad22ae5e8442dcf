import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import {
  choleskyFactor,
  inverseOf,
  rankTestP,
  solveLowerInPlace,
  solveUpperInPlace,
  timesLower,
} from "./index.ts";

const SIZE = 4;
const entries = fc.array(fc.double({ min: -10, max: 10, noNaN: true }), {
  minLength: SIZE * SIZE,
  maxLength: SIZE * SIZE,
});

describe("the Cholesky factor", () => {
  it("times its transpose is the matrix; solving undoes multiplying, and gives the inverse", async () => {
    await fc.assert(
      fc.property(entries, (numbers) => {
        const at = (row: number, column: number): number => numbers[row * SIZE + column] as number;
        const matrix = new Float64Array(SIZE * SIZE);
        for (let r = 0; r < SIZE; r++)
          for (let c = 0; c < SIZE; c++)
            matrix[r * SIZE + c] = [0, 1, 2, 3].reduce(
              (sum, k) => sum + at(r, k) * at(c, k),
              r === c ? 1 : 0,
            );
        const factor = choleskyFactor(matrix, SIZE) as Float64Array;
        for (let c = 0; c < SIZE; c++) {
          const row = factor.slice(c * SIZE, (c + 1) * SIZE);
          const column = timesLower(factor, row);
          for (let r = c; r < SIZE; r++) expect(column[r]).toBeCloseTo(matrix[r * SIZE + c] as number, 8);
          const back = timesLower(factor, row);
          solveLowerInPlace(factor, back);
          for (let r = 0; r < SIZE; r++) expect(back[r]).toBeCloseTo(row[r] as number, 6);
        }
        const inverse = inverseOf(factor, SIZE);
        for (let c = 0; c < SIZE; c++) {
          const solved = Float64Array.from({ length: SIZE }, (_, r) => Number(r === c));
          solveLowerInPlace(factor, solved);
          solveUpperInPlace(factor, solved);
          for (let r = 0; r < SIZE; r++) {
            const whole = [0, 1, 2, 3].reduce(
              (sum, k) =>
                sum + (matrix[Math.max(r, k) * SIZE + Math.min(r, k)] as number) * (solved[k] as number),
              0,
            );
            expect(whole).toBeCloseTo(Number(r === c), 6);
            if (r >= c) expect(inverse[r * SIZE + c]).toBeCloseTo(solved[r] as number, 8);
          }
        }
      }),
    );
  });

  it("does not exist where the matrix is not positive definite", () => {
    expect(choleskyFactor(Float64Array.of(1, 0, 2, 1), 2)).toBeUndefined();
  });
});

// Reference: SciPy's mannwhitneyu(a, b, method="asymptotic").
describe("the rank test", () => {
  it("gives the reference's probability", () => {
    expect(rankTestP([1, 2, 3, 4, 5], [6, 7, 8, 9, 10])).toBeCloseTo(0.012185780355344813, 10);
    expect(rankTestP([1, 2, 2, 5], [2, 3, 7, 9, 9])).toBeCloseTo(0.10386194842613085, 10);
  });

  it("tells nothing from samples that are alike", () => {
    expect(rankTestP([1, 1, 1], [1, 1])).toBe(1);
  });
});
