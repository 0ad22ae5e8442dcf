import { testLessons } from "./testkit/reference-seeds.ts";

testLessons(17, Number.POSITIVE_INFINITY);
