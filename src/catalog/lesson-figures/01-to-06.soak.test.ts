import { testLessons } from "./testkit/reference-seeds.ts";

testLessons(1, 6);
