"""Draws the histories of tests/differential/controllers. Each family is a generator of steps."""
import dataclasses
import itertools
import random
import time
from functools import partial as step

import controller_steps as do
from controller_kubelets import ZONE

SELECTOR = {"matchLabels": {"app": do.NAME}}
IMAGES = ["app:0", "app:0", "app:1", "app:1", "app:2", "app:3", "app:missing", "app:unready"]
HPA, TAINT = "HorizontalPodAutoscaler", "example.com/reserved"
QUEUE = "metrics.kubeloop.dev/queue"


@dataclasses.dataclass(frozen=True)
class Setting:
    """Of the clusters of a family."""
    flags: tuple
    has_heartbeats: bool = False
    has_metrics: bool = False


PLAIN = Setting(("--node-monitor-grace-period=24h",))
MEASURED = Setting((*PLAIN.flags, "--horizontal-pod-autoscaler-sync-period=2s",
                    "--horizontal-pod-autoscaler-downscale-stabilization=3s"), has_metrics=True)
MONITORED = Setting((f"--node-monitor-grace-period={do.NODE_GRACE}s", "--node-monitor-period=1s",
                     "--node-eviction-rate=10"), has_heartbeats=True)


def template(app=do.NAME, image="app:0", **spec):
    container = {"name": "main", "image": image, "resources": {"requests": {"cpu": "100m", "memory": "100Mi"}}}
    return {"metadata": {"labels": {"app": app}},
            "spec": {"nodeSelector": {ZONE: "{room}"}, "containers": [container], **spec}}


