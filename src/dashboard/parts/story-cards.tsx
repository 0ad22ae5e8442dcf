/** The top of a page: one sentence with the page's buttons, and the three cards for problem, response and result. */
import { type ReactNode, useRef } from "react";
import { type SpokenCard, useSpokenCards } from "./announcer.tsx";
import "./story-cards.css";

interface PageIntroProps {
  /** What the page shows. It does not change while the run plays. */
  readonly text: string;
  /** The page's buttons. A link that locks faults hides them, except those with the class `page-intro-link`. */
  readonly children?: ReactNode;
}

export function PageIntro({ text, children }: PageIntroProps): ReactNode {
  return (
    <div className="page-intro">
      <p>{text}</p>
      {children === undefined ? null : <div className="page-intro-actions">{children}</div>}
    </div>
  );
}

/** The title and the detail have about 20 words together, and more where a sentence needs its nouns. */
export interface StoryCard {
  readonly tone: "neutral" | "prompt" | "problem" | "response" | "good" | "warning";
  readonly title: ReactNode;
  readonly detail?: ReactNode;
  /** Links or buttons, such as "Why?". */
  readonly actions?: ReactNode;
}

interface StoryCardsProps {
  readonly label?: string;
  /** Up to three. The places of those that are still to come stay empty, so that the page below does not move. */
  readonly cards: readonly StoryCard[];
  /** The cards hold running counts, which a screen reader should not announce. */
  readonly isCounting?: boolean;
  /** A list item that takes the place of the first two cards. */
  readonly picture?: ReactNode;
}

/** A title or a detail may be markup, so its words are read from the page. */
function wordsOf(card: Element): SpokenCard {
  const textOf = (part: string): string => card.querySelector(`:scope > ${part}`)?.textContent ?? "";
  return { title: textOf("strong"), detail: textOf("span:not(.story-card-actions)") };
}

export function StoryCards({
  label = "What happened",
  cards,
  isCounting,
  picture,
}: StoryCardsProps): ReactNode {
  const list = useRef<HTMLOListElement>(null);
  useSpokenCards(!isCounting, () => Array.from(list.current?.children ?? [], wordsOf));
  return (
    <ol ref={list} className="story-cards" aria-label={label}>
      {picture}
      {cards.map(({ tone, title, detail, actions }, place) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a card is identified by its place.
        <li key={place} data-tone={tone}>
          <strong>{title}</strong> {detail === undefined ? null : <span>{detail}</span>}{" "}
          {actions === undefined ? null : <span className="story-card-actions">{actions}</span>}
        </li>
      ))}
    </ol>
  );
}
