/** Shows every console line of a link, journal or plan, none of which runs before the user agrees. */
import type { ReactNode } from "react";
import { Button } from "../../parts/widgets/button.tsx";
import { formatTime } from "../../parts/widgets/format.ts";
import type { LineOffer } from "../../state/ui-store.ts";

/** Control and format characters, which could hide or reorder what the reader sees. */
const INVISIBLE = /(?![\n\t])[\p{Cc}\p{Cf}\p{Zl}\p{Zp}]/gu;

export const visible = (text: string): string =>
  text.replace(INVISIBLE, (char) => `\\u{${char.codePointAt(0)?.toString(16).toUpperCase()}}`);

export function LineReview({ offer: { lines, decide } }: { readonly offer: LineOffer }): ReactNode {
  const isOne = lines.length === 1;
  return (
    <>
      <p className="console-note" role="alert">
        {isOne ? "This console line has" : `These ${lines.length} console lines have`} not run yet. Elixir
        code reaches only the simulated cluster, but its results are only as trustworthy as its author.
      </p>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls, so the keyboard must reach it */}
      <ol className="console-scroll" tabIndex={0} aria-label="Lines to approve">
        {lines.map(({ atUs, node, text }, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a fixed list of lines that may repeat
          <li key={index} className="console-offered">
            <span className="console-when">
              On {visible(node)} {atUs === undefined ? "now" : `at ${formatTime(atUs)}`}
            </span>
            <pre>{visible(text)}</pre>
          </li>
        ))}
      </ol>
      <footer className="console-bar">
        <Button variant="primary" onPress={() => decide("approved")}>
          Run this code
        </Button>
        <Button onPress={() => decide("declined")}>Continue without {isOne ? "it" : "them"}</Button>
      </footer>
    </>
  );
}
