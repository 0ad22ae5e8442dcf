/**
 * The fixed-height headline above the page. It first describes the scenario and what to try; after an intervention it
 * gives the outcome and the measured time in one sentence. Text that does not fit expands over the page.
 * A fault on the platform has cards on the Overview, so the headline then says only what is wrong now.
 */

import { type RefObject, useLayoutEffect, useRef, useState } from "react";
import type { Outcome } from "#worker/assigns/views.ts";
import { IncidentLine } from "../parts/incident-line.tsx";
import { lazyComponent } from "../parts/loading/lazy-component.tsx";
import { formatTime, unbroken } from "../parts/widgets/format.ts";
import { Icon } from "../parts/widgets/icon.tsx";
import { useCompare } from "../state/compare-store.ts";
import { useAssigns, useRun, useUi } from "../state/hooks.ts";
import "./headline.css";

/** What fits on one line of a usual window. */
const LINE_CHARS = 80;

const ICONS = { neutral: "info", pending: "clock", good: "check", warning: "alert", bad: "alert" } as const;

const PAUSED = "Paused: press Play to go on.";
/** Play would close the ballot early. */
const VOTING = "Paused while the class votes.";

const ReplayButton = lazyComponent(async () => (await import("../parts/replay-button.tsx")).ReplayButton);

/** The shell and the page area each render one. On the platform it stands below a page's tabs, as the other pages' own bars do. */
export function Headline({ isInPage = false }: { readonly isInPage?: boolean }) {
  const isPlatform = useRun((run) => run.features !== undefined) === true;
  const isInnerPage = useUi(({ lens, display }) => lens !== "overview" && display.frame === "page");
  const isComparing = useCompare((state) => state.isOpen);
  return isInPage === (isPlatform && isInnerPage && !isComparing) ? <HeadlineBar /> : null;
}

function HeadlineBar() {
  const headline = useRun((run) => run.headline) ?? "";
  const general = useRun((run) => run.outcome);
  const incident = useRun((run) => run.incident);
  // A command's own sentence says more than its incident.
  const hasCards =
    incident?.cause.kind === "action" &&
    incident.inputs.some((number) => general?.id === `input ${number}`) &&
    (incident.cause.role !== "order" || incident.timeline !== undefined);
  const outcome = hasCards ? null : general;
  const isPaused = useRun((run) => !run.playing && run.seekPercent === null);
  const isVoting = useAssigns("classroom", ({ holds, held }) => holds && held !== null);
  const hint = outcome?.pending && isPaused ? (isVoting ? VOTING : PAUSED) : "";
  const text = outcome?.text ?? headline;
  const [opened, setOpened] = useState("");
  const isWhole = opened === text;
  const section = useRef<HTMLElement>(null);
  const isClipped = useIsClipped(section, text + hint);
  return (
    <section
      ref={section}
      className="headline"
      data-whole={isWhole}
      aria-label="Scenario summary and result of your last intervention"
    >
      <IncidentLine />
      {outcome === null ? (
        <p className="headline-sentence" data-long={headline.length > LINE_CHARS}>
          {headline}
        </p>
      ) : (
        <>
          <OutcomeSentence {...{ outcome, hint }} />
          {outcome.pending ? null : <ReplayButton outcome={outcome} />}
        </>
      )}
      {isClipped || isWhole ? (
        <button
          type="button"
          className="headline-more icon-button"
          aria-label="Show full text"
          aria-expanded={isWhole}
          onClick={() => setOpened(isWhole ? "" : text)}
        >
          <Icon name={isWhole ? "chevronUp" : "chevronDown"} />
        </button>
      ) : null}
    </section>
  );
}

/** Whether the sentence has more lines than the headline shows. */
function useIsClipped(section: RefObject<HTMLElement | null>, text: string): boolean {
  const [isClipped, setIsClipped] = useState(false);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new text is measured again, maybe in a new element.
  useLayoutEffect(() => {
    const sentence = section.current?.querySelector(".headline-sentence, .headline-outcome > span");
    if (!sentence) return;
    // Glyphs may overhang a tight line by a pixel or two; a hidden line is far more.
    const observer = new ResizeObserver(() =>
      setIsClipped(sentence.scrollHeight > sentence.clientHeight + 4),
    );
    observer.observe(sentence);
    return () => observer.disconnect();
  }, [section, text]);
  return isClipped;
}

function OutcomeSentence(props: { readonly outcome: Outcome; readonly hint: string }) {
  const { outcome, hint } = props;
  const text = unbroken(outcome.text);
  return (
    <p className="headline-outcome" data-pending={outcome.pending} data-tone={outcome.tone} role="status">
      <Icon name={ICONS[outcome.tone]} size={18} />
      <span>
        <span className="hint headline-time data">{formatTime(outcome.atUs)}</span> {text}
        {hint === "" ? null : <b> {hint}</b>}
      </span>
    </p>
  );
}
