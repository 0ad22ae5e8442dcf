// The recipes of the guides' pictures, from all files in pictures/.
import { readdirSync } from "node:fs";

/** @returns {Promise<Map<string, import("./pictures.mjs").Recipe>>} by the name of the file in docs/images/ */
export async function loadRecipes() {
  const folder = new URL("pictures/", import.meta.url);
  const files = readdirSync(folder).filter((name) => name.endsWith(".mjs"));
  /** @type {{ RECIPES: import("./pictures.mjs").Recipes }[]} */
  const modules = await Promise.all(files.sort().map((name) => import(new URL(name, folder).href)));
  return new Map(modules.flatMap(({ RECIPES }) => Object.entries(RECIPES)));
}
