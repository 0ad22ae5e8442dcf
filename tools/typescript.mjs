// `node --import ./tools/typescript.mjs` lets Node load TypeScript, which it cannot do natively before version 22.
//
// Modules that vitest loads reach every import through a getter, and a simulation makes millions of calls across
// modules. Node therefore loads the engine's modules itself, which cuts the time of simulation tests by a third.
import { register } from "node:module";

register("./typescript-hooks.mjs", import.meta.url);
