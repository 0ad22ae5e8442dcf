/** Names that files outside the model need without loading it. */

export const STATE_DROPPED = "python_state_dropped";
export const NULL_FOR_NONE = "python_null_for_none";
