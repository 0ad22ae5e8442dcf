import { expect, test } from "vitest";
import { NO_INTEREST_STATE, NO_TUNING } from "../model/index.ts";
import { LATENCY, STUDY } from "../testkit/index.ts";
import { defaultInterest, excessOverLimit, interestOf, limitOf, studySeenBy } from "./team.ts";

const SPEED = { id: "speed", share: 6, limit: 150, goal: LATENCY };
const HEADROOM = { id: "headroom", share: 4, limit: 3, goal: { key: "headroom", isMaximized: true } };
const LOOP = { interests: [SPEED, HEADROOM] };

const tuningWith = (fields) => ({ ...NO_TUNING, interests: { ...NO_INTEREST_STATE, ...fields } });

test.each([
  [[6, 4], 10, [6, 4]],
  [[6, 4], 5, [3, 2]],
  [[6, 4], 100, [60, 40]],
  [[6, 4], 1, [1, 0]],
  [[99, 1], 2, [1, 1]],
  [[1, 1, 1], 10, [4, 3, 3]],
])("the shares %j split %i agents into %j", (shares, agents, counts) => {
  const interests = shares.map((share) => ({ share }));
  const seats = Array.from({ length: agents }, (_, index) => defaultInterest(interests, index));
  expect(interests.map((one) => seats.filter((seat) => seat === one).length)).toEqual(counts);
});

test("an agent speaks for the interest of its number, until it is moved", () => {
  const speakers = (tuning) => ["agent_01", "agent_02"].map((agent) => interestOf(LOOP, tuning, agent)?.id);
  expect(speakers(NO_TUNING)).toEqual(["speed", "headroom"]);
  expect(speakers(tuningWith({ moved: { agent_01: "headroom" } }))).toEqual(["headroom", "headroom"]);
  expect(interestOf({ interests: [] }, NO_TUNING, "agent_01")).toBeUndefined();
});

test.each([
  [{}, 3],
  [{ speed: 10 }, 3],
  [{ headroom: 10 }, 10],
  [{ headroom: 0 }, 0],
  [{ headroom: null }, null],
])("with the operator's limits %j, that of headroom is %s", (limits, limit) => {
  expect(limitOf(tuningWith({ limits }), HEADROOM)).toBe(limit);
});

test.each([
  [SPEED, 100, 150, 0.5],
  [SPEED, 100, 50, -0.5],
  [HEADROOM, 4, 3, 0.25],
  [HEADROOM, 4, 8, -1],
  [HEADROOM, -4, -6, 0.5],
  [SPEED, 0, 7, 1],
  [SPEED, 0, 0, 0],
  [SPEED, null, 7, Number.NEGATIVE_INFINITY],
])("$0.id with a limit of $1 is past it at $2 by $3", (interest, limit, value, excess) => {
  expect(excessOverLimit(interest, limit, value)).toBe(excess);
});

test("an interest sees a study with its own metric as the objective, and without the target", () => {
  const study = { ...STUDY, target: 150 };
  expect(studySeenBy(SPEED, study)).toBe(study);
  expect(studySeenBy(HEADROOM, study)).toEqual({ ...study, objective: HEADROOM.goal, target: null });
});

test("each seat is dealt once, however often the agents ask for each other's interests", () => {
  let reads = 0;
  const interests = [6, 4].map((share) => ({
    get share() {
      reads++;
      return share;
    },
  }));
  const askForAll = () => Array.from({ length: 200 }, (_, index) => defaultInterest(interests, 199 - index));
  const seats = askForAll();
  expect(seats.filter((seat) => seat === interests[0])).toHaveLength(120);
  askForAll();
  expect(reads).toBeLessThanOrEqual(2 * 200 * interests.length);
});
