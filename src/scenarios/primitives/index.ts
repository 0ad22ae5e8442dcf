/** What other folders may use: the scenario, whose recovery the roadmap measures. */

export { SCENARIOS } from "./scenarios/index.ts";
