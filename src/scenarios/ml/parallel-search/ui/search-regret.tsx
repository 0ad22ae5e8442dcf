/**
 * What the best value of each team loses against the optimum, trial by trial: one step line a team, and the level from which
 * on a value is as good as found. As a table too.
 */

import { useMemo } from "react";
import { percentText } from "../../../../engine/base/index.ts";
import { ChartFigure } from "../../../../web/charts/chart-figure.tsx";
import type { XyData } from "../../../../web/charts/chart-types.ts";
import { ValueTable } from "../../../../web/charts/value-table.tsx";
import { XyChart } from "../../../../web/charts/xy-chart.tsx";
import type { SearchRow } from "../view/search-assigns.ts";
import { CLOSE_ENOUGH, TEAM_TITLES, trialsNeeded } from "./search-messages.ts";

type Teams = readonly (readonly [team: string, search: SearchRow])[];

interface RegretProps {
  readonly searches: Readonly<Record<string, SearchRow>>;
  readonly colourOf: (index: number) => string;
}

const TITLE = "Regret";
const HEIGHT = 170;

export function SearchRegret({ searches, colourOf }: RegretProps) {
  const teams = useMemo(() => Object.entries(searches), [searches]);
  const data = useMemo(() => regretData(teams, colourOf), [teams, colourOf]);
  const legend = (
    <dl className="chart-readout">
      {teams.map(([team, search], index) => (
        <div key={team} className="chart-readout-value">
          <dt>
            <span className="search-key" style={{ background: colourOf(index) }} />
            {TEAM_TITLES[team] ?? team}
          </dt>
          <dd className="number">{neededText(search)}</dd>
        </div>
      ))}
    </dl>
  );
  return (
    <ChartFigure
      title={TITLE}
      hint="gap between the best value so far and the optimum"
      legend={legend}
      table={<RegretTable teams={teams} />}
    >
      <XyChart data={data} height={HEIGHT} />
    </ChartFigure>
  );
}

function neededText(search: SearchRow): string {
  const needed = trialsNeeded(search);
  return needed === null ? "target not reached" : `reached after ${needed}`;
}

function regretData(teams: Teams, colourOf: RegretProps["colourOf"]): XyData {
  const trials = Math.max(
    1,
    ...teams.map(([, { regrets, trialsMax }]) => Math.max(regrets.length, Math.min(trialsMax, 160))),
  );
  return {
    x: { title: "trial", domain: [0, trials] },
    y: { domain: [0, 1], ticks: [0, 0.5, 1], format: (regret) => (regret === 0 ? "0" : percentText(regret)) },
    series: teams.map(([team, { regrets }], index) => ({
      id: team,
      label: TEAM_TITLES[team] ?? team,
      kind: "step",
      colour: colourOf(index),
      points: regrets.map((y, trial) => ({ x: trial + 1, y })),
    })),
    rules: [{ axis: "y", at: CLOSE_ENOUGH, label: "target", dashed: true }],
  };
}

/** Trials that a table tells of: at first each, later every second doubling. */
const ROWS = [1, 2, 4, 8, 12, 16, 24, 32, 48, 64, 96, 128, 160, 320, 640];

function RegretTable({ teams }: { readonly teams: Teams }) {
  const rows = ROWS.filter((row) => teams.some(([, { regrets }]) => regrets.length >= row)).map((row) => [
    String(row),
    ...teams.map(([, { regrets }]) => {
      const regret = regrets[row - 1];
      return regret === undefined ? "–" : percentText(regret);
    }),
  ]);
  const columns = ["after trial", ...teams.map(([team]) => TEAM_TITLES[team] ?? team)];
  return <ValueTable title={TITLE} height={HEIGHT} columns={columns} rows={rows} />;
}
