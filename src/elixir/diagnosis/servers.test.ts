import { expect, test } from "vitest";
import { rankServers } from "./servers.ts";

const QUIET = { calls: 0, casts: 0, isBottleneck: false, waitTotalMs: 0, queueMax: 1 };
const server = (name: string, load: object) => ({ module: "Log", load: { ...QUIET, name, ...load } });

test.each([
  [{ queueMax: 3, waitTotalMs: 1 }, "workload"],
  [{ queueMax: 10 }, "test"],
  [{ waitTotalMs: 5 }, "test"],
  [{ isBottleneck: true }, "test"],
])("a module's row is its busiest server, unless one was under strain: %o", (load, name) => {
  const rows = rankServers([server("test", { calls: 3, ...load }), server("workload", { casts: 50 })]);
  expect(rows).toMatchObject([{ load: { name, moduleTotal: { calls: 3, casts: 50 } } }]);
});
