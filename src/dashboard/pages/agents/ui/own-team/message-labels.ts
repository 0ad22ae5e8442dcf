/** Places the texts of a sequence diagram's messages beside their arrows, so that no text covers another. */

import { listedUpTo } from "#beam/base/index.ts";
import type { Path, Point } from "../../../../parts/picture/geometry.ts";
import { segmentsCross } from "../../../../parts/picture/segments.ts";
import { shortened } from "../../../../parts/widgets/words.ts";
import type { LaneMessage } from "../../view/own-team/assigns.ts";

export interface MessageLabel {
  readonly message: LaneMessage;
  readonly text: string;
  /** Its left end, and the middle of its height. */
  readonly x: number;
  readonly y: number;
  readonly width: number;
  /** Whether it stands left of its arrow. `width` is an estimate, so such a text is aligned at its right end. */
  readonly isLeft: boolean;
}

interface Room {
  readonly left: number;
  readonly right: number;
  /** The heights at which a text may stand, between the lanes. */
  readonly lines: readonly number[];
}

const [CHARACTER_WIDTH, HEIGHT, GAP, LENGTH_MAX] = [6.3, 14, 4, 28];
/** A text is left out if the same one stands within this distance. */
const REPEAT_DISTANCE = 110;
/** A text keeps this distance from the arrows of other texts, so that its own arrow is the nearest. */
const MARGIN = 9;
/** Arrows that are closer than this look like one. */
const OVERLAP_DISTANCE = 2;

