/** Details that a button has opened below a page's picture. The page scrolls to them, because the picture fills the first screen. */
import type { ReactNode } from "react";

function reveal(section: HTMLElement | null): void {
  section?.firstElementChild?.scrollIntoView({ block: "nearest" });
}

export function RevealedDetails({
  label,
  children,
}: {
  readonly label: string;
  readonly children: ReactNode;
}): ReactNode {
  return (
    <section className="part-section" aria-label={label} ref={reveal}>
      {children}
    </section>
  );
}
