// `node --import ./tools/typescript.mjs` lets Node load TypeScript, which it cannot do natively before version 22.
//
// Modules that vitest loads reach every import through a getter, and a simulation makes millions of calls across
// modules. Node therefore loads the engine's modules itself, which cuts the time of simulation tests by a third.
import nodeModule from "node:module";

// Node 26 warns that `register` is deprecated. Its successor is missing in Node 20, and was still changing in 22 and 24.
if (Number.parseInt(process.versions.node, 10) >= 25) {
  const { resolve, load } = await import("./typescript-hooks.mjs");
  Reflect.get(nodeModule, "registerHooks")({ resolve, load });
} else nodeModule.register("./typescript-hooks.mjs", import.meta.url);
