/** The declarations of the public API and of ECMAScript by path, collected by tools/build/code-plugins.mjs. */
declare module "virtual:api-types" {
  export const files: Readonly<Record<string, string>>;
}
