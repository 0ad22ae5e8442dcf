/** The top of a page: the outcome in one sentence, one primary button, and a picture. The rest is one click further. */
import { type MouseEvent, type ReactNode, useEffect, useState } from "react";
import { IncidentLine } from "../incident-line.tsx";
import type { TopicAction, TopicOutcome } from "./contract.ts";
import { Badge, type Sign } from "./shapes.tsx";
import { useExactPress } from "./use-exact-press.ts";
import "./picture.css";
import "./topic.css";

export type { TopicAction, TopicOutcome };

interface TopicProps {
  readonly outcome: TopicOutcome;
  readonly action: TopicAction;
  /** A few secondary controls, above the picture. */
  readonly controls?: ReactNode;
  /** In place of the whole `IncidentLine`, where the sentence already says some of it. */
  readonly incident?: ReactNode;
  /** It is shown in place of the outcome. */
  readonly question?: string | undefined;
  /** A button or field of the topic was used. */
  readonly onUse?: () => void;
  /** The picture. */
  readonly children: ReactNode;
}

const SIGNS: Readonly<Partial<Record<TopicOutcome["tone"], Sign>>> = {
  pending: "wait",
  good: "tick",
  warning: "alert",
  bad: "cross",
};

export function Topic({ controls, onUse, children, ...bar }: TopicProps): ReactNode {
  const onClickCapture = ({ target }: MouseEvent): void => {
    const control = (target as Element).closest("button, [role=button]");
    if (control?.matches(":not([aria-disabled=true], .topic-footer *)")) onUse?.();
  };
  return (
    <div className="card topic" {...{ onClickCapture }} onChangeCapture={onUse}>
      <TopicBar {...bar} />
      {controls === undefined ? null : <div className="control-row topic-controls">{controls}</div>}
      {children}
    </div>
  );
}

/** It takes the place of the shell's headline. `controls` stand before the button. */
export function TopicBar(props: Omit<TopicProps, "children" | "onUse">): ReactNode {
  const { outcome, question, action, controls, incident = <IncidentLine /> } = props;
  const tone = question === undefined ? outcome.tone : "neutral";
  const press = useExactPress(action, !action.leavesClock);
  return (
    <div className="topic-bar" data-tone={tone}>
      <OutcomeSign tone={tone} />
      <div className="topic-text">
        {incident}
        {question === undefined ? null : <p className="topic-question">{question}</p>}
        <OutcomeSentence outcome={outcome} isVisuallyHidden={question !== undefined} />
      </div>
      {controls}
      <button
        type="button"
        className="button button-primary"
        aria-disabled={action.onPress === undefined}
        onClick={press}
      >
        {action.label}
      </button>
    </div>
  );
}

export function OutcomeText({ outcome }: Pick<TopicProps, "outcome">): ReactNode {
  return (
    <>
      <OutcomeSign tone={outcome.tone} />
      <OutcomeSentence outcome={outcome} />
    </>
  );
}

/** A visually hidden sentence remains for screen readers, whose users cannot read the state from the picture. */
function OutcomeSentence({
  outcome,
  isVisuallyHidden = false,
}: Pick<TopicProps, "outcome"> & { readonly isVisuallyHidden?: boolean }): ReactNode {
  return (
    <>
      <p className={isVisuallyHidden ? "topic-outcome visually-hidden" : "topic-outcome"}>{outcome.text}</p>
      {/* The sentence has live figures. A screen reader hears it only when the kind of outcome changes. */}
      <span className="visually-hidden" role="status">
        <Announcement key={outcome.isSteady ? outcome.text : outcome.tone} text={outcome.text} />
      </span>
    </>
  );
}

export function OutcomeSign({ tone }: Pick<TopicOutcome, "tone">): ReactNode {
  const sign = SIGNS[tone];
  return sign === undefined ? null : (
    <svg viewBox="-10 -10 20 20" aria-hidden="true">
      <Badge at={{ x: 0, y: 0 }} sign={sign} />
    </svg>
  );
}

/** An outdated announcement is removed once a screen reader has had time to queue it. */
function Announcement({ text }: { readonly text: string }): ReactNode {
  const [announced, setAnnounced] = useState(text);
  const isOutdated = announced !== text;
  useEffect(() => {
    const timer = isOutdated ? setTimeout(() => setAnnounced(""), 1_000) : undefined;
    return () => clearTimeout(timer);
  }, [isOutdated]);
  return announced;
}

/** Tables, forms and raw terms. They are rendered only while it is open. */
export function Details({
  title,
  startsOpen = false,
  children,
}: {
  readonly title: string;
  readonly startsOpen?: boolean;
  readonly children: ReactNode;
}): ReactNode {
  const [isOpen, setIsOpen] = useState(() => startsOpen || opened.has(title));
  const onToggle = (next: boolean): void => {
    setIsOpen(next);
    if (next) opened.add(title);
    else opened.delete(title);
  };
  return (
    <details className="topic-details" open={isOpen} onToggle={(event) => onToggle(event.currentTarget.open)}>
      <summary className="card">{title}</summary>
      {isOpen ? <div>{children}</div> : null}
    </details>
  );
}

/** A form in it may restart the run, which mounts the page again. */
const opened = new Set<string>();
