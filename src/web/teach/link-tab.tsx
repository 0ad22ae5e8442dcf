/** What the class may not touch, and the link: to copy, and as a code to hold a phone to. */
import { lazy, Suspense } from "react";
import { useStore } from "zustand";
import { useSession } from "../shell/session-context.tsx";
import { LOCKS, type Lock, PARTS, type Part } from "../state/display.ts";
import { runStore, uiStore, useRun } from "../state/hooks.ts";
import { addNotice } from "../state/ui-store.ts";
import { LINK_LENGTH_MAX } from "../state/url-state.ts";
import { Button } from "../widgets/button.tsx";
import { type Bench, benchStore, remember } from "./bench-store.ts";
import { classHash } from "./class-link.ts";
import { sheetOf } from "./draft.ts";

const QrCode = lazy(async () => ({ default: (await import("./qr-code.tsx")).QrCode }));

const LOCK_NAMES: Readonly<Record<Lock, string>> = {
  time: "Going through time",
  speed: "Speed",
  faults: "Interventions",
  seed: "Seed",
  scenario: "Other scenarios",
  lens: "Other lenses",
  tools: "Panels and menus",
};
const PART_NAMES: Readonly<Record<Part, string>> = {
  rail: "Lenses",
  headline: "Headline",
  inspector: "Inspector",
  narration: "Narration",
  strip: "Timeline",
  transport: "Transport",
  figures: "Figures",
  seed: "Seed",
  tools: "Top bar",
};

export function LinkTab() {
  const bench = useStore(benchStore);
  const session = useSession();
  const scenario = useRun((run) => run.scenarioTitle) ?? "";
  const sheet = sheetOf(bench);
  const hash = sheet.ok ? classHash(session.linkHash(), sheet.value, bench, runStore) : null;
  return (
    <>
      <Boxes title="The class cannot change" names={LOCK_NAMES} all={LOCKS} part="lock" bench={bench} />
      <details>
        <summary>Leave parts of the page out</summary>
        <Boxes title="The class does not see" names={PART_NAMES} all={PARTS} part="hide" bench={bench} />
      </details>
      {sheet.ok && hash !== null ? (
        <>
          <p className="lesson-hint">
            {`Opens “${scenario}” with all that you have done in it, and plays to the first question.`}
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
  const copy = async (): Promise<void> => {
    keep();
    try {
      await navigator.clipboard.writeText(link);
      addNotice(uiStore, "info", "Copied. Give this link to your class.");
    } catch {
      addNotice(uiStore, "problem", `This browser does not let the page copy. The link is ${link}`);
    }
  };
  return (
    <>
      <div className="lesson-verbs">
        <Button variant="primary" onPress={() => void copy()}>
          Copy the link
        </Button>
        <a className="button" href={link} target="_blank" rel="noreferrer" onClick={keep}>
          Try it as a student
        </a>
      </div>
      {hash.length > LINK_LENGTH_MAX ? <p role="status">{TOO_LONG}</p> : null}
      {/^(localhost|127\.|\[::1\])/.test(location.hostname) ? (
        <p className="lesson-hint">{ONLY_HERE}</p>
      ) : null}
      <Suspense fallback={null}>
        <QrCode text={link} label="The link for the class" onShown={keep} />
      </Suspense>
    </>
  );
}

const NOT_FOR_MARKS =
  "For practice, not for marks: the right answers can be read in the link, and students can answer again after seeing them.";
const TOO_LONG =
  "This link is longer than some mail and chat programs keep whole. Ask fewer or shorter questions, or put the link on a page.";
const ONLY_HERE =
  "This page runs on your own machine, and so does this link. For a class put the page on a host; docs/deploy.md says how.";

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
