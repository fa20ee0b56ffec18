"""Stories say what their scenario is meant to show, and who has done it. KUBELOOP names the program."""
import contextlib
import json
import os
import pathlib
import pty
import re
import subprocess
import tempfile
import termios
import unittest

LONG_FORMS = pathlib.Path(__file__).resolve().parents[1] / "simulation/scenarios/long"


def story(*words):
    command = [os.environ["KUBELOOP"], "run", "--time", "virtual", *map(str, words)]
    return " ".join(subprocess.check_output(command, text=True).split())


def story_of_steps(steps, *options):
    """The scenario has no question and no setup, like one that a new user writes."""
    with tempfile.NamedTemporaryFile("w", suffix=".yaml") as file:
        json.dump({"apiVersion": "kubeloop.dev/v1", "kind": "Scenario", "metadata": {"name": "mine"},
                   "spec": {"applyMode": "kubectl", "times": ["virtual"], "steps": steps}}, file)
        file.flush()
        return story(file.name, *options)


def on_terminal(columns, *words, **environment):
    reader, writer = pty.openpty()
    termios.tcsetwinsize(writer, (50, columns))
    variables = {name: value for name, value in os.environ.items() if name not in ("NO_COLOR", "COLUMNS")}
    command = [os.environ["KUBELOOP"], "run", "--time", "virtual", *words]
    with subprocess.Popen(command, stdout=writer, env=variables | {"TERM": "xterm"} | environment):
        os.close(writer)
        output = b""
        with contextlib.suppress(OSError):  # the end of a terminal
            while chunk := os.read(reader, 4096):
                output += chunk
    os.close(reader)
    return output.decode()


def pod(container, **spec):
    return {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "web"},
            "spec": {"containers": [{"name": "main", "image": "nginx:1.27"} | container]} | spec}


READY = {"wait": {"object": "pod/default/web", "condition": "Ready", "within": "2m"}}


def deployment(replicas, image):
    template = {"metadata": {"labels": {"app": "shop"}}, "spec": {"containers": [{"name": "main", "image": image}]}}
    return {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "shop"},
            "spec": {"replicas": replicas, "selector": {"matchLabels": {"app": "shop"}}, "template": template}}


