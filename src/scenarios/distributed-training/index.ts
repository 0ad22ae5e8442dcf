/** What other presets share with these. */

export { rolloutPreset } from "./scenarios/preset.ts";
