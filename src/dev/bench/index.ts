/** Door of the benchmark shapes. */

export type { BenchCase, PreparedCase } from "./shape.ts";
export { BENCH_CASES } from "./shapes.ts";
