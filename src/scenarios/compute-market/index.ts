/** What other folders may use: the scenario, whose hot calls the roadmap measures, and what their answers should be. */

export { pricesOf } from "./model/pricing-calculator.ts";
export { economyIn } from "./rules/machine.ts";
export { allReputations } from "./rules/reputation.ts";
export { SCENARIOS } from "./scenarios/index.ts";
