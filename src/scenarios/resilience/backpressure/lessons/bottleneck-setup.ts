/** Values that the text of lesson 3 and its measurement share. */

export const LOADS = [100, 200, 300, 400, 500, 600, 700, 800] as const;
