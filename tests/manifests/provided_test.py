"""Tests what the target cluster provides: --declare, the stand-ins of .kubeloop.yaml, disks, and storms of pods.

KUBELOOP names the program.
"""
import json
import re
import subprocess

from applications import manifest
from diagnosis_test import TESTS, Case, suite
from findings_test import pod, rules_of

DB = "db.data.svc.cluster.local"


def deployment(name="web", replicas=1, image="example/web:1", strategy=None, container=None, **spec):
    template = {"metadata": {"labels": {"app": name}},
                "spec": {"containers": [{"name": "main", "image": image, **(container or {})}], **spec}}
    return manifest("apps/v1", "Deployment", name, spec={
        "replicas": replicas, "selector": {"matchLabels": {"app": name}}, "template": template,
        **({"strategy": {"type": strategy}} if strategy else {})})


def claim(name, **spec):
    return manifest("v1", "PersistentVolumeClaim", name, spec={
        "accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}, **spec})


def mounting(*volumes):
    return {"container": {"volumeMounts": [{"name": f"v{i}", "mountPath": f"/v{i}"} for i in range(len(volumes))]},
            "volumes": [{"name": f"v{i}", **volume} for i, volume in enumerate(volumes)]}


def of_claim(name):
    return {"persistentVolumeClaim": {"claimName": name}}


def variable(name, kind, source, key):
    return {"name": name, "valueFrom": {f"{kind}KeyRef": {"name": source, "key": key}}}


def waiting(script, image="busybox:1.36", **container):
    return [{"name": "wait", "image": image, "command": ["sh", "-c", script], **container}]


def in_namespace(space, one):
    one["metadata"]["namespace"] = space
    return one


def numbered(*objects):
    return {f"o{i}": one for i, one in enumerate(objects)}


def needy_application():
    """Needs one thing of each kind that can be declared."""
    parts = mounting(*map(of_claim, ["data", "media", "old", "manual"]), {"hostPath": {"path": "/dev/dri", "type": "Directory"}})
    parts["container"].update(
        env=[variable("P", "secret", "vault", "password"), variable("U", "secret", "vault", "user"),
             variable("R", "configMap", "region", "name")],
        envFrom=[{"configMapRef": {"name": "common"}}], resources={"requests": {"cpu": 6}, "limits": {"nvidia.com/gpu": 1}})
    web = deployment(
        image="storefront:dev", strategy="Recreate", serviceAccountName="robot", priorityClassName="high",
        runtimeClassName="sandbox", nodeSelector={"pool": "ml"}, imagePullSecrets=[{"name": "registry"}],
        tolerations=[{"key": "nvidia.com/gpu", "operator": "Exists"}],
        securityContext={"sysctls": [{"name": "net.core.somaxconn", "value": "1024"}]},
        initContainers=waiting("until nc -z db.data 5432; do sleep 2; done"), **parts)
    ingress = manifest("networking.k8s.io/v1", "Ingress", "site", spec={
        "ingressClassName": "internal", "tls": [{"secretName": "site-tls"}],
        "defaultBackend": {"service": {"name": "legacy", "port": {"name": "http"}}}})
    own = [web, ingress, claim("data", storageClassName="fast"), claim("old", volumeName="archive"),
           claim("manual", storageClassName=""), deployment("pinned", nodeName="nas", runtimeClassName="nvidia")]
    return numbered(manifest("v1", "Namespace", "shop"), manifest("node.k8s.io/v1", "RuntimeClass", "nvidia", handler="nvidia"),
                    in_namespace("tools", manifest("v1", "ConfigMap", "notes")), *(in_namespace("shop", one) for one in own))


class ProjectCase(Case):
    @property
    def file(self):
        return self.root / ".kubeloop.yaml"

    def declare(self, *objects, code=0):
        self.write("app.yaml", numbered(*objects))
        return self.told("run", "app.yaml", "--declare", code=code)

    def check(self, *objects, code=0):
        self.write("app.yaml", numbered(*objects))
        return self.told("run", "app.yaml", "--report", "diagnosis", "--fail-on-warnings", code=code)


class Declare(ProjectCase):
    def test_one_round_is_enough_for_every_kind(self):
        objects = needy_application().values()
        self.file.write_text("format: 1\ncluster: {nodes: 3, nodePools: [{name: ml, count: 1, labels: {pool: ml},\n"
                             "  capacity: {cpu: 8, nvidia.com/gpu: 1}}]}\n")
        self.write("app.yaml", numbered(*objects))
        self.assertIn("--declare", self.home.kubeloop("run", "app.yaml", code=4, with_stderr=True))
        self.assertNotIn("Not added", self.declare(*objects))
        text = self.file.read_text()
        sample = (TESTS / "released/project-1-declared.yaml").read_text()
        self.assertEqual(re.findall(r"^\w+:", text, re.MULTILINE), re.findall(r"^\w+:", sample, re.MULTILINE))
        self.assertEqual(len(re.findall(r"^ *- ", text, re.MULTILINE)), len(re.findall(r"# needed by \w+ \S+.*\n *- ", text)))
        self.assertIn("Diagnosis: everything is ready", self.check(*objects))
        self.assertIn("Nothing was added", self.declare(*objects))
        self.assertEqual(self.file.read_text(), text)

    def test_the_released_sample_provides_the_same_and_is_saved(self):
        self.file.write_text((TESTS / "released/project-1-declared.yaml").read_text())
        self.write("app.yaml", needy_application())
        self.told("run", "app.yaml", "--save", "saved.yaml", "--fail-on-warnings")
        self.file.unlink()
        self.assertIn("everything is ready", self.told("run", "saved.yaml"))

    def test_nodes_are_described_by_the_user(self):
        workload = deployment(nodeSelector={"disk": "ssd"})
        self.assertIn("Nothing was added", self.declare(workload))
        self.check(workload, code=4)
        self.file.write_text("cluster: {nodePools: [{name: a, count: 1, labels: {disk: ssd}}]}")
        self.check(workload)

    def test_a_likely_mistake_is_listed_but_not_declared(self):
        self.file.write_text("secrets: [{name: vault, keys: [password]}]\n")
        before = self.file.read_text()
        settings = manifest("v1", "ConfigMap", "settings")
        for objects, doubt in [
                ([settings, deployment(container={"envFrom": [{"configMapRef": {"name": "setings"}}]})], "did you mean settings?"),
                ([in_namespace("other", manifest("v1", "ServiceAccount", "robot")), deployment(serviceAccountName="robot")],
                 "in the namespace other"),
                ([deployment(container={"env": [variable("P", "secret", "vault", "pasword")]})], "did you mean password?"),
                ([deployment(image="ngnix:1.27")], "did you mean nginx?"),
                ([deployment(serviceAccountName="${NAME}\n- evil")], "is not a valid name")]:
            with self.subTest(doubt):
                self.assertRegex(self.declare(*objects), rf"Nothing was added.*Not added.*{re.escape(doubt)}")
                self.assertEqual(self.file.read_text(), before)

    def test_an_existing_file_loses_nothing(self):
        workload = deployment(container={"env": [variable("P", "secret", "vault", "on")]})
        texts = ["secrets:\n- {name: a}  # mine\n# about images\nimages: [x]\n# the end\n", "# only a comment",
                 "secrets:\r\n    - name: vault\r\n      keys: [user]\r\ncluster:\r\n    nodes: 2", "---\nsecrets: []\ncluster: {}\n...\n",
                 "\ufeffsecrets: [{name: a}]  # mine\ncluster: {nodes: 2}\n", '{"secrets": [], "format": 1}',
                 "cluster:\n  nodePools:\n    - {name: ssd, count: 1}\n"]
        for text in suite.sample_of(texts, 2):
            with self.subTest(text):
                self.file.write_bytes(text.encode())
                self.declare(workload)
                written = self.file.read_bytes().decode()
                rest = iter(written)
                self.assertTrue(all(letter in rest for letter in text), written)
                for comment in re.findall(r"#.*", text):
                    self.assertIn(comment, written)
                self.check(workload)

    def test_a_file_that_cannot_be_extended_stays_as_it_is(self):
        text = "secrets: &all [{name: a}]\nconfigMaps: *all\n"
        self.file.write_text(text)
        self.write("app.yaml", numbered(deployment(imagePullSecrets=[{"name": "registry"}])))
        self.assertIn("- {name: registry,", self.home.kubeloop("run", "app.yaml", "--declare", code=1, with_stderr=True))
        self.assertEqual(self.file.read_text(), text)
        self.told("run", "app.yaml", "--declare", "--project", "new.yaml")
        self.told("run", "app.yaml", "--fail-on-warnings", "--project", "new.yaml")

    def test_a_wrong_entry_is_named(self):
        self.write("a.yaml", {"Pod": pod("sleep", "9999")})
        for text, message in [("services: [{name: db, ports: [70000]}]", "no port"), ("configMaps: [Big_Name]", "not a valid name"),
                              ("hostPaths: [dev]", "no absolute path"), ("sysctls: [{name: a}]", "list of names"),
                              ("secrets: [{name: a, keys: [a/b]}]", "not a valid key"), ("services: [{name: a, port: 1}]", "ports")]:
            with self.subTest(text):
                self.file.write_text(text)
                self.assertRegex(self.home.kubeloop("run", "a.yaml", code=1, with_stderr=True), rf"\.kubeloop\.yaml:1.*{message}")


class StandIns(ProjectCase):
    def test_a_service_responds_only_on_its_ports(self):
        service = in_namespace("data", manifest("v1", "Service", "db", spec={"selector": {"a": "b"}, "ports": [{"port": 5432}]}))
        self.write("db.yaml", {"Service": service})
        for text in ["manifests: [db.yaml]", "services: [{name: db, namespace: data, ports: [5432]}]"]:
            with self.subTest(text):
                self.file.write_text(text)
                self.check(deployment(initContainers=waiting(f"until nc -z {DB} 5432; do sleep 2; done")))
                self.assertIn("is only declared, and assumed to respond", self.told("run", "app.yaml", "-o", "json"))
                self.check(deployment(initContainers=waiting(f"until nc -z {DB} 3306; do sleep 2; done")), code=4)

    def test_the_usual_waits_end_after_one_round(self):
        waits = {"ledger": ("until pg_isready -h ledger.data.svc.cluster.local; do sleep 2; done", "postgres:16"),
                 "cache": ("until redis-cli -h cache ping | grep PONG; do sleep 2; done", "redis:7"),
                 "stock": ("until mysqladmin ping --host=stock; do sleep 2; done", "mysql:8.4"),
                 "api": ("until wget -qO- http://api:8080/health | grep UP; do sleep 2; done", "busybox:1.36"),
                 "db": (f"until nslookup db-0.{DB}; do sleep 2; done", "busybox:1.36")}
        workloads = [deployment(f"client-{number}", initContainers=waiting(*wait)) for number, wait in enumerate(waits.values())]
        told = self.declare(*workloads)
        for service in waits:
            self.assertRegex(told, rf"Service (\w+/)?{service}\b")
        self.check(*workloads)

    def test_what_is_made_up_causes_no_error(self):
        self.file.write_text("configMaps: [site]\nsecrets: [{name: s, keys: [k]}]\npersistentVolumeClaims: [media]\n")
        restored = claim("restored", dataSourceRef={"apiGroup": "example.com", "kind": "Restore", "name": "a"})
        for script, container, volume in [
                ('test "$K" = real', {"env": [variable("K", "secret", "s", "k")]}, {"emptyDir": {}}),
                ('test -n "$ANY"', {"envFrom": [{"configMapRef": {"name": "site"}}]}, {"emptyDir": {}}),
                ("grep real /v0/k", {}, {"secret": {"secretName": "s"}}), ("cat /v0/any", {}, {"configMap": {"name": "site"}}),
                ("cat /v0/film", {}, of_claim("media")), ("cat /v0/backup", {}, of_claim("restored"))]:
            with self.subTest(script):
                parts = mounting(volume)
                first = waiting(script, **parts["container"], **container)
                self.assertIn("cannot tell", self.check(restored, deployment(initContainers=first, **parts)))
        parts = mounting({"emptyDir": {}}, of_claim("media"))
        self.check(deployment(initContainers=waiting("cat /v0/other", **parts["container"]), **parts), code=4)

    def test_the_files_of_a_node_are_declared_for_a_script_that_looks_for_them(self):
        parts = mounting({"hostPath": {"path": "/dev"}})
        workload = deployment(initContainers=waiting("test -e /v0/disk/raw", **parts["container"]), **parts)
        self.check(workload, code=4)
        self.assertIn("host path /dev", self.declare(workload))
        self.assertIn("cannot tell", self.check(workload))

    def test_a_volume_does_not_hide_the_made_up_program_of_an_unknown_image(self):
        self.file.write_text("secrets: [tls]")
        self.check(deployment(container={"volumeMounts": [{"name": "v", "mountPath": "/server"}]},
                              volumes=[{"name": "v", "secret": {"secretName": "tls"}}]))

    def test_a_server_with_a_made_up_configuration_causes_no_error(self):
        self.file.write_text("configMaps: [site]\n")
        service = manifest("v1", "Service", "web", spec={"selector": {"app": "web"}, "ports": [{"port": 8080}]})
        for mount in [{"mountPath": "/etc/nginx/conf.d"}, {"mountPath": "/etc/nginx/nginx.conf", "subPath": "nginx.conf"},
                      {"mountPath": "/etc/nginx"}]:
            with self.subTest(mount):
                container = {"volumeMounts": [{"name": "v", **mount}], "readinessProbe": {"httpGet": {"port": 8080}},
                             "ports": [{"containerPort": 8080}]}
                self.check(service, deployment(image="nginx:1.27", container=container,
                                               volumes=[{"name": "v", "configMap": {"name": "site"}}]))

    def test_provided_manifests_are_not_diagnosed(self):
        source = manifest("external-secrets.io/v1", "ExternalSecret", "s", spec={"data": [{"secretKey": "k"}]})
        self.write("others.yaml", numbered(deployment("broken", serviceAccountName="absent"), source))
        self.file.write_text("manifests: [others.yaml]")
        self.assertNotIn("broken", self.check(deployment(container={"env": [variable("K", "secret", "s", "k")]})))

    def test_the_manifests_replace_a_declaration(self):
        self.file.write_text("storageClasses: [fast]\nsecrets: [tls]")
        self.check(manifest("storage.k8s.io/v1", "StorageClass", "fast", provisioner="ebs.csi.aws.com"), deployment(),
                   manifest("v1", "Secret", "tls", type="kubernetes.io/basic-auth", stringData={"username": "a"}))


class Disks(ProjectCase):
    def levels(self, project, objects, later=None):
        """Returns "error", "warning" or "", and the causes as text."""
        self.file.write_text(project)
        self.write("v1.yaml", numbered(*objects))
        self.write("v2.yaml", numbered(*(later or objects)))
        words = ["kubeloop", "run", "v1.yaml", *(["--then", "v2.yaml"] if later else []), "-o", "json"]
        ended = subprocess.run(words, cwd=self.root, env=self.home.environment, capture_output=True, text=True, check=False)
        self.assertIn(ended.returncode, (0, 4), ended.stderr)
        causes = [cause for found in json.loads(ended.stdout)["scenarios"][0]["steps"][-1]["diagnosis"] for cause in found["causes"]]
        return ("" if not causes else "warning" if all(cause["warning"] for cause in causes) else "error"), json.dumps(causes)

    def test_read_write_once_means_one_node(self):
        def own(provisioner):
            return [manifest("storage.k8s.io/v1", "StorageClass", "gp3", provisioner=provisioner)]

        # The levels for two replicas, for a rolling update, and for that strategy alone.
        for project, classes, name, expected in suite.sample_of([
                ("storageClasses: [gp3]", [], "gp3", ["warning", "warning", ""]), ("", [], None, ["warning", "warning", ""]),
                ("storageClasses: [{name: gp3, provisioner: ebs.csi.aws.com, default: true}]", [], None,
                 ["warning", "error", "warning"]),  # both replicas go to the node that was chosen for the volume
                ("", own("ebs.csi.aws.com"), "gp3", ["error", "error", "warning"]), ("", own("nfs.csi.k8s.io"), "gp3", ["", "", ""]),
                ("storageClasses: [{name: gp3, provisioner: topolvm.io}]", [], "gp3", ["", "", ""])], 2):
            with self.subTest(project=project, classes=classes):
                def version(classes=classes, name=name, **settings):
                    data = claim("data", **({"storageClassName": name} if name else {}))
                    return [*classes, data, deployment(**settings, **mounting(of_claim("data")))]

                rolling, causes = self.levels(project, version(), version(image="example/web:2"))
                self.assertEqual([self.levels(project, version(replicas=2, strategy="Recreate"))[0], rolling,
                                  self.levels(project, version())[0]], expected)
                self.assertEqual("Recreate" in causes, rolling != "")
                recreated = self.levels(project, version(strategy="Recreate"), version(strategy="Recreate", image="example/web:2"))
                self.assertEqual(recreated[0], "")


class Storms(ProjectCase):
    REJECTED = deployment("proxy", 3, securityContext={"sysctls": [{"name": "net.core.somaxconn", "value": "1024"}]})

    def pods_of(self, *words, code):
        flow = self.home.kubeloop("run", *words, "--raw", code=code)
        return len(set(re.findall(r"pods/default/(proxy-\w+-\w+)", flow)))

    def test_a_storm_ends_the_run_and_nobody_else_is_blamed(self):
        objects = numbered(self.REJECTED, deployment(container={"readinessProbe": {"tcpSocket": {"port": 80}}}))
        causes = self.causes(objects)
        self.assertEqual(rules_of(causes), ["pod-terminated"])
        self.assertIn("net.core.somaxconn", causes[0]["cause"])
        self.write("v1.yaml", objects)
        self.assertIn(self.pods_of("v1.yaml", code=4), range(10, 100))

    def test_the_next_version_can_mend_it(self):
        self.write("v1.yaml", numbered(self.REJECTED))
        self.write("v2.yaml", numbered(deployment("proxy", 3)))
        self.assertIn(self.pods_of("v1.yaml", "--then", "v2.yaml", code=0), range(10, 200))


if __name__ == "__main__":
    suite.main()
