import { testLessons } from "./testkit/reference-seeds.ts";

testLessons(7, 7);
