/**
 * The display options of a link, for embedding, teaching and presenting: `embed=1`, `present=1`, `lock=speed,faults`,
 * `hide=seed,rail`, `theme=dark`.
 *
 * Invariants
 * - parse(write(display)) equals the display; a word that is not known leaves a sentence and is left out.
 * - What is locked is refused by the session, whatever key or button asked for it; hiding only takes out of sight.
 */

/** What a link can lock: seeking, speed, interventions, changing the seed, scenario or page, and panels and menus. */
export const LOCKS = ["time", "speed", "faults", "seed", "scenario", "lens", "tools"] as const;
export type Lock = (typeof LOCKS)[number];

/** Parts of the page that can be left out. */
export const PARTS = [
  "rail",
  "headline",
  "inspector",
  "narration",
  "strip",
  "transport",
  "figures",
  "seed",
  "tools",
] as const;
export type Part = (typeof PARTS)[number];

export interface Display {
  /** `embed`: only the page's picture and a figure's controls. `present`: large, without rail and inspector. */
  readonly frame: "page" | "embed" | "present";
  readonly lock: readonly Lock[];
  readonly hide: readonly Part[];
  /** Null keeps the user's own choice. */
  readonly theme: "light" | "dark" | null;
  /** An embed acts and plays by itself, again and again. */
  readonly loop?: true;
}

export const WHOLE_PAGE: Display = { frame: "page", lock: [], hide: [], theme: null };

/**
 * Every run's link takes these options.
 *
 * | option | effect |
 * |---|---|
 * | `embed=1` | shows only the figure, from `t` to `until`; without `until` it has no end |
 * | `loop=1` | an embed presses its button, unless the link has interventions after `t`, plays to `until` and starts again; a reader who prefers reduced motion has to press Play |
 * | `show=picture:search` | sets parameters of the page, such as which picture it shows; the Overview has `tuning` and `search` besides the cluster; `button:LABEL` gives an embed a button that only plays |
 * | `present=1` | shows the run large, without navigation and inspector |
 * | `lock=time,speed,faults,seed,scenario,lens,tools` | refuses these by any key or button; playing and pausing always work, and `scenario` locks the parameters too |
 * | `hide=rail,headline,inspector,narration,strip,transport,figures,seed,tools` | hides these; `rail` is the navigation |
 * | `theme=light`, `theme=dark` | overrides the reader's own choice |
 *
 * @format Embed
 */
export const DISPLAY_KEYS: readonly string[] = ["embed", "present", "lock", "hide", "theme", "loop"];

/** The URL parameters for a display; none for the default. */
export function writeDisplay({ frame, lock, hide, theme, loop }: Display): readonly string[] {
  return [
    frame === "page" ? "" : `${frame}=1`,
    lock.length === 0 ? "" : `lock=${lock.join(",")}`,
    hide.length === 0 ? "" : `hide=${hide.join(",")}`,
    theme === null ? "" : `theme=${theme}`,
    loop ? "loop=1" : "",
  ].filter(Boolean);
}

export function parseDisplay(fields: ReadonlyMap<string, string>, problems: string[]): Display {
  const isOn = (key: string): boolean => fields.has(key) && fields.get(key) !== "0";
  const words = <T extends string>(key: string, known: readonly T[]): readonly T[] =>
    (fields.get(key) ?? "").split(",").flatMap((word) => {
      const found = known.find((one) => one === word);
      if (found === undefined && word !== "")
        problems.push(`“${word}” is not a valid value for ${key}; valid values: ${known.join(", ")}.`);
      return found ?? [];
    });
  return {
    frame: isOn("embed") ? "embed" : isOn("present") ? "present" : "page",
    lock: words("lock", LOCKS),
    hide: words("hide", PARTS),
    theme: words("theme", ["light", "dark"] as const)[0] ?? null,
    ...(isOn("loop") && { loop: true }),
  };
}

const OFF_IN: Readonly<Record<Display["frame"], readonly Part[]>> = {
  page: [],
  embed: ["rail", "headline", "inspector", "narration", "strip", "transport", "figures", "seed", "tools"],
  present: ["rail", "inspector", "figures", "tools"],
};

/** Parts that are not shown: what is hidden, what the frame leaves out, and the controls of what is locked. */
export function partsOff({ frame, lock, hide }: Display): readonly string[] {
  return [...new Set<string>([...OFF_IN[frame], ...hide, ...lock.map((name) => `lock-${name}`)])];
}

const LOCKED: Readonly<Record<Lock, string>> = {
  time: "time travel",
  speed: "the speed",
  faults: "interventions",
  seed: "the seed",
  scenario: "the scenario",
  lens: "the page",
  tools: "the tools",
};

/** Why something is refused, in a sentence. */
export function lockSentence(lock: Lock): string {
  return `The author of this link has locked ${LOCKED[lock]}.`;
}
