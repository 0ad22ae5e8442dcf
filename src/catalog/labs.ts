/** The built-in labs, in the order of the course. Each is a file like a teacher's, and its text is fetched on first use. */

export { LABS } from "./generated/labs.ts";
