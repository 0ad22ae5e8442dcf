/** The value that the user is about to propose or force. Its variable stays in view meanwhile, whatever the agents turn to. */

import { useEffect, useState } from "react";
import type { Place } from "../../../../analysis/tuning/search-data.ts";
import { settingText } from "../../../../analysis/tuning/variable-wording.ts";
import { pluralize } from "../../../../engine/base/index.ts";
import type { Forecast } from "../../../../platform/cluster/index.ts";
import type { PageProps } from "../../../../web/page.ts";
import { placeText } from "../../../../web/picture/search/scales.ts";
import type { SearchReading } from "../../../shared/view/search-reading.ts";

export interface DraftSource extends Pick<PageProps<"search">, "act" | "playing"> {
  readonly tuning: SearchReading;
  readonly push: (params: Readonly<Record<string, unknown>>) => void;
}

interface Draft {
  readonly name: string;
  /** Absent while the handle rests at the agreed values. */
  readonly place?: Place;
  readonly note?: string;
  /** The forecast that it waits for. */
  readonly request?: string;
  /** It was sent while the run is paused, and this proposal was in view. */
  readonly sent?: Pick<SearchReading, "proposal">;
}

export interface Drafting {
  /** The variable that is held in view, or the empty string. */
  readonly held: string;
  readonly place: Place;
  readonly isMoved: boolean;
  readonly note: string | undefined;
  readonly move: (place: Place) => void;
  readonly suggest: () => void;
  readonly send: (kind: "propose" | "force") => void;
  readonly release: () => void;
}

const OUTLOOKS: Readonly<Record<Forecast["outlook"], string>> = {
  likely: "Likely to win",
  close: "It could go either way",
  unlikely: "Unlikely to win",
};

let requests = 0;

function suggested(name: string, current: Place, forecast: Forecast | null): Draft {
  if (forecast === null) return { name, note: "The agents can measure no other value now." };
  const { value, outlook, inFavour, asked } = forecast;
  const note = `${OUTLOOKS[outlook]}: on copies, ${inFavour} of ${pluralize(asked, "agent")} measured a gain.`;
  return { name, place: [value, ...current.slice(1)], note };
}

/** A paused run can also be stepped until the cluster has the request. */
function isAnswered({ proposal, status }: SearchReading, sent: Pick<SearchReading, "proposal">): boolean {
  return status.isObstacle === true || (proposal !== null && proposal !== sent.proposal);
}

/** `menuFor` is the variable whose menu is open. */
export function useDraft({ tuning, act, playing, push }: DraftSource, menuFor: string | undefined): Drafting {
  const { search, variables, inPlay, suggestion } = tuning;
  const { name } = search.specs[0];
  const [draft, setDraft] = useState<Draft | null>(null);
  const [cueUs, setCueUs] = useState(inPlay.cueUs);
  const current = search.specs.map(
    (spec) => variables.find((one) => one.name === spec.name)?.value ?? spec.initial,
  );
  // The user's next action lets the picture follow again.
  if (inPlay.cueUs !== null && inPlay.cueUs !== cueUs) {
    setCueUs(inPlay.cueUs);
    if (draft?.sent === undefined) setDraft(null);
  } else if (draft?.sent !== undefined && (playing || isAnswered(tuning, draft.sent))) setDraft(null);
  else if (draft?.request !== undefined && draft.request === suggestion?.request)
    setDraft(suggested(draft.name, current, suggestion.forecast));
  const [held, request] = [draft?.name ?? menuFor ?? "", draft?.request ?? ""];
  useEffect(() => push({ held, suggest: request }), [push, held, request]);
  const own = draft?.name === name ? draft : null;
  const place = current.map((value, at) => own?.place?.[at] ?? value);
  const changes = search.specs.flatMap(({ name: target }, at) =>
    place[at] === current[at] ? [] : { target, value: place[at] ?? "" },
  );
  return {
    held,
    place,
    isMoved: changes.length > 0,
    note: own?.note,
    move: (next) =>
      setDraft(next.every((value, at) => value === current[at]) ? { name } : { name, place: next }),
    suggest: () =>
      setDraft({ name, request: `${++requests} ${name}`, note: "Trying values on copies of the agents…" }),
    release: () => setDraft(null),
    send(kind) {
      const [first, ...others] = changes;
      if (first === undefined) return;
      const also = others.map(({ target, value }) => `${target}=${JSON.stringify(value)}`);
      act({ kind, ...first, ...(also.length > 0 && { also }) });
      const words = variables.find((one) => one.name === first.target) ?? { name: first.target };
      const note = `Paused. Press Play to ${kind} ${settingText(words, placeText([first.value]))}.`;
      setDraft(playing ? null : { name, note, sent: { proposal: tuning.proposal } });
    },
  };
}
