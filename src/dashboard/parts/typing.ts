/** A selector of the elements in which keys are text, and so no commands. */
export const TYPING = "input, textarea, select, [contenteditable=true]";
