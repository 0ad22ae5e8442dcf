/** The seeds of a campaign that passed with a warning. The report counts them, and shows the lowest. */

import type { SeedOutcome } from "../../analysis/campaign/seed-run.ts";

export class WarnedSeeds {
  #count = 0;
  #lowest: SeedOutcome | undefined;

  add(outcome: SeedOutcome): void {
    if (outcome.warning === undefined || outcome.violation !== undefined) return;
    this.#count++;
    if (this.#lowest === undefined || outcome.seed < this.#lowest.seed) this.#lowest = outcome;
  }

  text(): string {
    const { seed, warning } = this.#lowest ?? {};
    if (warning === undefined) return "";
    return `${[`warning, seed ${seed}: ${warning.summary}`, ...warning.details].join("\n  ")}\n`;
  }

  verdict(): string {
    return this.#count === 0 ? "" : `, ${this.#count} passed with a warning`;
  }
}
