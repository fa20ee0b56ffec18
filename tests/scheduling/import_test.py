"""What decides about a pod must survive `kubeloop import`."""
import gzip
import json

from clusters import kubeloop, thing
from small_cases import Case, main, node, owned, pod


class Forms(Case):
    def test_every_form_of_a_dump_gives_the_same_state(self):
        objects = [node("a"), pod("web", nodeName="a")]
        self.replay(objects)
        bare = [{key: value for key, value in one.items() if key not in ("kind", "apiVersion")} for one in objects]
        lists = [json.dumps({"kind": one["kind"] + "List", "apiVersion": "v1", "items": [item]}, indent=4)
                 for one, item in zip(objects, bare, strict=True)]
        log = "==== START logs for container main of pod default/web ====\n{ not json\n" \
              "==== END logs for container main of pod default/web ====\n"
        (self.folder / "packed.gz").write_bytes(gzip.compress(self.dump(objects).read_bytes()))
        (self.folder / "tree/default/web").mkdir(parents=True)
        (self.folder / "tree/cluster_version.json").write_text('{"info": {"major": "1"}}')  # as in a support bundle
        for name, text in (("nodes.json", lists[0]), ("default/pods.json", lists[1]), ("default/web/logs.txt", log)):
            self.write(f"tree/{name}", text)
        for path in (self.write("array", objects), self.write("row", "".join(map(json.dumps, objects))),
                     self.write("info", "\n".join([*lists, log])), self.folder / "packed.gz", self.folder / "tree"):
            with self.subTest(path.name):
                kubeloop("import", path, "--out", self.folder / "again")
                self.assertEqual((self.folder / "again/state.json").read_text(), (self.folder / "state.json").read_text())


