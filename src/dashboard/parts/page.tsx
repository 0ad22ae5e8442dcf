/** The layout of a page: a scrolling column of sections, grids and cards. */
import type { CSSProperties, ReactNode } from "react";
import { ChartGroup } from "./charts/chart-group.tsx";
import "./page.css";

interface PageProps {
  /** The accessible name. */
  readonly label: string;
  /** One sentence that says what the page shows. */
  readonly lead?: string;
  readonly children: ReactNode;
}

/** All time series on a page share one cursor. */
export function Page({ label, lead, children }: PageProps): ReactNode {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be reachable with the keyboard.
    <section className="part-page" aria-label={label} tabIndex={0}>
      {lead === undefined ? null : <p className="part-lead">{lead}</p>}
      <ChartGroup>{children}</ChartGroup>
    </section>
  );
}

export function Section({
  title,
  children,
}: {
  readonly title: string;
  readonly children: ReactNode;
}): ReactNode {
  return (
    <div className="part-section">
      <h2>{title}</h2>
      {children}
    </div>
  );
}

interface GridProps {
  /** The grid has as many equal columns as fit at this width. */
  readonly columnMinPx?: number;
  readonly children: ReactNode;
}

export function Grid({ columnMinPx = 400, children }: GridProps): ReactNode {
  return (
    <div className="part-grid" style={{ "--column-min": `${columnMinPx}px` } as CSSProperties}>
      {children}
    </div>
  );
}

interface CardProps {
  readonly title: string;
  readonly hint?: string;
  /** Controls at the right of the title. */
  readonly action?: ReactNode;
  readonly children: ReactNode;
}

export function Card({ title, hint, action, children }: CardProps): ReactNode {
  return (
    <section className="part-card" aria-label={title}>
      <header>
        <h3>{title}</h3>
        <span className="part-hint">{hint}</span>
        {action}
      </header>
      {children}
    </section>
  );
}
