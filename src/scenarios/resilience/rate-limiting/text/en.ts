/** English sentences for the events of this feature. */

export const en = {
  "gateway.limit_exceeded": "{node} has allowed more than its limit of {limit} requests within one second.",
};
