/** The card around every chart: title, hint, legend, and the button that swaps the plot for its table. */
import { type ReactNode, useState } from "react";
import { Button } from "../widgets/button.tsx";
import "./chart.css";

interface ChartFigureProps {
  readonly title: string;
  readonly hint?: string | undefined;
  /** Shown above both the plot and the table. */
  readonly legend?: ReactNode;
  /** The same data as a table. Without one there is no button. */
  readonly table?: ReactNode;
  readonly children: ReactNode;
}

export function ChartFigure({ title, hint, legend, table = null, children }: ChartFigureProps): ReactNode {
  const [asTable, setAsTable] = useState(false);
  return (
    <figure className="card chart" aria-label={title}>
      <figcaption className="control-row chart-head">
        <h3 className="chart-title">{title}</h3>
        {table === null ? null : (
          <span className="chart-twin">
            <Button onPress={() => setAsTable(!asTable)}>
              {asTable ? "Show as chart" : "Show as table"}
              <span className="visually-hidden">: {title}</span>
            </Button>
          </span>
        )}
        <span className="hint chart-hint">{hint}</span>
      </figcaption>
      {legend}
      {asTable && table !== null ? table : children}
    </figure>
  );
}
