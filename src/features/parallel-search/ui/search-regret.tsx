/**
 * What the best value of each team loses against the optimum, trial by trial: one step line a team, and the level from which
 * on a value is as good as found. As a table too.
 */
import { useState } from "react";
import { Button } from "../../../web/widgets/button.tsx";
import type { SearchRow } from "../view/search-assigns.ts";
import { CLOSE_ENOUGH, percentText, TEAM_TITLES, trialsNeeded } from "./search-words.ts";

type Teams = readonly (readonly [team: string, search: SearchRow])[];

interface RegretProps {
  readonly teams: Teams;
  readonly colourOf: (index: number) => string;
}

const TITLE = "Best so far, against the optimum";

export function SearchRegret({ teams, colourOf }: RegretProps) {
  const [isTable, setIsTable] = useState(false);
  return (
    <figure className="chart" aria-label={TITLE}>
      <figcaption className="chart-head">
        <h3 className="chart-title">{TITLE}</h3>
        <span className="chart-twin">
          <Button onPress={() => setIsTable(!isTable)}>
            {isTable ? "Show as chart" : "Show as table"}
            <span className="visually-hidden">: {TITLE}</span>
          </Button>
        </span>
        <span className="chart-hint">loss that is left after each trial; dashed: as good as found</span>
      </figcaption>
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
      {isTable ? <RegretTable teams={teams} /> : <RegretLines teams={teams} colourOf={colourOf} />}
    </figure>
  );
}

function neededText(search: SearchRow): string {
  const needed = trialsNeeded(search);
  return needed === null ? "not found yet" : `found after ${needed}`;
}

function RegretLines({ teams, colourOf }: RegretProps) {
  const trials = Math.max(
    1,
    ...teams.map(([, { regrets, trialsMax }]) => Math.max(regrets.length, Math.min(trialsMax, 160))),
  );
  return (
    <div className="search-regret">
      <span className="search-scale" aria-hidden="true">
        <span>100 %</span>
        <span>0 %</span>
      </span>
      <svg viewBox={`0 0 ${trials} 1`} preserveAspectRatio="none" aria-hidden="true">
        <path className="search-close" d={`M0 ${1 - CLOSE_ENOUGH}H${trials}`} />
        {teams.map(([team, { regrets }], index) => (
          <path key={team} d={stepsOf(regrets)} stroke={colourOf(index)} />
        ))}
      </svg>
      <span className="search-axis" aria-hidden="true">
        <span>first trial</span>
        <span>{trials}</span>
      </span>
    </div>
  );
}

/** Each value holds from its trial to the next. */
function stepsOf(regrets: readonly number[]): string {
  return regrets
    .map((regret, trial) => `${trial === 0 ? "M0 " : "V"}${(1 - regret).toFixed(4)}H${trial + 1}`)
    .join("");
}

/** Trials that a table tells of: at first each, later every second doubling. */
const ROWS = [1, 2, 4, 8, 12, 16, 24, 32, 48, 64, 96, 128, 160, 320, 640];

function RegretTable({ teams }: { readonly teams: Teams }) {
  const rows = ROWS.filter((row) => teams.some(([, { regrets }]) => regrets.length >= row));
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable with the keyboard.
    <section className="chart-table" aria-label={`${TITLE}, as a table`} tabIndex={0}>
      <table>
        <thead>
          <tr>
            <th scope="col">after trial</th>
            {teams.map(([team]) => (
              <th key={team} scope="col">
                {TEAM_TITLES[team] ?? team}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {rows.map((row) => (
            <tr key={row}>
              <th scope="row">{row}</th>
              {teams.map(([team, { regrets }]) => {
                const regret = regrets[row - 1];
                return <td key={team}>{regret === undefined ? "–" : percentText(regret)}</td>;
              })}
            </tr>
          ))}
        </tbody>
      </table>
    </section>
  );
}
