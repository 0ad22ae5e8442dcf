/** What other folders may use: the scenario, whose hot calls the roadmap measures. */

export { SCENARIOS } from "./scenarios/index.ts";