class Draw(random.Random):
    def pick(self, *choices):
        return self.choice(choices)

    def maybe(self, **fields):
        """About half of the fields."""
        return {name: value for name, value in fields.items() if self.random() < 0.5}

    def weighted(self, *choices):
        """Of pairs of a weight and a step."""
        return self.choices([one for _, one in choices], [weight for weight, _ in choices])[0]

    def to_pod(self, *what, **more):
        return step(do.to_pod, what=self.choice(what), choice=self.randrange(420), **more)

    def mishap(self):
        return self.weighted((5, self.to_pod("delete", "delete, and it hangs", "evict", "exit", "release",
                                             "fail its probe", "fail its probe")), (1, step(do.heal)))

    def change(self, kind, **fields):
        """Of one of the fields."""
        return step(do.change, kind=kind, spec=dict([self.choice(list(fields.items()))]))

    def image(self, kind):
        return step(do.set_image, kind=kind, image=self.choice(IMAGES))

    def rollout_settings(self, deadline=3600):
        return {"minReadySeconds": self.choice([seconds for seconds in (0, 0, 1, 3000) if seconds < deadline]),
                "revisionHistoryLimit": self.randint(0, 2)}

    def lives(self, kind, spec, next_step):
        """Now and then the workload is deleted, and created again."""
        while True:
            yield step(do.create, kind=kind, spec=spec)
            yield next_step()
            while self.random() > 0.05:
                yield next_step()
            yield step(do.delete, kind=kind, propagation=self.pick("Orphan", "Orphan", "Foreground", "Background"))

    def deployment_strategy(self):
        surge, unavailable = self.pick((0, 1), (1, 0), (1, 1), (0, "40%"), ("25%", "25%"), (3, 2),
                                       ("100%", 0), (2, "10%"))
        rolling = {"type": "RollingUpdate", "rollingUpdate": {"maxSurge": surge, "maxUnavailable": unavailable}}
        return self.pick(rolling, rolling, rolling, {"type": "Recreate", "rollingUpdate": None})

    def deployments(self, deadline=3600):
        kind = "Deployment"
        spec = {"selector": SELECTOR, "template": template(), "replicas": self.randint(1, 6),
                "progressDeadlineSeconds": deadline, "strategy": self.deployment_strategy()}

        def settings():
            return self.rollout_settings(deadline)
        return self.lives(kind, spec | self.maybe(**settings()), lambda: self.weighted(
            (6, self.image(kind)), (4, self.change(kind, replicas=self.randint(0, 8))), (4, self.mishap()),
            (2, self.change(kind, paused=self.pick(True, False))),
            (2, self.change(kind, strategy=self.deployment_strategy(), **settings())),
            (1, step(do.annotate, kind=kind, key="kubernetes.io/change-cause", value=self.pick("this", "that")))))

    def stateful_sets(self):
        def settings():
            rolling = {"type": "RollingUpdate", "rollingUpdate": {"partition": self.pick(0, 0, 1, 2, 4)}}
            retention = {when: self.pick("Retain", "Delete") for when in ("whenDeleted", "whenScaled")}
            return {"updateStrategy": self.pick(rolling, rolling, {"type": "OnDelete", "rollingUpdate": None}),
                    "persistentVolumeClaimRetentionPolicy": retention, "ordinals": {"start": self.pick(0, 0, 1, 3)},
                    "minReadySeconds": self.rollout_settings()["minReadySeconds"]}
        kind = "StatefulSet"
        claim = {"metadata": {"name": "data"},
                 "spec": {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}
        spec = {"selector": SELECTOR, "template": template(), "replicas": self.randint(1, 4)} | self.maybe(
            podManagementPolicy="Parallel", volumeClaimTemplates=[claim], revisionHistoryLimit=self.randint(0, 1),
            **settings())
        return self.lives(kind, spec, lambda: self.weighted(
            (5, self.image(kind)), (4, self.change(kind, replicas=self.randint(0, 5))), (5, self.mishap()),
            (4, self.change(kind, **settings())),
            (1, step(do.delete, kind="PersistentVolumeClaim", propagation="Background",
                     name=f"data-web-{self.randint(0, 2)}"))))

    def daemon_sets(self):
        def settings():
            limits = dict(zip(self.sample(["maxSurge", "maxUnavailable"], 2), (0, self.pick(1, 1, 2, "30%", "100%"))))
            rolling = {"type": "RollingUpdate", "rollingUpdate": limits}
            return {"updateStrategy": self.pick(rolling, rolling, rolling, {"type": "OnDelete", "rollingUpdate": None}),
                    **self.rollout_settings()}

        def next_step():
            letter = self.choice("abcd")
            place = self.pick({"nodeSelector": {"disk": self.pick("ssd", None)}},
                              {"tolerations": self.pick([{"key": TAINT, "operator": "Exists"}], None)})
            taint = {"key": TAINT, "effect": self.pick("NoSchedule", "NoExecute")}
            # Kubernetes updates nodes in no order, so a rollout that stops halfway would differ by chance.
            return self.weighted(
                (5, step(do.set_image, kind=kind, image=f"app:{self.randint(0, 3)}")), (4, self.mishap()),
                (3, self.change(kind, **settings())), (2, self.change(kind, template={"spec": place})),
                (3, step(do.set_taint, letter=letter, taint=taint, is_set=self.random() < 0.7)),
                (2, step(do.change_node, letter=letter, metadata={"labels": {"disk": self.pick("ssd", "ssd", None)}})),
                (1, step(do.change_node, letter=letter, spec={"unschedulable": True})),
                (1, step(do.add_node, letter="d")))
        kind = "DaemonSet"
        return self.lives(kind, {"selector": SELECTOR, "template": template(), **self.maybe(**settings())}, next_step)

    def job_spec(self):
        spec = {"parallelism": self.randint(1, 4), "completions": self.randint(3, 7),
                "backoffLimit": self.pick(1, 3, 6)}
        actions = ["FailJob", "Ignore", "Count"]
        if self.random() < 0.5:
            rule = self.pick({"succeededCount": 2}, {"succeededIndexes": "0,2"},
                             {"succeededIndexes": "1-2", "succeededCount": 1})
            spec |= {"completionMode": "Indexed"} | self.maybe(backoffLimitPerIndex=self.randint(0, 1),
                                                               successPolicy={"rules": [rule]})
        elif self.random() < 0.3:
            del spec["completions"]
        if "backoffLimitPerIndex" in spec:
            spec |= self.maybe(maxFailedIndexes=self.randint(0, 2))
            actions.append("FailIndex")
        rules = [{"action": self.choice(actions), "onExitCodes": {"operator": self.pick("In", "NotIn"), "values": [3]}},
                 {"action": self.choice(actions), "onPodConditions": [{"type": "DisruptionTarget"}]}]
        spec |= self.maybe(podFailurePolicy={"rules": self.sample(rules, self.randint(1, 2))},
                           podReplacementPolicy="Failed")
        may_restart = not spec.keys() & {"podFailurePolicy", "backoffLimitPerIndex"}
        return spec | {"template": template(restartPolicy=self.pick("Never", "OnFailure") if may_restart else "Never")}

    def jobs(self, **more):
        def next_step():
            size = self.randint(0, 5)
            return self.weighted(
                (5, self.to_pod("exit", exit_code=0)), (4, self.to_pod("exit", exit_code=self.pick(1, 3))),
                (3, self.to_pod("delete", "delete, and it hangs", "evict", "fail its probe")), (1, step(do.heal)),
                (3, self.change("Job", suspend=self.pick(True, False, False))),
                (2, self.change("Job", parallelism=size)),
                (1, step(do.change, kind="Job", spec={"parallelism": size, "completions": size})))
        return self.lives("Job", self.job_spec() | more, next_step)

    def deadlines(self):
        """Of progress, of a Job's run, and of a finished Job. Each ends within the quiet after a step."""
        if self.random() < 0.6:
            yield from self.deployments(deadline=4)
        ttl = self.maybe(ttlSecondsAfterFinished=self.pick(0, 3))
        for one in self.jobs(**ttl, **self.maybe(suspend=True), activeDeadlineSeconds=self.pick(4, 3000, 3000, 3000)):
            yield one
            if self.random() < 0.25:
                yield self.change("Job", activeDeadlineSeconds=4, ttlSecondsAfterFinished=3)

    def cron_jobs(self):
        """A daily schedule moves through the last three hours, so that each move makes a time due."""
        def settings():
            return {"concurrencyPolicy": self.pick("Allow", "Forbid", "Replace"), "suspend": self.random() < 0.25,
                    "startingDeadlineSeconds": self.pick(None, 600, 9000, 100_000),
                    "successfulJobsHistoryLimit": self.randint(0, 2), "failedJobsHistoryLimit": self.randint(0, 1)}

        def move(minute):
            return step(do.schedule_daily, minute=minute, zone=self.choice(list(do.ZONE_OFFSETS)))
        kind, now = "CronJob", int(time.time() // 60)
        job = {"metadata": {"labels": {"team": "a"}, "annotations": {"note": "b"}},
               "spec": {"backoffLimit": 0, "template": template(restartPolicy="Never")}}
        yield step(do.create, kind=kind, spec={"schedule": f"0 {(now // 60 + 12) % 24} * * *", "jobTemplate": job,
                                               **self.maybe(**settings())})
        yield step(do.set_last_schedule, minute=now - 190)
        minute = now - 180
        yield move(minute)
        for number in itertools.count():
            if self.random() < 0.35:
                minute += 12
                yield move(minute)
            elif number == 7 and self.random() < 0.5:
                yield move(minute := int(time.time() // 60) + 1)
                return
            else:
                yield self.weighted(
                    (6, self.to_pod("exit", exit_code=self.pick(0, 0, 1))), (4, self.change(kind, **settings())),
                    (1, step(do.run_by_hand, name=f"manual{number}")),
                    (1, step(do.set_last_schedule, minute=now - self.pick(190, 200 * 24 * 60))),
                    (2, step(do.delete_job, choice=self.randrange(12),
                             propagation=self.pick("Background", "Foreground"))))

    def metric(self):
        share = {"type": "Utilization", "averageUtilization": self.pick(50, 80, 150)}
        average = {"type": "AverageValue", "averageValue": "60m"}
        queue = self.pick({"type": "AverageValue", "averageValue": "5"}, {"type": "Value", "value": "12"})
        return self.weighted(
            (4, {"type": "Resource", "resource": {"name": "cpu", "target": self.pick(share, share, average)}}),
            (1, {"type": "Resource", "resource": {"name": "memory", "target": share}}),
            (1, {"type": "ContainerResource", "containerResource": {
                "name": "cpu", "container": self.pick("main", "main", "absent"), "target": share}}),
            (2, {"type": "External", "external": {"metric": {"name": "queue"}, "target": queue}}))

    def scaling_rules(self):
        """A window or period ends within the quiet after a step, or outlasts the history."""
        policies = [{"type": "Pods", "value": self.randint(1, 3), "periodSeconds": self.pick(1, 1800)},
                    {"type": "Percent", "value": self.pick(30, 50, 100), "periodSeconds": self.pick(1, 1800)}]
        return {"policies": self.sample(policies, self.randint(1, 2)),
                "selectPolicy": self.pick("Max", "Max", "Min", "Min", "Disabled"),
                **self.maybe(stabilizationWindowSeconds=self.pick(0, 3, 1800))}

    def autoscalers(self):
        def settings():
            return {"minReplicas": self.randint(1, 3), "maxReplicas": self.randint(3, 9),
                    "metrics": [self.metric() for _ in range(self.pick(1, 1, 2))]}

        def load():
            return step(do.set_load, each=self.pick(0, 0, 0, 20, 53, 200), shared=self.pick(0, 60, 160, 250, 420))
        kind = self.pick("Deployment", "Deployment", "StatefulSet")
        yield step(do.create, kind="ConfigMap", spec=None, annotations={QUEUE: "12"})
        yield step(do.create, kind=kind,
                   spec={"selector": SELECTOR, "template": template(), "replicas": self.randint(1, 4)})
        yield load()
        target = {"apiVersion": "apps/v1", "kind": kind, "name": do.NAME}
        behavior = self.maybe(behavior={"scaleUp": self.scaling_rules(), "scaleDown": self.scaling_rules()})
        yield from self.lives(HPA, {"scaleTargetRef": target, **settings(), **behavior}, lambda: self.weighted(
            (7, load()), (3, self.change(HPA, **settings())), (2, self.change(kind, replicas=self.pick(0, 1, 5, 10))),
            (3, step(do.annotate, kind="ConfigMap", key=QUEUE, value=self.pick(None, "0", "7", "13", "31"))),
            (3, self.to_pod("fail its probe", "hide metrics")), (1, step(do.heal))))

    def nodes(self):
        """Three failed nodes of the four in a zone stop its evictions, and four do not.

        They fail one at a time: Kubernetes taints nodes while it is still counting them.
        """
        def tolerant(app):
            return template(app, tolerations=[
                {"key": key, "operator": "Exists", "effect": "NoExecute",
                 **self.pick({}, *[{"tolerationSeconds": 2}] * 3)}
                for key in ("node.kubernetes.io/unreachable", "node.kubernetes.io/not-ready", TAINT)
                if self.random() < 0.8])
        for kind in self.sample(["Deployment", "StatefulSet", "DaemonSet"], 2):
            size = {} if kind == "DaemonSet" else {"replicas": self.randint(2, 4)}
            yield step(do.create, kind=kind, name=kind.lower(), spec={
                "selector": {"matchLabels": {"app": kind}}, "template": tolerant(kind), **size})
        for failing in "abcdabc":
            letter, pressure = self.choice("abcd"), self.pick("MemoryPressure", "DiskPressure", "NetworkUnavailable")
            taint = {"key": TAINT, "effect": "NoExecute"}
            yield self.weighted(
                (8, step(do.silence_node, letter=failing)), (5, step(do.add_node, letter=letter)),
                (6, step(do.report_node, letter=failing, condition="Ready", status="False")),
                (2, step(do.report_node, letter=letter, condition=pressure, status="True")),
                (3, step(do.set_taint, letter=letter, taint=taint, is_set=self.random() < 0.7)),
                (1, step(do.change_node, letter=letter, spec={"unschedulable": True})),
                (2, step(do.put_out_of_service, letter=letter)))
        if self.random() < 0.25:
            yield step(do.delete_node, letter=self.choice("abcd"))


@dataclasses.dataclass(frozen=True)
class Family:
    name: str  # of its method of Draw
    quiet: float  # seconds without a write after which no timer is left
    nodes: str = "a"  # on one node, it does not matter which of two equal pods a controller deletes
    setting: Setting = PLAIN

    def steps(self, seed):
        return itertools.islice(getattr(Draw(seed), self.name)(), 12)


FAMILIES = [Family("deployments", 2.5), Family("stateful_sets", 2.5), Family("daemon_sets", 2.5, "abc"),
            Family("jobs", 2.5), Family("cron_jobs", 2.5), Family("autoscalers", 6.5, setting=MEASURED),
            Family("nodes", 5, "abcd", MONITORED), Family("deadlines", 6.5)]
