/** The glossary, for the page; only to be fetched on demand. */
export { createFinder, GLOSSARY } from "../analysis/glossary/index.ts";
