/** The top-level error boundary. If the shell itself fails to render, it shows the error and a way to recover. */
import { Component, type ReactNode } from "react";
import { removePlaceholder } from "./placeholder.ts";

interface PageBoundaryState {
  readonly error: Error | null;
}

// A class because React offers error boundaries in no other form.
export class PageBoundary extends Component<{ readonly children: ReactNode }, PageBoundaryState> {
  override state: PageBoundaryState = { error: null };

  static getDerivedStateFromError(error: unknown): PageBoundaryState {
    return { error: error instanceof Error ? error : new Error(String(error)) };
  }

  override componentDidCatch(): void {
    removePlaceholder();
  }

  override render(): ReactNode {
    const { error } = this.state;
    if (error === null) return this.props.children;
    const report = `${error.stack ?? error.message}\n${location.href}\n${navigator.userAgent}`;
    return (
      <main role="alert" className="page-trouble">
        <h1>This page failed to render</h1>
        <p>{error.message}</p>
        <p>The URL contains the whole run, so reloading restores it.</p>
        <button type="button" className="button" onClick={() => location.reload()}>
          Reload
        </button>{" "}
        <button type="button" className="button" onClick={() => void navigator.clipboard.writeText(report)}>
          Copy report
        </button>
      </main>
    );
  }
}
