/** The kernel benchmark cases. */

export type { BenchCase, PreparedCase } from "./shape.ts";
export { BENCH_CASES } from "./shapes.ts";
