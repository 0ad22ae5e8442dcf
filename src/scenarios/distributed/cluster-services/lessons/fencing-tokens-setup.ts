/** Values that the text of lesson 23 and its measurement share. The pause of n3 is the scenario's own. */

export const PAUSE_US = 3_000_000;
export const RESUME_US = 8_000_000;
export const END_US = 9_500_000;

export const FENCED = { printMs: 400 };
export const UNFENCED = { ...FENCED, fencing: false };
