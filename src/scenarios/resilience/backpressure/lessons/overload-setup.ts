/** Values that the text of lesson 5 and its measurement share. */

export const SERVERS = ["keep_all", "drop_newest", "drop_oldest", "hold_source"] as const;
