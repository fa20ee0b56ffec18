"""Several API servers on one real etcd."""
import collections
import concurrent.futures
import itertools
import json
import pathlib

from processes import MAPS, EtcdTest, encoded, eventually, main, named, revision_of

SERVICES = "/api/v1/namespaces/default/services"
ADDRESSES = "/apis/networking.k8s.io/v1/ipaddresses"
DEFINITIONS = "/apis/apiextensions.k8s.io/v1/customresourcedefinitions"
PORTS = "/registry/ranges/servicenodeports"


def at_once(hubs, count, action):
    """The results of action(hub, number), with the hubs in turn."""
    with concurrent.futures.ThreadPoolExecutor(12) as pool:
        return list(pool.map(action, itertools.cycle(hubs), range(count)))


def codes(answers):
    return collections.Counter(code for code, _ in answers)


def service(name, node_port=0, **spec):
    return named(name, spec={"type": "NodePort", "ports": [{"port": 80, "nodePort": node_port}], **spec})


def definition(plural, kind):
    schema = {"type": "object", "properties": {"color": {"type": "string"}}}
    version = {"name": "v1", "served": True, "storage": True, "schema": {"openAPIV3Schema": schema},
               "selectableFields": [{"jsonPath": ".color"}]}
    return named(f"{plural}.example.com", spec={"group": "example.com", "scope": "Cluster", "versions": [version],
                                                "names": {"plural": plural, "kind": kind}})


def names(answer):
    return [item["metadata"]["name"] for item in answer["items"]]


