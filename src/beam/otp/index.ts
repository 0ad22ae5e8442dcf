/** Entry point of `otp`: behaviours on the simulated BEAM, with OTP's names and semantics. */

export { application } from "./application/application.ts";
export type { MapEntry } from "./boxed-terms.ts";
export { BINARY, binaryText, listItems, listTerm, mapEntries } from "./boxed-terms.ts";
export { CORE_MODULES } from "./core-modules.ts";
export type { DomainEvent } from "./events.ts";
export { OTP_EVENTS } from "./events.ts";
export type { Adapter } from "./gen-server/adaptable.ts";
export { OTP_ADAPTER } from "./gen-server/adaptable.ts";
export { agent } from "./gen-server/agent.ts";
export type { AnyCallbacks, ServerCallbacks, StateView } from "./gen-server/gen-server.ts";
export { defineServer } from "./gen-server/gen-server.ts";
export {
  CALL_TIMEOUT_US,
  call,
  cast,
  replyTo,
  stopServer,
  tryAsk,
  tryCall,
} from "./gen-server/server-call.ts";
export { enterServer } from "./gen-server/server-enter.ts";
export { serverLoop } from "./gen-server/server-loop.ts";
export { abcast, multiCall } from "./gen-server/server-many.ts";
export type { ServerName } from "./gen-server/server-name.ts";
export { checkResponse, receiveResponse, sendRequest, waitResponse } from "./gen-server/server-request.ts";
export type { LabelledResponse, RequestSet } from "./gen-server/server-request-set.ts";
export {
  checkAnyResponse,
  receiveAnyResponse,
  reqids,
  sendRequestInto,
  waitAnyResponse,
} from "./gen-server/server-request-set.ts";
export type {
  CallResult,
  From,
  InitResult,
  NoreplyResult,
  StartResult,
  Then,
} from "./gen-server/server-results.ts";
export {
  DECLINED,
  ignore,
  noreply,
  reply,
  started,
  stop,
  stopInit,
  stopReply,
} from "./gen-server/server-results.ts";
export type { StartOptions } from "./gen-server/server-start.ts";
export { start, startLink, startMonitor } from "./gen-server/server-start.ts";
export { GEN_SERVER, serverModuleOf, serverStateOf, stateIn } from "./gen-server/server-state.ts";
export { sys } from "./gen-server/sys.ts";
export type {
  EventHandler,
  StateFunctions,
} from "./gen-statem/gen-statem.ts";
export { defineStatem } from "./gen-statem/gen-statem.ts";
export { genStatem } from "./gen-statem/statem-client.ts";
export { enterStatem } from "./gen-statem/statem-init.ts";
export {
  keepState,
  keepStateAndData,
  nextState,
  startedIn,
  stopAndReply,
} from "./gen-statem/statem-results.ts";
export { callbackStateOf, GEN_STATEM, statemStateOf } from "./gen-statem/statem-state.ts";
export { mapTerm } from "./map-term.ts";
export { OTP_MODULES } from "./modules.ts";
export { PLATFORM_MODULES } from "./platform-modules.ts";
export type { MatchClause } from "./registry/match-spec.ts";
export {
  countEntries,
  dispatch,
  lookupKey,
  matchEntries,
  registeredKeys,
  registeredValues,
  registerKey,
  selectEntries,
  unregisterKey,
  unregisterMatch,
  unregisterWhere,
  updateValue,
} from "./registry/registry.ts";
export type { Via } from "./registry/registry-names.ts";
export {
  deleteMeta,
  putMeta,
  readMeta,
  registerName,
  sendVia,
  unregisterName,
  whereisName,
} from "./registry/registry-names.ts";
export type { RegistryStart } from "./registry/registry-server.ts";
export { PARTITION_SUFFIX, startRegistry } from "./registry/registry-server.ts";
export { allEntries, entriesInRows, isUnique } from "./registry/registry-tables.ts";
export { isRpcResult } from "./rpc-result.ts";
export { sameTerm } from "./same-term.ts";
export type { Checked } from "./supervisor/child-check.ts";
export { refused } from "./supervisor/child-check.ts";
export type {
  AutoShutdown,
  Child,
  ChildSpec,
  ChildType,
  RestartType,
  Shutdown,
} from "./supervisor/child-spec.ts";
export { isOrderly } from "./supervisor/child-spec.ts";
export type { DynamicOptions } from "./supervisor/dynamic-supervisor.ts";
export { dynamicSupervisor } from "./supervisor/dynamic-supervisor.ts";
export { readEscalation } from "./supervisor/escalations.ts";
export { isRestartedManually, isStoppedOnPurpose } from "./supervisor/manual-changes.ts";
export { namedServer, namedSupervisor } from "./supervisor/named-children.ts";
export {
  decideRestart,
  enterRestart,
} from "./supervisor/restart-decision.ts";
export type { RestartDelay } from "./supervisor/restart-delay.ts";
export type { SupervisorInit } from "./supervisor/supervisor.ts";
export { defineSupervisor } from "./supervisor/supervisor.ts";
export type { ChildCounts, ChildListing } from "./supervisor/supervisor-client.ts";
export { supervisor } from "./supervisor/supervisor-client.ts";
export type { Strategy, SupFlags } from "./supervisor/supervisor-flags.ts";
export { checkFlags } from "./supervisor/supervisor-flags.ts";
export type { SupervisorState } from "./supervisor/supervisor-state.ts";
export { SUPERVISOR_MODULES } from "./supervisor/supervisor-state.ts";
export type { SupervisedChild, SupervisorView } from "./supervisor/supervisor-view.ts";
export { isSupervisor, readSupervisor, unpackSupervisor } from "./supervisor/supervisor-view.ts";
export type { Task } from "./task/task.ts";
export { taskAsync, taskAwait, taskIgnore, taskShutdown, taskStart, taskYield } from "./task/task.ts";
export { taskAwaitMany, taskYieldMany } from "./task/task-many.ts";
export { taskStream } from "./task/task-stream.ts";
export type { TaskOptions } from "./task/task-supervisor.ts";
export { taskSupervisor } from "./task/task-supervisor.ts";
export { termKey } from "./term-order.ts";
