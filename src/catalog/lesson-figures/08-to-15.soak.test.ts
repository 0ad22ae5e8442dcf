import { testLessons } from "./testkit/reference-seeds.ts";

testLessons(8, 15);
