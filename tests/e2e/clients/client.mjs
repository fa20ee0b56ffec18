// Uses a running cluster (KUBECONFIG) through the official JavaScript client: typed calls, patches, a watch, an
// informer and objects of any kind.
import assert from "node:assert/strict";
import { createRequire } from "node:module";

// The driver installs the client in a folder of its own.
const k8s = await import(createRequire(`${process.env.CLIENT_FOLDER}/`).resolve("@kubernetes/client-node"));

const config = new k8s.KubeConfig();
config.loadFromDefault();
const core = config.makeApiClient(k8s.CoreV1Api);
const apps = config.makeApiClient(k8s.AppsV1Api);
const { metadata } = await core.createNamespace({ body: { metadata: { generateName: "javascript-" } } });
const namespace = metadata.name;

async function until(what, holds) {
  for (const end = Date.now() + 30_000; !(await holds()); await new Promise((done) => setTimeout(done, 20))) {
    assert(Date.now() < end, `not within 30 s: ${what}`);
  }
}

// An informer sees what was there before it, and each later change.
async function checkInformer() {
  const list = () => core.listNamespacedConfigMap({ namespace, labelSelector: "of=test" });
  const create = (name) => {
    const body = { metadata: { name, labels: { of: "test" } }, data: { a: "1" } };
    return core.createNamespacedConfigMap({ namespace, body });
  };
  await create("first");
  const path = `/api/v1/namespaces/${namespace}/configmaps`;
  const informer = k8s.makeInformer(config, path, list, "of=test");
  const seen = [];
  for (const verb of ["add", "update", "delete"]) informer.on(verb, (one) => seen.push(`${verb} ${one.metadata.name}`));
  informer.on("error", (error) => seen.push(`error ${error}`));
  await informer.start();
  await create("second");
  const merge = k8s.setHeaderOptions("Content-Type", k8s.PatchStrategy.MergePatch);
  const changed = await core.patchNamespacedConfigMap({ name: "second", namespace, body: { data: { b: "2" } } }, merge);
  assert.deepEqual(changed.data, { a: "1", b: "2" });
  await core.patchNamespacedConfigMap(
    { name: "second", namespace, body: [{ op: "remove", path: "/data/a" }] },
    k8s.setHeaderOptions("Content-Type", k8s.PatchStrategy.JsonPatch),
  );
  await core.deleteNamespacedConfigMap({ name: "first", namespace });
  await until("the informer has seen the deletion", () => seen.includes("delete first"));
  assert.deepEqual(seen, ["add first", "add second", "update second", "update second", "delete first"]);
  assert.deepEqual(informer.get("second", namespace).data, { b: "2" });
  await informer.stop();
}

// A Deployment of a plain document, followed by a watch until it is available.
async function checkDeployment() {
  const [wanted] = k8s.loadAllYaml(`
    apiVersion: apps/v1
    kind: Deployment
    metadata: {name: web, namespace: ${namespace}}
    spec:
      selector: {matchLabels: {app: web}}
      template:
        metadata: {labels: {app: web}}
        spec: {containers: [{name: main, image: "nginx:1.27"}]}`);
  const objects = k8s.KubernetesObjectApi.makeApiClient(config);
  await objects.create(wanted);
  await new Promise((done, fail) => {
    const path = `/apis/apps/v1/namespaces/${namespace}/deployments`;
    const timer = setTimeout(() => fail(new Error("the Deployment is not available after 30 s")), 30_000);
    const watching = new k8s.Watch(config).watch(path, {}, async (_, deployment) => {
      if (!deployment.status?.availableReplicas) return;
      clearTimeout(timer);
      (await watching).abort();
      done();
    }, () => {});
  });
  wanted.spec.replicas = 2;
  const { ServerSideApply } = k8s.PatchStrategy;
  const applied = await objects.patch(wanted, undefined, undefined, "javascript", true, ServerSideApply);
  assert.equal(applied.spec.replicas, 2);
  const scale = await apps.readNamespacedDeploymentScale({ name: "web", namespace });
  assert.equal(scale.spec.replicas, 2);
}

await until("the namespace has a service account", async () =>
  (await core.listNamespacedServiceAccount({ namespace })).items.length > 0);
await checkInformer();
await checkDeployment();
await assert.rejects(core.readNamespacedPod({ name: "nobody", namespace }), (error) => error.code === 404);
await core.deleteNamespace({ name: namespace });
await until("the namespace is gone", async () =>
  !(await core.listNamespace()).items.some((one) => one.metadata.name === namespace));
