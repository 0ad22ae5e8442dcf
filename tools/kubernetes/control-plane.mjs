// A real Kubernetes control plane on loopback, without kubelets: etcd, kube-apiserver and kube-controller-manager from PATH.
import { spawn } from "node:child_process";
import { generateKeyPairSync, randomUUID } from "node:crypto";
import { once } from "node:events";
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { Agent, createServer as createHttpsServer, request } from "node:https";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";

const HOST = "127.0.0.1";
const PATIENCE_MS = 300_000;

/** @typedef {(method: string, path: string, body?: unknown) => Promise<any>} Api */

/**
 * Polls until `look` gives a truthy value.
 *
 * @template T
 * @param {string} what
 * @param {() => Promise<T> | T} look
 * @returns {Promise<T>}
 */
export async function until(what, look) {
  for (const startMs = Date.now(); Date.now() - startMs < PATIENCE_MS; await sleep(300)) {
    const value = await look();
    if (value) return value;
  }
  throw new Error(`timed out waiting for ${what}`);
}

/** @type {(server: import("node:net").Server) => Promise<number>} */
async function listen(server) {
  await once(server.listen(0, HOST), "listening");
  return /** @type {import("node:net").AddressInfo} */ (server.address()).port;
}

async function freePort() {
  const server = createServer();
  const port = await listen(server);
  await once(server.close(), "close");
  return port;
}

/** @type {(port: number, token: string, ca: Buffer) => Api} */
function clientOf(port, token, ca) {
  const agent = new Agent({ ca, keepAlive: true, maxSockets: 8 });
  return async (method, path, body) => {
    const type = method === "PATCH" ? "application/merge-patch+json" : "application/json";
    const headers = { authorization: `Bearer ${token}`, "content-type": type };
    const sent = request({ host: HOST, port, method, path, agent, headers }).end(JSON.stringify(body));
    const [response] = await once(sent, "response");
    const text = Buffer.concat(await response.toArray()).toString();
    if (response.statusCode >= 300) throw new Error(`${method} ${path}: ${text}`);
    return text.startsWith("{") ? JSON.parse(text) : text;
  };
}

/** Serves the custom metrics API, as a metrics adapter would, and registers it. */
async function registerAdapter(/** @type {Api} */ api, /** @type {import("node:net").Server} */ adapter) {
  const service = { namespace: "default", name: "adapter", port: await listen(adapter) };
  await api("POST", "/api/v1/namespaces/default/services", {
    metadata: { name: service.name },
    spec: { type: "ExternalName", externalName: HOST },
  });
  const [group, version] = ["custom.metrics.k8s.io", "v1beta2"];
  const priorities = { groupPriorityMinimum: 100, versionPriority: 100 };
  await api("POST", "/apis/apiregistration.k8s.io/v1/apiservices", {
    metadata: { name: `${version}.${group}` },
    spec: { group, version, service, insecureSkipTLSVerify: true, ...priorities },
  });
  await until("the metrics API", () => api("GET", `/apis/${group}/${version}`).catch(() => false));
}

/**
 * Runs `use` against a new cluster, and removes the cluster afterwards.
 *
 * @template T
 * @param {{ featureGates: string, onMetricsRequest: import("node:http").RequestListener }} options
 * @param {(api: Api) => Promise<T>} use
 * @returns {Promise<T>}
 */
export async function withControlPlane({ featureGates, onMetricsRequest }, use) {
  const folder = mkdtempSync(join(tmpdir(), "mabeam-kubernetes-"));
  const at = (/** @type {string} */ name) => join(folder, name);
  /** @type {import("node:child_process").ChildProcess[]} */
  const children = [];
  /** @type {(program: string, flags: Record<string, unknown>) => Promise<unknown>} */
  const start = (program, flags) => {
    const args = Object.entries(flags).map(([name, value]) => `--${name}=${value}`);
    const child = spawn(program, args, { stdio: "ignore" });
    return once(child, "spawn").then(() => children.push(child));
  };
  const adapter = createHttpsServer(onMetricsRequest);
  try {
    const [etcd, peer] = [`http://${HOST}:${await freePort()}`, `http://${HOST}:${await freePort()}`];
    const [port, token] = [await freePort(), randomUUID()];
    const { privateKey } = generateKeyPairSync("rsa", { modulusLength: 2_048 });
    writeFileSync(at("accounts.key"), privateKey.export({ type: "pkcs1", format: "pem" }));
    writeFileSync(at("tokens.csv"), `${token},recorder,recorder,system:masters\n`);
    await start("etcd", {
      ...{ "data-dir": at("etcd"), "listen-peer-urls": peer },
      ...{ "listen-client-urls": etcd, "advertise-client-urls": etcd },
    });
    await start("kube-apiserver", {
      ...{ "etcd-servers": etcd, "bind-address": HOST, "advertise-address": HOST, "secure-port": port },
      ...{ "cert-dir": folder, "token-auth-file": at("tokens.csv"), "feature-gates": featureGates },
      "service-account-key-file": at("accounts.key"),
      "service-account-signing-key-file": at("accounts.key"),
      "service-account-issuer": "recorder",
      "service-cluster-ip-range": "10.0.0.0/24",
      "endpoint-reconciler-type": "none",
      "disable-admission-plugins": "ServiceAccount",
    });
    await until("the API server's certificate", () => existsSync(at("apiserver.key")));
    const cert = readFileSync(at("apiserver.crt"));
    const api = clientOf(port, token, cert);
    await until("the API server", () => api("GET", "/readyz").catch(() => false));
    adapter.setSecureContext({ cert, key: readFileSync(at("apiserver.key")) });
    await registerAdapter(api, adapter);
    writeFileSync(at("kubeconfig"), kubeconfigOf(port, token, at("apiserver.crt")));
    await start("kube-controller-manager", {
      ...{ kubeconfig: at("kubeconfig"), "feature-gates": featureGates, "leader-elect": false },
      ...{ "secure-port": 0, "kube-api-qps": 500, "kube-api-burst": 500 },
      controllers: "statefulset-controller,horizontal-pod-autoscaler-controller",
    });
    return await use(api);
  } finally {
    adapter.close().closeAllConnections();
    const running = children.filter((child) => child.kill("SIGKILL"));
    await Promise.all(running.map((child) => once(child, "exit")));
    rmSync(folder, { recursive: true, force: true });
  }
}

/** @type {(port: number, token: string, authority: string) => string} */
function kubeconfigOf(port, token, authority) {
  const [name, server] = ["recorder", `https://${HOST}:${port}`];
  return JSON.stringify({
    ...{ apiVersion: "v1", kind: "Config", "current-context": name },
    clusters: [{ name, cluster: { server, "certificate-authority": authority } }],
    users: [{ name, user: { token } }],
    contexts: [{ name, context: { cluster: name, user: name } }],
  });
}
