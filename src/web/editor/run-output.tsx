/** Below the code of the open run: what it has printed. */

import { type ReactNode, useEffect, useLayoutEffect, useRef } from "react";
import { useSession } from "../shell/session-context.tsx";
import { runStore, useRunState } from "../state/hooks.ts";
import { dropView } from "../state/run-store.ts";

/** Closer than this to the end, the pane follows new lines. */
const NEAR_END_PX = 24;

export function RunOutput({ isOpen }: { readonly isOpen: boolean }): ReactNode {
  const { console: worker } = useSession();
  const text = useRunState((state) => state.assigns.output?.text ?? "");
  const pane = useRef<HTMLPreElement>(null);
  const isAtEnd = useRef(true);
  useEffect(() => {
    void worker.mount({ view: "output", params: {} });
    return () => {
      void worker.unmount("output");
      dropView(runStore, "output");
    };
  }, [worker]);
  useLayoutEffect(() => {
    if (text !== "" && isAtEnd.current) pane.current?.scrollTo(0, pane.current.scrollHeight);
  }, [text]);
  return text === "" ? null : (
    <details className="editor-output" open={isOpen}>
      <summary>Output</summary>
      <pre
        ref={pane}
        className="data"
        // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls, so the keyboard must reach it
        tabIndex={0}
        onScroll={({ currentTarget: { scrollHeight, scrollTop, clientHeight } }) => {
          isAtEnd.current = scrollHeight - scrollTop - clientHeight < NEAR_END_PX;
        }}
      >
        {text}
      </pre>
    </details>
  );
}
