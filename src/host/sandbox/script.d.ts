/** The sandbox's program as text, built by tools/code-plugins.mjs. */
declare module "virtual:sandbox-script" {
  export const script: string;
}
