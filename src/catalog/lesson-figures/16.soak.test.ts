import { testLessons } from "./testkit/reference-seeds.ts";

testLessons(16, 16);