class SeveralHubs(EtcdTest):
    def test_each_hub_sees_what_another_has_just_written(self):
        etcd = self.start_etcd()
        hubs = self.start_hubs(etcd, 3)
        uids = set()
        for number in range(30):
            first, second, third = (hubs[(number + offset) % 3] for offset in range(3))
            made = first.must("POST", MAPS, named("a", data={"number": str(number)}))
            uids.add(made["metadata"]["uid"])
            etcd.put("/registry/unknownkinds/a", "foreign")
            self.assertEqual(second.must("GET", f"{MAPS}/a"), made)
            changed = third.must("PUT", f"{MAPS}/a", {**made, "data": {}})
            self.assertEqual(first.send("PUT", f"{MAPS}/a", made)[0], 409)
            self.assertEqual(second.must("PUT", f"{MAPS}/a", changed), changed)
            second.must("DELETE", f"{MAPS}/a")
            self.assertEqual(names(third.must("GET", MAPS)), [])
        self.assertEqual(len(uids), 30)

    def test_lists_and_watches_go_on_at_another_hub(self):
        first, second = self.start_hubs(self.start_etcd(), 2)
        for name in "abc":
            first.must("POST", MAPS, named(name, data={"state": "old"}))
        page = first.must("GET", f"{MAPS}?limit=1")
        first.must("PUT", f"{MAPS}/b", named("b", data={"state": "new"}))
        first.must("DELETE", f"{MAPS}/c")
        rest = second.must("GET", f"{MAPS}?continue={page['metadata']['continue']}")
        self.assertEqual([item["data"]["state"] for item in rest["items"]], ["old", "old"])
        events = itertools.islice(second.watch(MAPS, revision_of(page)), 2)
        self.assertEqual([(event["type"], event["object"]["data"]["state"]) for event in events],
                         [("MODIFIED", "new"), ("DELETED", "old")])

    def test_no_address_and_no_node_port_is_given_twice(self):
        etcd = self.start_etcd()
        hubs = self.start_hubs(etcd, 3, "--service-cluster-ip-range=10.96.0.0/27",
                               "--service-node-port-range=30000-30019")
        answers = at_once(hubs, 24, lambda hub, number: hub.send("POST", SERVICES, service(f"s{number}")))
        specs = [answer["spec"] for code, answer in answers if code == 201]
        self.assertEqual(sorted(spec["ports"][0]["nodePort"] for spec in specs), list(range(30000, 30020)))
        self.assertTrue(all("range is full" in answer["message"] for code, answer in answers if code != 201))
        self.assertEqual(sorted(names(hubs[0].must("GET", ADDRESSES))),
                         sorted(["10.96.0.1", *(spec["clusterIP"] for spec in specs)]))
        self.assertIn(b"\x12\x0b30000-30019\x1a\x03\x0f\xff\xff", etcd.entries(PORTS)[PORTS]["value"])

        at_once(hubs, 24, lambda hub, number: hub.send("DELETE", f"{SERVICES}/s{number}"))
        self.assertEqual(names(hubs[1].must("GET", ADDRESSES)), ["10.96.0.1"])
        for wish in ({"node_port": 30007}, {"clusterIP": "10.96.0.7", "type": "ClusterIP"}):
            answers = at_once(hubs, 9, lambda hub, number, wish=wish: hub.send(
                "POST", SERVICES, service(f"{next(iter(wish))[:4]}{number}", **wish)))
            self.assertEqual(codes(answers), {201: 1, 422: 8})
            winner = next(answer for code, answer in answers if code == 201)
            hubs[0].must("DELETE", f"{SERVICES}/{winner['metadata']['name']}")

    def test_missing_claims_are_made_at_the_start(self):
        etcd = self.start_etcd()
        [hub] = self.start_hubs(etcd, 1)
        address = hub.must("POST", SERVICES, service("web", 30009))["spec"]["clusterIP"]
        etcd.delete(f"/registry/ipaddresses/{address}")
        etcd.delete(PORTS)
        self.start_hubs(etcd, 1)
        eventually(lambda: etcd.entries(PORTS), "the node ports are written")
        self.assertIn(b"\x1a\x02\x02\x00", etcd.entries(PORTS)[PORTS]["value"])
        self.assertEqual(hub.must("GET", f"{ADDRESSES}/{address}")["spec"]["parentRef"]["name"], "web")

    def test_a_quota_holds(self):
        hubs = self.start_hubs(self.start_etcd(), 3)
        quotas, hard = "/api/v1/namespaces/default/resourcequotas", {"configmaps": "10"}
        quota = hubs[0].must("POST", quotas, named("q", spec={"hard": hard}))
        hubs[0].must("PUT", f"{quotas}/q/status", {**quota, "status": {"hard": hard, "used": {"configmaps": "0"}}})
        answers = at_once(hubs, 30, lambda hub, number: hub.send("POST", MAPS, named(f"m{number}")))
        self.assertEqual(codes(answers), {201: 10, 403: 20})

    def test_nothing_is_created_after_the_deletion_of_its_namespace(self):
        hubs = self.start_hubs(self.start_etcd(), 3)
        for namespace in (f"/api/v1/namespaces/n{number}" for number in range(5)):
            hubs[0].must("POST", "/api/v1/namespaces", named(namespace.rpartition("/")[2]))

            def create_or_delete(hub, number, namespace=namespace):
                if number == 12:
                    return hub.send("DELETE", namespace)
                return hub.send("POST", f"{namespace}/configmaps", named(f"m{number}"))

            answers = at_once(hubs, 30, create_or_delete)
            self.assertLessEqual(set(codes(answers)), {200, 201, 403})
            created = [revision_of(answer) for code, answer in answers if code == 201]
            self.assertLess(max(created, default=0), revision_of(answers[12][1]))

    def test_definitions_and_their_objects(self):
        etcd = self.start_etcd()
        hubs = self.start_hubs(etcd, 3)
        at_once(hubs, 6, lambda hub, number: hub.must("POST", DEFINITIONS, definition(f"w{9 - number}s", "Widget")))

        def statuses():
            found = [item["status"] for item in hubs[0].must("GET", DEFINITIONS)["items"]]
            return all(status["conditions"] for status in found) and found

        accepted = [status["acceptedNames"] for status in eventually(statuses, "all definitions have conditions")]
        [plural] = [found["plural"] for found in accepted if found["kind"] == "Widget"]
        widgets = f"/apis/example.com/v1/{plural}"

        def create(hub, number):
            color = "red" if number == 1 else "<blue>"
            return hub.send("POST", widgets, named(f"w{number}", apiVersion="example.com/v1", kind="Widget", color=color))

        self.assertEqual(codes(at_once(hubs, 3, create)), {201: 3})
        for hub in hubs * 2:
            self.assertEqual(names(hub.must("GET", f"{widgets}?fieldSelector=color%3Dred")), ["w1"])
        value = etcd.entries("/registry/example.com/")[f"/registry/example.com/{plural}/w0"]["value"]
        self.assertTrue(value.startswith(rb'{"apiVersion":"example.com/v1","color":"\u003cblue\u003e","kind":'), value)

        path = f"{DEFINITIONS}/{plural}.example.com"
        at_once(hubs, 40, lambda hub, number: hub.send("DELETE", path) if number == 20 else create(hub, number))
        eventually(lambda: hubs[1].send("GET", path)[0] == 404, "the definition is gone")
        self.assertEqual(etcd.entries("/registry/example.com/"), {})

    def test_the_endpoints_name_the_hubs_that_live(self):
        hubs = self.start_hubs(self.start_etcd(), 3)

        def addresses():
            endpoints = hubs[0].must("GET", "/api/v1/namespaces/default/endpoints/kubernetes")
            return [address["ip"] for address in endpoints["subsets"][0]["addresses"]]

        eventually(lambda: addresses() == ["10.0.0.1", "10.0.0.2", "10.0.0.3"], "all hubs are named")
        hubs[1].kill()
        hubs[2].process.terminate()
        self.assertEqual(hubs[2].process.wait(), 0)
        eventually(lambda: addresses() == ["10.0.0.1"], "one hub is left")

    def test_events_share_a_lease_and_end_with_it(self):
        etcd = self.start_etcd()
        first, second = self.start_hubs(etcd, 2)
        events = "/api/v1/namespaces/default/events"
        for number in range(150):  # more than a watch sends at once
            last = first.must("POST", events, named(f"e{number}", involvedObject={"namespace": "default"}))
        leases = {entry["lease"] for entry in etcd.entries("/registry/events/").values()}
        self.assertLess(len(leases), 5)
        watch = second.watch(events, revision_of(last))
        for lease in leases:
            self.assertEqual(etcd.must("POST", "/v3/lease/timetolive", {"ID": lease})["grantedTTL"], "3660")
            etcd.must("POST", "/v3/lease/revoke", {"ID": lease})
        deleted = {event["object"]["metadata"]["name"] for event in itertools.islice(watch, 150)}
        self.assertEqual(len(deleted), 150)
        first.must("POST", events, named("later", involvedObject={"namespace": "default"}))

    def test_compaction_by_one_hub_reaches_the_others(self):
        etcd = self.start_etcd()
        [other] = self.start_hubs(etcd, 1, "--etcd-compaction-interval=0")
        old = revision_of(other.must("POST", MAPS, named("a")))
        self.start_hubs(etcd, 1, "--etcd-compaction-interval=300ms")
        eventually(lambda: next(other.watch(MAPS, old - 1))["type"] == "ERROR", "the revision has expired")
        self.assertGreaterEqual(int(etcd.entries("compact_rev_key")["compact_rev_key"]["value"]), old)
        eventually(lambda: etcd.send("POST", "/v3/kv/range", {"key": encoded("x"), "revision": old - 1})[0] != 200,
                   "etcd is compacted")

    def test_prefix_and_encryption(self):
        etcd = self.start_etcd()
        keys = {name: {name: {"keys": [{"name": "k", "secret": encoded(name * 4)}]}} for name in ("aesgcm", "aescbc")}

        def start_with(*providers):
            path = pathlib.Path(self.folder, "-".join(providers))
            entry = {"resources": ["configmaps"], "providers": [keys[name] for name in providers]}
            path.write_text(json.dumps({"apiVersion": "apiserver.config.k8s.io/v1", "kind": "EncryptionConfiguration",
                                        "resources": [entry]}))
            return self.start_hubs(etcd, 1, "--etcd-prefix=mine/", f"--encryption-provider-config={path}")[0]

        def value():
            return etcd.entries("/mine/configmaps/default/")["/mine/configmaps/default/a"]["value"]

        old = start_with("aescbc")
        made = old.must("POST", MAPS, named("a", data={"word": "hidden"}))
        self.assertTrue(value().startswith(b"k8s:enc:aescbc:v1:k:") and b"hidden" not in value())
        self.assertEqual(etcd.entries("/registry/"), {})
        new = start_with("aesgcm", "aescbc")
        rewritten = new.must("PUT", f"{MAPS}/a", made)
        self.assertTrue(value().startswith(b"k8s:enc:aesgcm:v1:k:"))
        self.assertEqual(new.must("PUT", f"{MAPS}/a", rewritten), rewritten)
        code, status = old.send("GET", f"{MAPS}/a")
        self.assertEqual(code, 500)
        self.assertIn('encrypted with the aesgcm key "k"', status["message"])


if __name__ == "__main__":
    main()
