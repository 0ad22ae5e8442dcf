/** The app's icon set: 20 px outlines with a 1.5 px stroke. An icon is always beside text or inside a labelled button. */

export type IconName = keyof typeof PATHS;

const PATHS = {
  branch: "M6 3v14M6 12.5c0-4 8-3 8-8M14 4.5v-.1M6 17v-.1",
  stepEventBack: "M15 4.5L8 10l7 5.5zM5 4.5v11",
  stepTimeBack: "M16.5 4.5l-6 5.5 6 5.5zM9.5 4.5L3.5 10l6 5.5z",
  undo: "M7 5L3.5 8.5 7 12M3.5 8.5h8a4.5 4.5 0 0 1 0 9H8",
  redo: "M13 5l3.5 3.5L13 12M16.5 8.5h-8a4.5 4.5 0 0 0 0 9H12",
  toNow: "M3.5 10h9.5M9 6l4 4-4 4M16.5 4.5v11",
  flag: "M5 17V3.5h10l-2.5 3.5 2.5 3.5H5",
  pencil: "M4 16l.8-3.6L13.5 3.7l2.8 2.8-8.7 8.7zM11.5 5.7l2.8 2.8",
  play: "M6 4l10 6-10 6z",
  pause: "M6.5 4v12M13.5 4v12",
  stepEvent: "M5 4.5l7 5.5-7 5.5zM15 4.5v11",
  stepTime: "M3.5 4.5l6 5.5-6 5.5zM10.5 4.5l6 5.5-6 5.5z",
  info: "M10 3a7 7 0 1 0 0 14 7 7 0 0 0 0-14zM10 9.5v4M10 6.7v.1",
  plus: "M10 4.5v11M4.5 10h11",
  minus: "M4.5 10h11",
  close: "M5 5l10 10M15 5L5 15",
  menu: "M10 4.5v.1M10 10v.1M10 15.5v.1",
  chevronDown: "M5 7.5l5 5 5-5",
  chevronUp: "M5 12.5l5-5 5 5",
  chevronRight: "M7.5 5l5 5-5 5",
  chevronLeft: "M12.5 5l-5 5 5 5",
  check: "M4.5 10.5l3.5 3.5 7.5-8",
  alert: "M10 3.5l7.5 13h-15zM10 8.5v3.5M10 14.3v.1",
  clock: "M10 3a7 7 0 1 0 0 14 7 7 0 0 0 0-14zM10 6v4l2.5 2",
} as const;

/** An icon of the set by its name, or a page's own by its path. */
type IconProps = { readonly size?: number } & (
  | { readonly name: IconName; readonly path?: never }
  | { readonly path: string; readonly name?: never }
);

export function Icon({ name, path, size = 20 }: IconProps) {
  const isDotted = name === "menu";
  return (
    <svg
      width={size}
      height={size}
      viewBox="0 0 20 20"
      aria-hidden="true"
      className="icon"
      data-closes={name === "close" || undefined}
    >
      <path
        d={name === undefined ? path : PATHS[name]}
        fill={name === "play" ? "currentColor" : "none"}
        stroke="currentColor"
        strokeWidth={isDotted ? 2.4 : 1.5}
        strokeLinecap="round"
        strokeLinejoin="round"
      />
    </svg>
  );
}