class WhatDecides(Case):
    def test_pods_are_replayed_by_arrival(self):
        replay = self.replay([node("a"), pod("early", "3", second=9), pod("late", "3", second=1)])
        self.assertEqual(self.nodes(replay), {"late": "a", "early": None})

    def test_ties_fall_by_the_order_in_which_the_nodes_joined(self):
        nodes = [node(name) for name in "abc"]
        for one, second, version in zip(nodes, (2, 1, 1), ("1", "10", "9"), strict=True):
            one["metadata"].update(creationTimestamp=f"2026-01-01T00:00:0{second}Z", resourceVersion=version)
        self.assertEqual(self.nodes(self.replay([*nodes, pod("web")])), {"web": "c"})
        self.assertEqual(self.nodes(self.scenario({"state": "state.json"}, {"sleep": "1s"})), {"web": "c"})

    def test_a_state_of_format_1_runs_and_must_be_imported_again_for_a_recording(self):
        replay = self.replay([node("a"), pod("early", "3", second=9), pod("late", "3", second=1)])
        state = json.loads((self.folder / "state.json").read_text())
        older = self.write("state.json", {**state, "format": 1})
        kubeloop("run", replay)
        self.assertIn("import again", kubeloop("sched", "record", replay, codes=(1,)))
        kubeloop("import", older, "--out", self.folder / "again")
        self.assertEqual(self.nodes(self.folder / "again/replay.yaml"), {"early": None, "late": "a"})

    def test_the_pods_of_every_profile_are_replayed_and_others_are_named(self):
        replay = self.replay([node("a"), pod("web", nodeName="a"), pod("job", nodeName="a", schedulerName="batch")])
        both = self.config({"schedulerName": "default-scheduler"}, {"schedulerName": "batch"})
        self.assertEqual(self.nodes(replay, "--scheduler-config", both), {"web": "a", "job": "a"})
        self.assertIn('1 pod of the scheduler "batch"', " ".join(self.diff(replay, "--scheduler-config", self.config({}))["notTested"]))

    def test_limit_ranges_old_disks_and_a_resize_count(self):
        disk = [{"name": "data", "rbd": {"monitors": ["ceph"], "image": "one"}}]
        shrinking = pod("shrinking", "1", nodeName="a", volumes=disk)
        shrinking["status"] = {"phase": "Running", "containerStatuses": [
            {"name": "main", "allocatedResources": {"cpu": "3"}, "resources": {"requests": {"cpu": "3"}}}]}
        limits = thing("v1", "LimitRange", "usual", "default",
                       spec={"limits": [{"type": "Container", "defaultRequest": {"cpu": "2"}}]})
        self.replay([node("a"), shrinking, limits])
        plain = pod("plain")
        del plain["spec"]["containers"][0]["resources"]
        found = self.recorded(self.scenario(
            {"state": "state.json"}, {"apply": {"inline": [plain, pod("sharing", "100m", volumes=disk)]}}, {"sleep": "2s"}))
        self.assertIn("Insufficient cpu", found["plain"]["message"])
        self.assertIn("no available disk", found["sharing"]["message"])

    def test_a_stand_in_replaces_the_pod_of_an_owner_that_does_not_run(self):
        for kind, version in (("Job", "batch/v1"), ("Database", "example.com/v1"), ("ReplicaSet", "apps/v1")):
            with self.subTest(kind):
                self.replay([node("a"), node("b", "1"), owned(pod("db", "3", nodeName="a"), kind, version)])
                drain = self.scenario({"state": "state.json"}, {"drain": {"node": "a", "within": "5m"}}, {"sleep": "5s"})
                self.assertEqual(list(self.nodes(drain).values()), [None])

    def test_a_redacted_configuration_fits_the_redacted_state(self):
        chosen = node("chosen", "2")
        chosen["metadata"]["labels"]["acme.io/tier"] = "gold"
        terms = [{"matchExpressions": [{"key": "acme.io/tier", "operator": "In", "values": ["gold"]}]}]
        affinity = {"requiredDuringSchedulingIgnoredDuringExecution": {"nodeSelectorTerms": terms}}
        config = self.config({"schedulerName": "acme",
                              "pluginConfig": [{"name": "NodeAffinity", "args": {"addedAffinity": affinity}}]})
        objects = [node("other", "64"), chosen, pod("fits", schedulerName="acme"), pod("large", "3", schedulerName="acme")]
        kubeloop("import", self.dump(objects), "--out", self.folder / "out", "--redact", "--scheduler-config", config)
        self.assertNotIn("acme", "".join(path.read_text() for path in (self.folder / "out").iterdir()))
        found = self.nodes(self.folder / "out/replay.yaml", "--scheduler-config", self.folder / "out/config.yaml")
        self.assertEqual(sorted(map(bool, found.values())), [False, True])

    def test_redacted_images_can_be_pulled(self):
        images = ["acme.io:5000/shop:1.2.3", "[fd00::1:2:3]:5000/shop", "acme.io/shop@sha512:" + "a" * 128, "k8s.io/app"]
        containers = [{"name": f"c{i}", "image": image} for i, image in enumerate(images)]
        self.replay([node("a"), pod("web", containers=containers)], "--redact")
        state = (self.folder / "state.json").read_text()
        older = state.replace("k8s.io/app", "b.io:c/d:f.g.h")  # earlier releases have stored a code as the port
        self.assertNotEqual(older, state)
        wait = {"wait": {"objects": "pods", "count": 1, "condition": "Ready", "within": "1m"}}
        for text in (state, older):
            self.write("state.json", text)
            kubeloop("run", self.scenario({"state": "state.json"}, wait), "--time", "virtual")


class Watch(Case):
    def test_pods_arrive_and_leave_at_their_times(self):
        first, second = pod("first", "3", nodeName="a"), pod("second", "3", second=60)
        gone = {**first, "metadata": {**first["metadata"], "deletionTimestamp": "2026-03-01T10:10:00Z",
                                      "deletionGracePeriodSeconds": 0}}
        events = [{"type": "ADDED", "object": first}, {"type": "ADDED", "object": second},
                  {"type": "DELETED", "object": gone}]
        replay = self.replay([node("a")], self.write("pods.json", "\n".join(map(json.dumps, events))), "--watch-events")
        self.assertEqual(self.nodes(replay), {"first": "a", "second": "a"})
        outcome = self.diff(replay, "--scheduler-config", self.config({}))["outcomes"]["a"]
        self.assertEqual((outcome["pending"], outcome["wait"]), (0, 540))
        kubeloop("run", replay, "--twice")
        self.assertIn("--watch-events", kubeloop("import", self.folder / "pods.json", "--out", self.folder / "x", codes=(1,)))


if __name__ == "__main__":
    main()
