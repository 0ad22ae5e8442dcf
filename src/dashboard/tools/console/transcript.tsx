/** What a console has been given and has answered, as iex prints it, and the examples. */
import { memo, type ReactNode, useLayoutEffect, useRef } from "react";
import type { ConsoleAssigns, ConsoleLine } from "#worker/assigns/console.ts";

/** Closer than this to the end, the transcript follows new lines. */
const NEAR_END_PX = 24;

const STATUS_NOTES = { queued: "  # queued", lost: "  # no result: the console ended first" } as const;

interface TranscriptProps {
  readonly assigns: ConsoleAssigns;
  readonly onExample?: (text: string) => void;
  /** When it changes, the end is scrolled into view. The default is the number in the prompt. */
  readonly newest?: string | number | undefined;
  /** In place of the plain lines. */
  readonly children?: ReactNode;
}

export function Transcript({
  assigns,
  onExample,
  newest = assigns.nextNumber,
  children,
}: TranscriptProps): ReactNode {
  const { node, lines, hasEarlierLines, examples } = assigns;
  const box = useRef<HTMLElement>(null);
  const isAtEnd = useRef(true);
  const scrolledTo = useRef(0);
  const hasExamples = examples.length > 0;
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new entry is followed even after scrolling back.
  useLayoutEffect(() => {
    isAtEnd.current = true;
  }, [node, newest, hasExamples]);
  // The box shrinks when the prompt grows, so this runs on its resizing too.
  // biome-ignore lint/correctness/useExhaustiveDependencies: new lines move the end.
  useLayoutEffect(() => {
    const element = box.current;
    if (element === null) return undefined;
    const observer = new ResizeObserver(() => {
      if (hasExamples) element.scrollTop = 0;
      else if (isAtEnd.current) element.scrollTop = element.scrollHeight;
    });
    observer.observe(element);
    return () => observer.disconnect();
  }, [lines, hasExamples]);
  return (
    <section
      ref={box}
      className="console-scroll"
      // biome-ignore lint/a11y/noNoninteractiveTabindex: it scrolls, so the keyboard must reach it
      tabIndex={0}
      aria-label={hasExamples ? "Examples" : "Transcript"}
      onScroll={({ currentTarget: { scrollHeight, scrollTop, clientHeight } }) => {
        const isNear = scrollHeight - scrollTop - clientHeight < NEAR_END_PX;
        // The end also moves away when lines are added, which is no scrolling back.
        if (isNear || scrollTop < scrolledTo.current) isAtEnd.current = isNear;
        scrolledTo.current = scrollTop;
      }}
    >
      {hasExamples ? (
        <>
          <p className="console-hint">Type Elixir to run it on {node}, or choose an example.</p>
          {examples.map(({ title, text }) => (
            <button
              key={title}
              type="button"
              className="tile-button console-example"
              onClick={() => onExample?.(text)}
            >
              {title} <code>{text}</code>
            </button>
          ))}
        </>
      ) : (
        <>
          {hasEarlierLines ? <p className="console-hint">Rewind the run to see earlier lines.</p> : null}
          {children ?? lines.map((line) => <Line key={line.id} {...line} isRemote={line.node !== node} />)}
        </>
      )}
    </section>
  );
}

export const Line = memo(function Line(
  line: ConsoleLine & { readonly isRemote: boolean; readonly prompt?: string },
): ReactNode {
  const { kind, node, number, text, status, isRemote, prompt = promptText(node, number) } = line;
  if (kind !== "entry")
    return (
      <pre data-kind={kind}>
        {isRemote ? <span>{node}: </span> : null}
        {withLinks(text)}
      </pre>
    );
  return (
    <div className="console-entry">
      <pre className="console-hint">{prompt} </pre>
      <pre data-kind={kind}>
        {text}
        {status === "queued" || status === "lost" ? <span>{STATUS_NOTES[status]}</span> : null}
      </pre>
    </div>
  );
});

/** Code may print any address, so only those of Elixir's and Erlang's own documentation become links. */
const DOCUMENTATION =
  /(https:\/\/(?:hexdocs\.pm\/(?:elixir|eex|ex_unit|iex|logger|mix)|www\.erlang\.org\/doc\/man)\/(?:\d+\.\d+\.\d+\/)?\w[\w.]*\.html(?:#\S*)?)/;

function withLinks(text: string): ReactNode {
  return [...text.split(DOCUMENTATION).entries()].map(([place, part]) =>
    place % 2 === 0 ? (
      part
    ) : (
      <a key={place} href={part} target="_blank" rel="noreferrer">
        {part}
      </a>
    ),
  );
}

export function promptText(node: string, number: number): string {
  return `iex(${node})${number}>`;
}
