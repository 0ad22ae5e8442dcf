/** The journal parser for the page, which must give the command line's verdicts. Load it on demand: it knows every action. */

export { otherEngineNote, parseJournal } from "../engine/world/journal.ts";
