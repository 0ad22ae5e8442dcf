/** The kernel benchmark cases. */

export type { BenchCase, PreparedCase } from "./case.ts";
export { BENCH_CASES } from "./cases.ts";