/** A message without its tag, which the colour gives: "17" for `{:elect, 17}`. An agent's name alone says nothing, and gives no text. */
function dropKind({ text, kind: words }: LaneMessage): string {
  const [kind] = words.split(" ");
  const rest = text.replace(/^%?[{[]|[\]}]$/g, "").split(", ");
  const short = rest
    .filter((part) => ![kind, `:${kind}`, `"${kind}"`].includes(part.replace(/^(type|kind|tag): /, "")))
    .join(", ");
  return /^[:"]?agent_\d+"?$/.test(short) ? "" : short;
}

/** Whether two arrows between the same lanes have one end in common, and hardly part. */
function overlaps(a: Path, b: Path): boolean {
  const [dx, dy] = [a.to.x - a.from.x, a.to.y - a.from.y];
  const offsetOf = ({ x, y }: Point): number =>
    Math.abs((x - a.from.x) * dy - (y - a.from.y) * dx) / (Math.hypot(dx, dy) || 1);
  return (
    a.from.y === b.from.y &&
    a.to.y === b.to.y &&
    Math.min(Math.abs(a.from.x - b.from.x), Math.abs(a.to.x - b.to.x)) < OVERLAP_DISTANCE &&
    Math.max(offsetOf(b.from), offsetOf(b.to)) < 2 * OVERLAP_DISTANCE
  );
}

/** A message, or several on overlapping arrows as one with all their texts. */
interface Bundle extends LaneMessage {
  readonly paths: readonly Path[];
  readonly isMixed: boolean;
  /** Its label, and the shorter forms of that. */
  readonly labels: readonly string[];
}

function bundleMessages(messages: readonly LaneMessage[], paths: readonly Path[]): readonly Bundle[] {
  const groups: { readonly members: LaneMessage[]; readonly paths: Path[] }[] = [];
  for (const [at, message] of messages.entries()) {
    const path = paths[at] as Path;
    const group = groups.find((one) => overlaps(one.paths[0] as Path, path));
    group?.members.push(message);
    group?.paths.push(path);
    if (group === undefined) groups.push({ members: [message], paths: [path] });
  }
  return groups.map(({ members, paths: own }) => {
    const unlike = [...new Map(members.map((one) => [one.text, one])).values()];
    const join = (texts: readonly string[]): string =>
      listedUpTo(
        2,
        texts.map((one) => shortened(one, LENGTH_MAX)),
      );
    const [text, isMixed] = [unlike.map((one) => one.text).join(), unlike.length > 1];
    // Values without their tags, such as "6 and 102", would read as a fragment.
    const short = isMixed ? `${members.length} messages` : join(unlike.map(dropKind));
    const labels = [join(unlike.map((one) => one.text)), short];
    const isCurrent = members.some((one) => one.isCurrent);
    return { ...(members[0] as LaneMessage), text, isCurrent, isMixed, paths: own, labels };
  });
}

/** The left and the right end of the part of an arrow that is level with a text. */
function findSpanAt({ from, to }: Path, y: number): readonly [left: number, right: number] {
  const xAt = (level: number): number =>
    from.x + (to.x - from.x) * Math.max(0, Math.min(1, (level - from.y) / (to.y - from.y)));
  const xs = from.y === to.y ? [from.x, to.x] : [xAt(y - HEIGHT / 2), xAt(y + HEIGHT / 2)];
  return [Math.min(...xs), Math.max(...xs)];
}

/** The number of arrows that are level with a text, and closer to it than `distance`. */
function countBeside({ x, y, width }: MessageLabel, paths: readonly Path[], distance: number): number {
  return paths.filter((path) => {
    if (
      Math.min(path.from.y, path.to.y) > y + HEIGHT / 2 ||
      Math.max(path.from.y, path.to.y) < y - HEIGHT / 2
    )
      return false;
    const [left, right] = findSpanAt(path, y);
    return Math.max(left - x - width, x - right) < distance;
  }).length;
}

function listSpots(message: Bundle, text: string, room: Room): readonly MessageLabel[] {
  const { from, to } = message.paths[0] as Path;
  const width = CHARACTER_WIDTH * text.length;
  const [top, bottom] = [Math.min(from.y, to.y), Math.max(from.y, to.y)];
  const distanceOf = (y: number): number => Math.abs(y - (top + bottom) / 2);
  const nearest = room.lines.toSorted((a, b) => distanceOf(a) - distanceOf(b));
  return nearest
    .filter((y, at) => at === 0 || (y > top && y < bottom))
    .flatMap((y) => {
      const xs = message.paths.flatMap((path) => findSpanAt(path, y));
      return [Math.max(...xs) + GAP, Math.min(...xs) - GAP - width].map((x, side) => {
        return { message, text, x, y, width, isLeft: side === 1 };
      });
    })
    .filter(({ x }) => x >= room.left && x + width <= room.right);
}

function countCrossings(
  { x, y, width }: Pick<MessageLabel, "x" | "y" | "width">,
  paths: readonly Path[],
  margin = 0,
): number {
  const corner = (right: number, down: number) => ({
    x: x - margin + right * (width + 2 * margin),
    y: y + (down - 0.5) * (HEIGHT - 4 + 2 * margin),
  });
  const diagonals = [0, 1].map((down) => ({ a: corner(0, down), b: corner(1, 1 - down) }));
  return paths.filter(({ from, to }) =>
    diagonals.some((diagonal) => segmentsCross({ a: from, b: to }, diagonal)),
  ).length;
}

/**
 * The current messages, which are bold, get their whole text, if need be across an arrow. Overlapping arrows and one message of each
 * kind get theirs wherever no other arrow of their colour is as near. Each other message gets its text, or the text without its tag,
 * where it can be taken for no other arrow's. Rare texts come first. `paths` has the arrow of each message.
 */
export function placeLabels(
  messages: readonly LaneMessage[],
  paths: readonly Path[],
  room: Room,
): readonly MessageLabel[] {
  const bundles = bundleMessages(messages, paths);
  const placed: MessageLabel[] = [];
  const isFree = ({ x, y, width }: MessageLabel): boolean =>
    placed.every(
      (other) =>
        Math.abs(other.y - y) >= HEIGHT || x > other.x + other.width + GAP || other.x > x + width + GAP,
    );
  const isTold = (message: Bundle): boolean =>
    placed.some(({ message: other, x, width }) => {
      const isSameFan = other.from === message.from && other.sentUs === message.sentUs;
      const isNear =
        other.to === message.to &&
        Math.abs(x + width / 2 - (message.paths[0] as Path).to.x) < REPEAT_DISTANCE;
      return other === message || (other.text === message.text && (isSameFan || isNear));
    });
  const spotsOf = (message: Bundle, forms = 1): readonly MessageLabel[] =>
    message.labels
      .slice(0, forms)
      .flatMap((text) => (text === "" ? [] : listSpots(message, text, room).filter(isFree)));
  const rivalsOf = (text: string, kind?: string): readonly Path[] =>
    bundles.flatMap((one) => (one.text !== text && one.kind === (kind ?? one.kind) ? one.paths : []));
  const countConflicts = (spot: MessageLabel): number => {
    const rivals = rivalsOf(spot.message.text);
    return (
      countCrossings(spot, paths) + countCrossings(spot, rivals, MARGIN) + countBeside(spot, rivals, MARGIN)
    );
  };
  const isAtOwnArrow = (spot: MessageLabel): boolean =>
    countBeside(spot, rivalsOf(spot.message.text, spot.message.kind), GAP + OVERLAP_DISTANCE) === 0;
  const findClear = (spots: readonly MessageLabel[]) => spots.find((spot) => countConflicts(spot) === 0);
  const countOf = ({ text }: LaneMessage): number => bundles.filter((one) => one.text === text).length;
  const byRarity = bundles.toSorted((a, b) => countOf(a) - countOf(b));
  const placeBest = (spots: readonly MessageLabel[]): void => {
    const rank = () =>
      spots.map((spot) => ({ spot, count: countConflicts(spot) })).sort((a, b) => a.count - b.count);
    const best = findClear(spots) ?? rank()[0]?.spot;
    if (best !== undefined) placed.push(best);
  };
  for (const one of bundles) if (one.isCurrent && !isTold(one)) placeBest(spotsOf(one));
  for (const one of bundles) if (one.isMixed && !isTold(one)) placeBest(spotsOf(one, 2).filter(isAtOwnArrow));
  for (const kind of new Set(byRarity.map((one) => one.kind)))
    if (!placed.some(({ message }) => message.kind === kind))
      placeBest(bundles.flatMap((one) => (one.kind === kind ? spotsOf(one) : [])).filter(isAtOwnArrow));
  for (const one of byRarity) {
    const spot = isTold(one) ? undefined : findClear(spotsOf(one, 2));
    if (spot !== undefined) placed.push(spot);
  }
  return placed;
}

/** The first place in a stretch of a lane at which no arrow crosses a text; undefined if there is none. */
export function findClearX(
  text: string,
  { from, to, y }: { readonly from: number; readonly to: number; readonly y: number },
  paths: readonly Path[],
): number | undefined {
  const width = (CHARACTER_WIDTH + 0.4) * text.length;
  const passing = paths.filter((path) => (path.from.y - y) * (path.to.y - y) < 0);
  for (let x = from + GAP; x + width + 2 <= to; x += 2 * GAP)
    if (countCrossings({ x: x - 2, y, width: width + GAP }, passing) === 0) return x;
  return undefined;
}
