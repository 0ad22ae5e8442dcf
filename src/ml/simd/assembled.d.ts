/** What `tools/build/assembly-plugin.mjs` makes of AssemblyScript: the compiled module in base64. */
declare module "*?assembled" {
  const code: string;
  export default code;
}