class Stories(unittest.TestCase):
    def test_only_the_run_after_the_suspension_follows_missed_ones(self):
        before, after = story("cron-job").split("spec.suspend true -> false")
        self.assertNotIn("have come due", before)
        self.assertIn("have come due without a Job, and only the last one starts", after)

    def test_a_partition_holds_pods_back(self):
        self.assertRegex(story(LONG_FORMS / "stateful-set.yaml"), "partition 2 keeps the lower ordinals .*partition 2 -> 0")

    def test_a_release_and_a_late_eviction(self):
        budget = {"apiVersion": "policy/v1", "kind": "PodDisruptionBudget", "metadata": {"name": "shop"},
                  "spec": {"maxUnavailable": 1, "selector": {"matchLabels": {"app": "shop"}}}}
        steps = [{"apply": deployment(1, "redis:7")}, {"apply": budget}, {"sleep": "12m5s"},
                 {"apply": deployment(3, "redis:8")}, {"sleep": "83m"}, {"drain": {"node": "node-1", "within": "3m"}}]
        text = story_of_steps(steps)
        self.assertRegex(text, "0.0s The user scales the Deployment shop from 1 to 3, .* redis:7 -> redis:8")
        self.assertRegex(text, r"1h23m\d\ds .* The API server counts an eviction against the PodDisruptionBudget shop")
        self.assertNotIn("The user reports", text)

    def test_the_setup_is_summed_up_and_a_stop_has_its_signals(self):
        container = {"image": "busybox:1.36", "command": ["sleep", "3600"],
                     "lifecycle": {"preStop": {"sleep": {"seconds": 15}}}}
        text = story_of_steps([{"apply": pod(container)}, READY, {"delete": {"object": "pod/default/web"}},
                               {"sleep": "1m"}])
        self.assertRegex(text, r"Given: the pod web .* 0.0s The user deletes the pod web, .* grace period of 30s\. "
                               r"0.8s The kubelet .* preStop hook .* takes 15s, .* 15.8s It sends SIGTERM .* "
                               "30.8s It kills .* SIGKILL")
        self.assertNotIn("authenticates", text)

    def test_what_does_not_happen_is_told(self):
        ready = {"wait": {"object": "deployment/default/shop", "condition": "Available", "within": "2m"}}
        given = [{"apply": deployment(1, "nginx:1.27")}, ready]
        labelled = story_of_steps([*given, {"kubectl": "label deployment shop team=a"}, {"sleep": "20s"}])
        self.assertIn("starts no rollout, because the pod template is unchanged", labelled)
        orphaned = story_of_steps([*given, {"kubectl": "delete deployment shop --cascade=orphan"}, {"sleep": "20s"}])
        self.assertRegex(orphaned, "garbage collector .*orphan")

    def test_the_setup_is_told_as_it_was_before_the_first_step(self):
        given, told = story("namespace-goes-away").split("Given:")[1].split("0.0s", 1)
        self.assertNotIn("Terminating", given)
        self.assertIn("Terminating", told)

    def test_rules_that_nobody_has_written_down_are_named(self):
        self.assertIn("the stabilization window of 60s", story("autoscaling").split("Answer:")[0])
        self.assertIn("keeps the static pod web-node-1 running", story("static-pods-belong-to-their-node"))
        rolled_out = {"kubectl": "rollout status deployment/shop"}
        stuck = story_of_steps([{"apply": deployment(6, "nginx:1.27")}, rolled_out,
                                {"kubectl": "set image deployment/shop main=nginx:1.72"}, {"sleep": "2m"}])
        self.assertIn("may run up to 8 pods, and must keep 5 available: maxSurge 25% of 6 is rounded up", stuck)
        self.assertIn("waits on the Deployment shop", stuck)
        self.assertNotIn("That lasts", stuck)  # it is not over

    def test_a_wait_that_is_cut_short_is_not_told_as_fulfilled(self):
        text = story("bad-rollout-is-not-undone")
        self.assertIn("3 pods are available and maxUnavailable 1 requires 3", text)
        self.assertRegex(story("bad-rollout-and-undo"), r"That is still so 2\ds later, when the Deployment is changed")
        self.assertNotIn("That lasts", text)
        self.assertIn("pull the image nginx:1.72 for", text)
        self.assertRegex(story("deployment-rollout"), r"still lacks 1 available pod[^.]*\. That lasts \d")

    def test_a_rollout_tells_no_step_that_only_obeys(self):
        text = story("rollout-keeps-its-limits")
        self.assertEqual((text.count("controller creates the pod"), text.count("controller creates 3 pods")), (0, 1))
        self.assertNotIn("from the API", text)
        self.assertEqual(story("bad-rollout-is-not-undone").count("waits 10s before the next attempt"), 1)

    def test_a_rollout_shows_the_new_pod_join_the_service(self):
        self.assertRegex(story("deployment-rollout"), r"adds web-\S+ to the Service web")

    def test_the_loss_of_one_of_several_processes_says_how_many_are_needed(self):
        self.assertIn("kills etcd-1, one of 3 members; etcd works while a majority of 2 runs", story("high-availability"))

    def test_an_error_of_kubectl_itself_is_shown_although_it_has_written(self):
        text = story_of_steps([{"apply": pod({}, nodeName="node-1")}, READY,
                               {"kubectl": {"command": "drain node-1", "exitCode": 1}}])
        self.assertRegex(text, "kubectl prints.*node-1 cordoned.*declare no controller")

    def test_the_end_names_pvcs_without_a_pod_and_services_without_an_endpoint(self):
        claim = {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "data"},
                 "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}
        web = pod({}, volumes=[{"name": "data", "persistentVolumeClaim": {"claimName": "data"}}])
        web["metadata"]["labels"] = {"app": "web"}
        steps = [{"apply": claim}, {"apply": web}, {"kubectl": "expose pod web --port=80"}, READY, {"sleep": "5s"}]
        self.assertIn("In the end, the pod web is Running and Ready.", story_of_steps(steps))
        ending = story_of_steps([*steps, {"kubectl": "delete pod web"}, {"sleep": "5s"}]).split("In the end")[1]
        self.assertIn("the Service web has no ready endpoint; the PVC data remains Bound", ending)

    def test_the_endpoints_of_all_slices_of_a_service_count(self):
        rolled_out = {"wait": {"object": "deployment/web", "rolledOut": True, "within": "5m"}}
        told = story_of_steps([{"kubectl": "create deployment web --image=nginx:1.27 --replicas=150"}, rolled_out,
                               {"kubectl": "expose deployment web --port=80"}, {"sleep": "1m"},
                               {"kubectl": "scale deployment web --replicas=120"}, {"sleep": "1m"}])
        counts = re.findall(r"(\d+) ready endpoints", told)
        self.assertEqual((counts[0], counts[-1]), ("150", "120"), told)

    def test_an_unready_pod_in_a_slice_of_its_own_is_named_beside_the_ready_ones(self):
        def serving(name, port, **container):
            one = pod({"ports": [{"name": "http", "containerPort": port}]} | container)
            return {"apply": one | {"metadata": {"name": name, "labels": {"app": "web"}}}}

        told = story_of_steps([serving("web", 80), READY, {"kubectl": "expose pod web --port=80 --target-port=http"},
                               {"sleep": "10s"}, serving("late", 81, readinessProbe={"exec": {"command": ["false"]}}),
                               {"sleep": "20s"}])
        self.assertIn("lists late as not ready for the Service web, which has 1 ready endpoint", told)

    def test_what_admission_adds_is_not_told_as_the_users(self):
        limits = {"apiVersion": "v1", "kind": "LimitRange", "metadata": {"name": "a"},
                  "spec": {"limits": [{"type": "Container", "default": {"cpu": "1"}}]}}
        text = story_of_steps([{"apply": limits}, {"kubectl": "create quota a --hard=pods=1"}, {"sleep": "5s"},
                               {"kubectl": "run a --image=nginx"},
                               {"kubectl": {"command": "run b --image=nginx", "exitCode": 1}}])
        self.assertRegex(text, r"the pod a \(after admission: .*exceeded quota.*had changed that request before")
        self.assertNotIn("kubectl prints", text)

    def test_a_namespace_with_a_foreign_finalizer_is_stuck_and_no_violation(self):
        space = {"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "a"}, "spec": {"finalizers": ["a.io/b"]}}
        text = story_of_steps([{"apply": space}, {"delete": {"object": "namespace/a"}}, {"sleep": "10m"}])
        self.assertIn("a.io/b in spec.finalizers is not its own: the namespace stays Terminating", text)
        self.assertIn("spec.finalizers loses [kubernetes]", text)

    def test_a_job_says_what_counts_against_its_backoff_limit(self):
        for policy, words in (("Never", "3 pods have failed, and backoffLimit 2 allows"),
                              ("OnFailure", "each restart counts against backoffLimit 2")):
            template = {"spec": pod({"image": "busybox:1.36", "command": ["false"]}, restartPolicy=policy)["spec"]}
            job = {"apiVersion": "batch/v1", "kind": "Job", "metadata": {"name": "a"},
                   "spec": {"backoffLimit": 2, "template": template}}
            self.assertIn(words, story_of_steps([{"apply": job}, {"sleep": "5m"}]))

    def test_overlapping_runs_of_a_cron_job_are_told_in_their_order(self):
        create = {"kubectl": "create cronjob a --image=busybox:1.36 --schedule='*/10 * * * *' -- sleep 900"}
        text = story_of_steps([create, {"sleep": "36m"}])
        self.assertIn("concurrencyPolicy Allow lets it run beside 1 earlier Job", text)
        self.assertNotIn("Complete", text.split("finish with exit code 0")[0])

    def test_a_service_that_loses_its_selector_keeps_its_endpoints(self):
        text = story_of_steps([{"kubectl": "run web --image=nginx --port=80 --expose"}, READY, {"sleep": "5s"},
                               {"kubectl": "patch service web -p 'spec: {selector: null}'"}, {"sleep": "5s"}])
        self.assertRegex(text, "leaves the endpoints of the Service web as they are.*copies the Endpoints of the Service")

    def test_a_manifest_that_is_applied_again_is_named_as_the_cause(self):
        apply = {"apply": deployment(2, "nginx:1.27")}
        text = story_of_steps([apply, {"kubectl": "scale deployment shop --replicas=4"}, {"sleep": "1h"}, apply])
        self.assertRegex(text, r"1h00m0\ds The user applies the same manifests again.*from 4 to 2")

    def test_an_autoscaler_says_that_it_tolerates_a_difference(self):
        shop = deployment(2, "nginx:1.27")
        shop["spec"]["template"]["metadata"]["annotations"] = {"kubeloop.dev/cpu": "54m"}
        shop["spec"]["template"]["spec"]["containers"][0]["resources"] = {"requests": {"cpu": "100m"}}
        text = story_of_steps([{"apply": shop}, {"kubectl": "autoscale deployment shop --max=9 --cpu-percent=50"},
                               {"sleep": "5m"}])
        self.assertIn("the metric is 108% of its target, which is within the tolerance", text)

    def test_the_scheduler_says_what_it_adds_up(self):
        text = story_of_steps([{"apply": pod({"resources": {"requests": {"cpu": "64"}}})}, {"sleep": "20s"}])
        self.assertIn("has 4 allocatable. It adds up the pods' requests, not their limits", text)

    def test_a_request_that_fits_an_empty_node_names_what_takes_the_room(self):
        large = deployment(4, "nginx:1.27")
        large["spec"]["template"]["spec"]["containers"][0]["resources"] = {"requests": {"cpu": "3"}}
        text = story_of_steps([{"apply": {"inline": large}}, {"sleep": "20s"}])
        self.assertIn("4 allocatable, of which its pods leave too little: one of them requests as much", text)

    def test_a_claim_takes_a_larger_volume_whole(self):
        kind = {"storageClassName": "manual", "accessModes": ["ReadWriteOnce"]}
        volume = {"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": "disk"},
                  "spec": kind | {"capacity": {"storage": "1Gi"}, "hostPath": {"path": "/data"}}}
        claim = {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "data"},
                 "spec": kind | {"resources": {"requests": {"storage": "500Mi"}}}}
        text = story_of_steps([{"apply": volume}, {"apply": claim}, {"sleep": "20s"}])
        self.assertIn("the 500Mi that the PVC requests; the PVC gets all 1Gi", text)

    def test_a_reason_is_true_of_all_objects_in_its_sentence(self):
        agent = deployment(1, "nginx:1.27") | {"kind": "DaemonSet"}
        del agent["spec"]["replicas"]
        text = story_of_steps([{"apply": agent}, {"sleep": "20s"}])
        self.assertRegex(text, r"creates (3 pods|the pods [^.]* and \S+)\. ")
        self.assertNotIn("suits the DaemonSet", text)

    def test_a_pull_keeps_its_image_when_the_pod_gets_another(self):
        steps = [{"apply": pod({})}, {"sleep": "1s"}, {"kubectl": "set image pod/web main=redis:8"}, READY]
        self.assertRegex(story_of_steps(steps, "--raw"), "image nginx:1.27 is pulled.*image redis:8 is pulled")

    def test_the_journey_has_every_station_and_marks_what_is_not_simulated(self):
        text = story("-vv", "--", "kubectl", "create", "deployment", "web", "--image=nginx")
        self.assertRegex(text, "kubeconfig.*discovery.*POST /apis/apps/v1/namespaces/default/deployments.*"
                               "/registry/deployments/default/web.*Deployment controller.*ReplicaSet controller.*"
                               r"binds.*\*That is the CRI call RunPodSandbox.*pause container.*\*The runtime calls "
                               r"the CNI plugin.*kube-proxy and DNS.*\* As Kubernetes does it")
        self.assertIn("the user creates the Deployment web", text)
        self.assertNotIn("*kubectl", text)

    def test_a_request_is_told_before_its_result(self):
        self.assertRegex(story("deployment-rollout", "-v"),
                         "asks the API server to .*stores the change.*In short, the user changes the Deployment web.*"
                         "sees that the Deployment web has changed.*may run up to 4 pods")

    def test_several_kubelets_share_a_sentence(self):
        shop = deployment(2, "nginx:1.27")
        shop["spec"]["template"]["spec"]["initContainers"] = [{"name": "first", "image": "busybox:1.36", "command": ["true"]}]
        self.assertRegex(story_of_steps([{"apply": shop}, {"sleep": "20s"}]), "The kubelets of [^.]* have the runtime start")

    def test_a_terminal_gets_colour_and_its_width(self):
        text = on_terminal(70, "graceful-deletion")
        self.assertIn("\x1b[", text)
        widths = [len(line) for line in re.sub("\x1b\\[[0-9;]*m", "", text).splitlines()]
        self.assertIn(max(widths), range(60, 71))
        self.assertNotIn("\x1b[", on_terminal(70, "graceful-deletion", NO_COLOR="1"))


if __name__ == "__main__":
    unittest.main()
