/** Places the texts of a sequence diagram's messages beside their arrows, so that no text covers another. */

import type { Path } from "../../../../web/picture/geometry.ts";
import { segmentsCross } from "../../../../web/picture/segments.ts";
import { shortened } from "../../../../web/widgets/words.ts";
import type { LaneMessage } from "../../view/own-team/assigns.ts";

export interface MessageLabel {
  readonly message: LaneMessage;
  readonly text: string;
  /** Its left end, and the middle of its height. */
  readonly x: number;
  readonly y: number;
  readonly width: number;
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

/** A message without its tag, which the colour gives: "17" for `{:elect, 17}`. */
function dropKind({ text, kind: words }: LaneMessage): string {
  const [kind] = words.split(" ");
  const rest = text.replace(/^%?[{[]|[\]}]$/g, "").split(", ");
  return rest
    .filter((part) => ![kind, `:${kind}`, `"${kind}"`].includes(part.replace(/^(type|kind|tag): /, "")))
    .join(", ");
}

function listSpots(
  message: LaneMessage,
  { from, to }: Path,
  text: string,
  room: Room,
): readonly MessageLabel[] {
  const width = CHARACTER_WIDTH * text.length;
  const [top, bottom] = [Math.min(from.y, to.y), Math.max(from.y, to.y)];
  const distanceOf = (y: number): number => Math.abs(y - (top + bottom) / 2);
  const nearest = room.lines.toSorted((a, b) => distanceOf(a) - distanceOf(b));
  const xAt = (y: number): number =>
    from.x + (to.x - from.x) * Math.max(0, Math.min(1, (y - from.y) / (to.y - from.y || 1)));
  return nearest
    .filter((y, at) => at === 0 || (y > top && y < bottom))
    .flatMap((y) => {
      const xs = [xAt(y - HEIGHT / 2), xAt(y + HEIGHT / 2)];
      return [Math.max(...xs) + GAP, Math.min(...xs) - GAP - width].map((x) => ({
        message,
        text,
        x,
        y,
        width,
      }));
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
 * The current messages and one of each kind get their whole text, if need be across an arrow. Each other message gets its text, or
 * the text without its tag, where it can be taken for no other arrow's. Rare texts come first. `paths` has the arrow of each message.
 */
export function placeLabels(
  messages: readonly LaneMessage[],
  paths: readonly Path[],
  room: Room,
): readonly MessageLabel[] {
  const placed: MessageLabel[] = [];
  const isFree = ({ x, y, width }: MessageLabel): boolean =>
    placed.every(
      (other) =>
        Math.abs(other.y - y) >= HEIGHT || x > other.x + other.width + GAP || other.x > x + width + GAP,
    );
  const pathOf = (message: LaneMessage): Path => paths[messages.indexOf(message)] as Path;
  const isTold = (message: LaneMessage): boolean =>
    placed.some(({ message: other, x, width }) => {
      const isSameFan = other.from === message.from && other.sentUs === message.sentUs;
      const isNear =
        other.to === message.to && Math.abs(x + width / 2 - pathOf(message).to.x) < REPEAT_DISTANCE;
      return other === message || (other.text === message.text && (isSameFan || isNear));
    });
  const spotsOf = (message: LaneMessage, text = message.text): readonly MessageLabel[] =>
    text === "" ? [] : listSpots(message, pathOf(message), shortened(text, LENGTH_MAX), room).filter(isFree);
  const rivalsOf = (text: string): readonly Path[] => paths.filter((_, at) => messages[at]?.text !== text);
  const countConflicts = (spot: MessageLabel): number =>
    countCrossings(spot, paths) + countCrossings(spot, rivalsOf(spot.message.text), MARGIN);
  const findClear = (spots: readonly MessageLabel[]) => spots.find((spot) => countConflicts(spot) === 0);
  const countOf = ({ text }: LaneMessage): number => messages.filter((one) => one.text === text).length;
  const byRarity = messages.toSorted((a, b) => countOf(a) - countOf(b));
  const placeBest = (spots: readonly MessageLabel[]): void => {
    const rank = () =>
      spots.map((spot) => ({ spot, count: countConflicts(spot) })).sort((a, b) => a.count - b.count);
    const best = findClear(spots) ?? rank()[0]?.spot;
    if (best !== undefined) placed.push(best);
  };
  for (const message of messages) if (message.isCurrent && !isTold(message)) placeBest(spotsOf(message));
  for (const kind of new Set(byRarity.map((one) => one.kind)))
    if (!placed.some(({ message }) => message.kind === kind))
      placeBest(messages.filter((one) => one.kind === kind).flatMap((one) => spotsOf(one)));
  for (const message of byRarity) {
    const spot = isTold(message)
      ? undefined
      : (findClear(spotsOf(message)) ?? findClear(spotsOf(message, dropKind(message))));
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
