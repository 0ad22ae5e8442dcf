/** Shows which agent won which hours. Filled cells mean that its job can run; outlined ones, that it paid for an incomplete set. */
import type { HoursRow } from "../view/market-assigns.ts";

const HOURS = [0, 1, 2, 3, 4, 5, 6, 7];

export interface HoursGridProps {
  readonly hours: readonly HoursRow[];
  readonly order: readonly string[];
}

export function HoursGrid({ hours, order }: HoursGridProps) {
  return (
    <figure className="chart market-hours" aria-label="Allocation of hours">
      <figcaption className="chart-head">
        <h3 className="chart-title">Who got which hours</h3>
        <span className="chart-hint">
          Filled: a complete bundle, so the job runs. Outlined: an incomplete bundle, paid for but unusable.
        </span>
      </figcaption>
      <table>
        <thead>
          <tr>
            <th scope="col">Hour</th>
            {HOURS.map((hour) => (
              <th scope="col" key={hour}>
                {hour + 1}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {order.map((name, index) => {
            const { places = [], isWhole = false } = hours.find(({ agent }) => agent === name) ?? {};
            return (
              <tr key={name} style={{ color: `var(--series-${index + 1})` }}>
                <th scope="row">{name}</th>
                {HOURS.map((hour) => (
                  <td key={hour}>
                    {places.includes(hour) ? (
                      <span data-whole={isWhole}>
                        <span className="visually-hidden">{isWhole ? "runs" : "unusable"}</span>
                      </span>
                    ) : null}
                  </td>
                ))}
              </tr>
            );
          })}
        </tbody>
      </table>
    </figure>
  );
}
