/** The quiz link and its QR code, with the options that lock or hide parts of the dashboard. */

import { useStore } from "zustand";
import { lazyComponent } from "#dashboard/parts/loading/lazy-component.tsx";
import { Button } from "#dashboard/parts/widgets/button.tsx";
import { LOCKS, type Lock, PARTS, type Part } from "#dashboard/state/display.ts";
import { runStore, uiStore, useAssigns, useRun } from "#dashboard/state/hooks.ts";
import { isLoopback } from "#dashboard/state/loopback.ts";
import { useSession } from "#dashboard/state/session-context.tsx";
import { noteDeliberateSave } from "#dashboard/state/storage/persistence.ts";
import { addNotice } from "#dashboard/state/ui-store.ts";
import { LINK_LENGTH_MAX } from "#dashboard/state/url-state.ts";
import { type Bench, benchStore, remember } from "./bench-store.ts";
import { classHash } from "./class-link.ts";
import { sheetOf } from "./draft.ts";
import { OtherRunNote, useOtherQuizRun } from "./quiz-run.tsx";

const QrCode = lazyComponent(async () => (await import("#dashboard/parts/widgets/qr-code.tsx")).QrCode, {
  subject: "The QR code",
});

const LOCK_NAMES: Readonly<Record<Lock, string>> = {
  time: "Time travel",
  speed: "Speed",
  faults: "Interventions",
  seed: "Seed",
  scenario: "Other scenarios",
  lens: "Other pages",
  tools: "Panels and menus",
};
const PART_NAMES: Readonly<Record<Part, string>> = {
  rail: "Navigation",
  headline: "Headline",
  inspector: "Inspector",
  narration: "Narration",
  strip: "Timeline",
  transport: "Transport",
  figures: "Run statistics",
  seed: "Seed",
  tools: "Top bar",
};

export function LinkTab() {
  const bench = useStore(benchStore);
  const session = useSession();
  const scenario = useRun((run) => run.scenarioTitle) ?? "";
  const hasActed = useAssigns("timeline", ({ inputs }) =>
    inputs.some(({ action }) => action.kind !== "class_tally"),
  );
  const speed = useRun((run) => run.speed) ?? 1;
  const isOtherRun = useOtherQuizRun() !== undefined;
  // The link is made from the open run, on which the questions would make no sense.
  if (isOtherRun) return <OtherRunNote />;
  const sheet = sheetOf(bench);
  const hash = sheet.ok ? classHash(session.linkHash(), sheet.value, bench, runStore) : null;
  return (
    <>
      <Boxes title="Lock for students" names={LOCK_NAMES} all={LOCKS} part="lock" bench={bench} />
      <details>
        <summary>Hide parts of the page</summary>
        <Boxes title="Hide from students" names={PART_NAMES} all={PARTS} part="hide" bench={bench} />
      </details>
      {sheet.ok && hash !== null ? (
        <>
          <p className="hint">
            {hasActed
              ? `Opens “${scenario}” with your interventions and pauses at the first question.`
              : `Opens “${scenario}” and pauses at the first question. You have injected no fault.`}
            {speed < 1
              ? ` It plays at ${speed}× as it does now, so a second takes ${Math.round(1 / speed)} s.`
              : ""}
          </p>
          <p>{NOT_FOR_MARKS}</p>
          <ReadyLink hash={hash} />
        </>
      ) : (
        <p role="status">{sheet.ok ? "No run is open yet." : sheet.error}</p>
      )}
    </>
  );
}

function ReadyLink({ hash }: { readonly hash: string }) {
  const link = `${location.href.split("#")[0] ?? ""}${hash}`;
  const keep = (): void => remember(/[&?]ask=([^&]*)/.exec(hash)?.[1] ?? "");
  // The QR code appears without a press, so showing it must not make the browser prompt.
  const share = (): void => {
    keep();
    noteDeliberateSave();
  };
  const copy = async (): Promise<void> => {
    share();
    try {
      await navigator.clipboard.writeText(link);
      addNotice(uiStore, "info", "Copied. Give this link to your class.");
    } catch {
      addNotice(uiStore, "problem", `The browser blocked clipboard access. The link is ${link}`);
    }
  };
  return (
    <>
      <div className="control-row">
        <Button variant="primary" onPress={() => void copy()}>
          Copy the quiz link
        </Button>
        <a className="button" href={link} target="_blank" rel="noreferrer" onClick={share}>
          Try it as a student
        </a>
      </div>
      {hash.length > LINK_LENGTH_MAX ? <p role="status">{TOO_LONG}</p> : null}
      {isLoopback(link) ? (
        <p className="hint">
          This link works only on your computer. For a class,{" "}
          <a href="./manual/deploy.html" target="_blank" rel="noreferrer">
            host the page
          </a>
          .
        </p>
      ) : null}
      <QrCode text={link} label="Quiz link" onShown={keep} />
    </>
  );
}

const NOT_FOR_MARKS =
  "For practice, not for grading: the correct answers can be read in the link, and students can answer again after seeing them.";
const TOO_LONG =
  "Some mail and chat apps may truncate a link this long. Use fewer or shorter questions, or put the link on a web page.";

interface BoxesProps<T extends string> {
  readonly title: string;
  readonly names: Readonly<Record<T, string>>;
  readonly all: readonly T[];
  readonly part: "lock" | "hide";
  readonly bench: Bench;
}

function Boxes<T extends string>({ title, names, all, part, bench }: BoxesProps<T>) {
  const chosen = bench[part] as readonly string[];
  const toggle = (name: T): void => {
    const next = all.filter((one) => (one === name ? !chosen.includes(one) : chosen.includes(one)));
    benchStore.setState({ [part]: next });
  };
  return (
    <fieldset className="bench-boxes">
      <legend>{title}</legend>
      {all.map((name) => (
        <label key={name}>
          <input type="checkbox" checked={chosen.includes(name)} onChange={() => toggle(name)} />
          {names[name]}
        </label>
      ))}
    </fieldset>
  );
}
