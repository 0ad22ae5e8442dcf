/** Typed extension points, by which features change a service or cooperate without knowing each other. */

export { defineHook, type Hook, type HookValue, hookModules, valuesOf } from "./hook.ts";
export { asReceived, asSent, type MessageRule } from "./message-rule.ts";
