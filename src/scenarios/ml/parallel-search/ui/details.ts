/** What the best value of each team loses against the optimum, trial by trial. */

import { percentText } from "../../../../engine/base/index.ts";
import type { PlotPanel, Sections } from "../../../../web/parts/panel-types.ts";
import type { SearchRow } from "../view/search-assigns.ts";
import { CLOSE_ENOUGH, TEAM_TITLES } from "./search-messages.ts";

export function declareDetails(searches: Readonly<Record<string, SearchRow>>): Sections {
  return { "Regret after each trial": () => [declareRegret(Object.entries(searches))] };
}

function declareRegret(teams: readonly (readonly [string, SearchRow])[]): PlotPanel {
  const trials = teams.flatMap(([, { regrets, trialsMax }]) => [regrets.length, Math.min(trialsMax, 160)]);
  return {
    title: "Regret",
    hint: "gap between the best value so far and the optimum",
    plot: {
      x: { title: "trial", domain: [0, Math.max(1, ...trials)] },
      y: {
        domain: [0, 1],
        ticks: [0, 0.5, 1],
        format: (regret) => (regret === 0 ? "0" : percentText(regret)),
      },
      series: teams.map(([team, { regrets }], index) => ({
        id: team,
        label: TEAM_TITLES[team] ?? team,
        kind: "step",
        colour: `var(--series-${index + 1})`,
        points: regrets.map((y, trial) => ({ x: trial + 1, y })),
      })),
      rules: [{ axis: "y", at: CLOSE_ENOUGH, label: "target", dashed: true }],
    },
  };
}
