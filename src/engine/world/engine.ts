/** Version of the simulation. Hashes are comparable only between runs of the same version. */
export const ENGINE_VERSION = "4";
