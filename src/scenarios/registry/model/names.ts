/** The name that the action needs without loading the model. */

export const ADMIN = "registry_admin";
