/** One variable on a track: its value, the one before, what became of the others that were tried, and what it is judged by. */

import { type CSSProperties, memo, type ReactNode } from "react";
import type { VariableWords } from "#analysis/narration/variable-wording.ts";
import { goalLevelText } from "#mabeam/platform/index.ts";
import type { VariableValue } from "#mabeam/variables/index.ts";
import { placeText, textWidth, variableAxis, withoutOverlap } from "../../../parts/picture/search/scales.ts";
import { describeRange, RangeShade } from "../../../parts/range-shade.tsx";
import { openPage } from "../../shared/ui/page-elements.tsx";
import { capitalised, capitalisedName } from "../../shared/view/messages.ts";
import type { Rules } from "../view/challenge/rules.ts";
import type { TriedMark, VariableTrack } from "../view/variable-track.ts";
import { ChallengeButton } from "./challenge/entry.tsx";
import "./variable-card.css";

interface VariableCardProps {
  readonly track: VariableTrack | null;
  readonly rules: Rules | undefined;
  readonly push: (params: { readonly variable?: string; readonly round?: false }) => void;
  /** Another page has asked for a round of "Tune it yourself". */
  readonly startsRound?: boolean;
}

interface Mark {
  readonly value: VariableValue;
  readonly kind: TriedMark["outcome"] | "current" | "previous" | "end";
  readonly label: string;
}

/** Marks and labels are kept apart on the narrowest track, so that nothing has to be measured. */
const TRACK_MIN_PX = 290;
const LABELS_MAX = 3;

function titleOf({ name, title, fullTitle = title, unit }: VariableWords): string {
  return `${fullTitle === undefined ? name : capitalised(fullTitle)}${unit === undefined ? "" : ` (${unit})`}`;
}

export const VariableCard = memo(function VariableCard({
  track,
  rules,
  push,
  startsRound = false,
}: VariableCardProps): ReactNode {
  // The card may show the variable because of an action, which the round does not have.
  const keepChoice = (): void => {
    push({
      round: false,
      ...(track && track.words.name === rules?.variable.name && { variable: track.words.name }),
    });
  };
  return (
    <section className="part-card variable-card" aria-label="Setting">
      <header>
        {track === null ? (
          <h3>Settings</h3>
        ) : (
          <select
            aria-label="Setting shown"
            value={track.words.name}
            onChange={({ target }) => push({ variable: target.value })}
          >
            {track.choices.map((words) => (
              <option key={words.name} value={words.name}>
                {titleOf(words)}
              </option>
            ))}
          </select>
        )}
        {rules && <ChallengeButton rules={rules} isPressed={startsRound} onEnter={keepChoice} />}
      </header>
      <div className="variable-link">
        <ul className="variable-track">{track && <Marks track={track} />}</ul>
        <button
          type="button"
          className="bare-button"
          aria-label="Show its path on Tuning"
          title="Show its path on Tuning"
          onClick={() => openPage("tuning", { variable: track?.words.name ?? "", fixed: "", decision: "" })}
        />
      </div>
      {track?.range && <p className="hint">{describeRange(track.range)}</p>}
      {track?.goals.map((goal) => (
        <p key={goal.id} className="hint variable-goal" data-broken={goal.breaches.length > 0}>
          {capitalisedName(goalLevelText(goal))}
        </p>
      ))}
    </section>
  );
});

/** The most important first. */
function marksOf({ value: current, isFrozen, previous, tried, range }: VariableTrack): readonly Mark[] {
  const others = tried.map(({ value, outcome }): Mark => ({ value, kind: outcome, label: outcome }));
  return [
    { value: current, kind: "current", label: isFrozen ? "frozen" : "now" },
    ...others.filter(({ kind }) => kind === "trying"),
    ...(previous === null ? [] : [{ value: previous, kind: "previous", label: "before" } as const]),
    ...(["min", "max"] as const).flatMap((label): Mark[] =>
      range?.[label] === undefined ? [] : [{ value: range[label], kind: "end", label }],
    ),
    ...others.filter(({ kind }) => kind !== "trying"),
  ];
}

function Marks({ track }: { readonly track: VariableTrack }): ReactNode {
  const marks = marksOf(track);
  const { shareOf } = variableAxis(track.spec, [], marks.map(({ value }) => value).toSorted());
  const placeOf = (value: VariableValue): number => 0.07 + 0.84 * shareOf(value);
  const spanOf = (share: number, width: number) => {
    const from = Math.max(0, Math.min(TRACK_MIN_PX - width, share * TRACK_MIN_PX - width / 2));
    return { from, to: from + width, share: (from + width / 2) / TRACK_MIN_PX };
  };
  const placed = withoutOverlap(
    marks.map((mark) => {
      const text = placeText([mark.value]);
      return {
        ...mark,
        text,
        ...spanOf(placeOf(mark.value), textWidth(text, 13) + (mark.kind === "current" ? 16 : 8)),
      };
    }),
  );
  const labelled = withoutOverlap(
    placed.flatMap(({ kind, value, share, label }) =>
      kind === "current" && !track.isFrozen ? [] : { value, label, ...spanOf(share, textWidth(label, 13)) },
    ),
  )
    .filter(({ label }, at, all) => all.findIndex((one) => one.label === label) === at)
    .slice(0, LABELS_MAX);
  const items = placed.map(({ value, kind, label, text, share }) => (
    <li
      key={kind === "current" ? kind : `at ${value}`}
      data-kind={kind}
      title={label}
      style={{ "--share": share } as CSSProperties}
    >
      <b>{text}</b>{" "}
      <span className={labelled.some((one) => one.value === value) ? undefined : "visually-hidden"}>
        {label}
      </span>
    </li>
  ));
  return (
    <>
      {track.range && (
        <li data-kind="range" aria-hidden="true">
          <RangeShade range={track.range} shareOf={placeOf} />
        </li>
      )}
      {items}
    </>
  );
}
