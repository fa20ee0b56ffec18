"""Installations and upgrades by the rules of Helm, Flux and Argo CD. KUBELOOP names the program.

The verdicts of Helm are recorded (helm_cases.py). Those of Flux and Argo CD follow from their source code.
"""
import json
import shutil
import unittest

from diagnosis_test import TESTS, Case, suite
from helm_cases import CASES, HOOK, NAMELESS, RECREATE, REVISED, SETTINGS, SPACE, IN_SPACE, TWICE, WIDE
from helm_cases import annotated, crd, job, queue, templates, thing, workload, write_chart

needs_helm = unittest.skipUnless(shutil.which("helm"), "helm is not in PATH")
ARGO = "argocd.argoproj.io/"
FLUX = "kustomize.toolkit.fluxcd.io/"
NEEDS_SETTINGS = {"envFrom": [{"configMapRef": {"name": "settings"}}]}
NEW_IMAGE = [job("migrate")], [job("migrate", "busybox:1.37")]


def source(path, manifest):
    return f"# Source: shop/{path}\n" + "".join(f"{key}: {json.dumps(value)}\n" for key, value in manifest.items())


def in_templates(*objects):
    return [source("templates/all.yaml", one) for one in objects]


class Deployments(Case):
    def words_for(self, versions):
        """A version is a list of objects, or of their texts."""
        words = []
        for number, objects in enumerate(versions):
            texts = [one if isinstance(one, str) else source("", one).split("\n", 1)[1] for one in objects]
            (self.root / f"v{number}.yaml").write_text("".join("---\n" + text for text in texts))
            words += ["--then", f"v{number}.yaml"]
        return words[1:]

    def found(self, tool, *versions, code=4):
        """The causes in the last diagnosis, but for notes, each with the state of its object."""
        words = [*self.words_for(versions), *(["--deployed-by", tool] if tool else [])]
        diagnosis = self.home.kubeloop_json("run", *words, code=code)["scenarios"][0]["steps"][-1]["diagnosis"]
        causes = [{**cause, "state": one["state"]} for one in diagnosis for cause in one["causes"] if cause["rule"] != "not-checked"]
        if 'kind: "Queue"' in (self.root / f"v{len(versions) - 1}.yaml").read_text().splitlines():
            self.assertEqual(causes.pop()["rule"], "no-workload")  # the versions with a Queue have nothing that runs
        return causes

    def passes(self, tool, *versions):
        self.assertEqual(self.found(tool, *versions, code=0), [])

    def fails(self, tool, *versions, rule, code=4, **parts):
        causes = self.found(tool, *versions, code=code)
        self.assertEqual([cause["rule"] for cause in causes], [rule], causes)
        for key, part in parts.items():
            self.assertIn(part, causes[0][key])
        return causes[0]


class Helm(Deployments):
    @needs_helm
    def test_the_verdicts_are_those_of_helm(self):
        for number, (name, (versions, *verdicts)) in suite.sample_of(list(enumerate(CASES.items())), 18):
            charts = [write_chart(self.root / f"{number}-{n}", version, n + 1) for n, version in enumerate(versions)]
            words = [word for chart in charts for word in ("--then", chart.name)][1:]
            for tool, succeeds in zip(("helm3", "helm4"), verdicts, strict=True):
                with self.subTest(name, tool=tool):
                    self.told("run", *words, "--deployed-by", tool, "--report=diagnosis", code=0 if succeeds else 4)

    @needs_helm
    def test_each_upgrade_has_the_next_revision_but_not_with_argo_cd(self):
        write_chart(self.root / "shop", templates(thing("ConfigMap", REVISED)), 1)
        self.home.run("helm", "package", "shop")
        words = ["run", "shop", "--then", "shop", "--then", "shop-1.0.0.tgz"]
        self.assertRegex(self.told(*words), "migrate-1.*migrate-2.*migrate-3")
        self.assertNotIn("migrate-2", self.told(*words, "--deployed-by=argocd"))

    @needs_helm
    def test_a_release_that_is_too_large_names_its_file(self):
        write_chart(self.root / "shop", CASES["a file of 1 MB"][0][0], 1)
        self.assertRegex(self.told("run", "shop", code=4), r"Too long.*shop/logo.png:1.*\.helmignore")
        self.told("run", "shop", "--deployed-by=argocd")

    def test_recreate_fails_only_on_the_server_and_the_remedy_works(self):
        old, new = in_templates(workload()), in_templates(RECREATE)
        self.fails(None, old, new, rule="deploy-tool", cause="server-side apply of Helm 4", remedy="sets spec.strategy.rollingUpdate")
        self.passes(None, old, in_templates(workload(strategy={"rollingUpdate": {"maxSurge": "25%"}})), new)
        for tool in ("helm3", "kubectl", "argocd"):
            self.passes(tool, old, new)
        for tool in ("flux", "flux,force", "kubectl,server-side", "argocd,server-side"):
            self.fails(tool, old, new, rule="deploy-tool")

    def test_no_room_to_surge_offers_recreate_only_where_it_works(self):
        versions = [in_templates(workload(replicas=3, container={"image": image, "ports": [{"containerPort": 80, "hostPort": 80}]}))
                    for image in ("nginx:1.26", "nginx:1.27")]
        self.fails("helm3", *versions, rule="no-room-to-surge", remedy="Recreate")
        self.assertEqual(self.fails("helm4", *versions, rule="no-room-to-surge")["remedy"], "set maxUnavailable to 1")

    def test_a_repeated_variable_is_an_error_or_a_warning(self):
        version = in_templates(workload(container=TWICE))
        self.fails("helm4", version, rule="repeated-entry", cause='two entries with the name "MODE"')
        self.fails("helm3", version, rule="repeated-entry", cause="Helm 3 accepts", code=0)

    def test_crds_are_installed_once_and_the_remedies_work(self):
        # Helm writes one comment for a whole file of crds/.
        old, new = ([source("crds/all.yaml", crd("Topic")), one, *in_templates(queue(size=size))]
                    for one, size in ((crd(), "small"), (WIDE, "large")))
        self.fails(None, old, new, rule="deploy-tool", cause="Helm 4 installs crds/ only once", remedy="shop/crds/all.yaml")
        self.passes(None, old, [WIDE], new)
        self.fails("flux", old, new, rule="deploy-tool", remedy="CreateReplace")
        for tool in ("flux,upgrade-crds", "argocd", "kubectl"):
            self.passes(tool, old, new)

    def test_a_kind_and_a_namespace_come_too_late(self):
        self.fails(None, in_templates(crd(), queue()), rule="deploy-tool", cause="no matches for kind", remedy="crds/")
        early = in_templates(SPACE, annotated(IN_SPACE, {HOOK: "pre-install"}))
        self.fails(None, early, rule="deploy-tool", cause="creates that Namespace only after this hook")
        self.passes("argocd", early)

    def test_a_hook_that_lacks_an_object_of_its_chart_is_told_the_order(self):
        hook = annotated(job("migrate", container=NEEDS_SETTINGS), {HOOK: "pre-install"})
        self.fails(None, in_templates(hook, SETTINGS), rule="missing-object", remedy="Helm 4 creates the ConfigMap settings only later")

    def test_a_conflict_can_be_forced(self):
        version = in_templates(*CASES["an aggregated role with empty rules"][0][0]["templates/all.yaml"])
        self.fails(None, version, version, rule="deploy-tool", remedy="--deployed-by helm4,force-conflicts")
        self.passes("helm4,force-conflicts", version, version)

    def test_a_dropped_namespace_that_is_in_use(self):
        self.fails(None, in_templates(SPACE, IN_SPACE), in_templates(IN_SPACE), rule="deleted-data", code=0)
        self.passes(None, in_templates(annotated(SPACE, {"helm.sh/resource-policy": "keep"}), IN_SPACE), in_templates(IN_SPACE))

    def test_a_rejected_secret_keeps_its_value(self):
        words = self.words_for([in_templates(thing("Secret", "key", stringData={"pin": 73194650281}))])
        self.assertNotIn("73194650281", self.told("run", *words, code=4))


class Flux(Deployments):
    def test_force_recreates(self):
        self.fails("flux", *NEW_IMAGE, rule="immutable-field", remedy=FLUX + "force: enabled")
        self.passes("flux,force", *NEW_IMAGE)
        self.passes(None, NEW_IMAGE[0], [annotated(NEW_IMAGE[1][0], {FLUX + "force": "Enabled"})])
        self.passes("flux,force", [workload()], [RECREATE])

    def test_an_object_that_is_only_created(self):
        self.passes("flux", NEW_IMAGE[0], [annotated(NEW_IMAGE[1][0], {FLUX + "ssa": "IfNotPresent"})])

    def test_prune(self):
        user = workload(container=NEEDS_SETTINGS)
        self.passes("flux", [SETTINGS, user], [user])
        self.fails("flux,prune", [SETTINGS, user], [user], rule="missing-object")
        self.passes("flux,prune", [annotated(SETTINGS, {FLUX + "prune": "disabled"}), user], [user])

    def test_what_a_kustomization_takes_and_what_it_does_not(self):
        self.passes("flux", [queue(), crd()])
        self.fails("flux", [workload(replica=2)], rule="unknown-field", remedy="replicas", code=0)
        self.fails("flux", [NAMELESS], rule="deploy-tool", cause="Flux fails on generateName")


class ArgoCd(Deployments):
    def test_a_presync_hook_runs_before_the_other_objects(self):
        hook = job("migrate", container=NEEDS_SETTINGS)
        for annotations in ({ARGO + "hook": "PreSync"}, {HOOK: "pre-upgrade"}):
            self.fails("argocd", [SETTINGS, annotated(hook, annotations)], rule="missing-object", state="PreSync hook: Argo CD")
        earlier = annotated(SETTINGS, {ARGO + "hook": "PreSync", ARGO + "sync-wave": "-1"})
        self.passes(None, [earlier, annotated(hook, {ARGO + "hook": "PreSync"})])
        for annotations in ({ARGO + "hook": "Sync"}, {ARGO + "hook": "PostSync", HOOK: "pre-install"}):
            self.passes("argocd", [SETTINGS, annotated(hook, annotations)])

    def test_a_wave_must_be_healthy_before_the_next(self):
        user = workload(container=NEEDS_SETTINGS)
        self.fails(None, [user, annotated(SETTINGS, {ARGO + "sync-wave": "1"})], rule="missing-object",
                   state="before the sync wave 1", remedy="an earlier sync wave")
        self.fails(None, [user, annotated(SETTINGS, {ARGO + "hook": "PostSync"})], rule="missing-object", state="PostSync")
        self.passes(None, [user, annotated(SETTINGS, {ARGO + "sync-wave": "-1"})])

    def test_hooks_that_no_sync_runs(self):
        hooks = [{ARGO + "hook": "Skip"}, {ARGO + "hook": "SyncFail"}, {ARGO + "hook": "PostDelete"}, {HOOK: "test"}]
        broken = [annotated(job(f"broken-{number}", container={"command": ["false"]}), hook) for number, hook in enumerate(hooks)]
        self.passes("argocd", [SETTINGS, broken[0], broken[3]])
        for hook in broken[1:3]:
            self.assertEqual(self.found("argocd", [SETTINGS, hook], code=4), [])  # it is left out
        invalid = annotated(job("invalid", container={"imagePullPolicy": "Sometimes"}), hooks[3])
        self.fails("argocd", [SETTINGS, invalid], rule="rejected-object")

    def test_delete_policies(self):
        def hooks(policy):
            return [[annotated(version[0], {ARGO + "hook": "Sync", **policy})] for version in NEW_IMAGE]
        for policy in ({}, {ARGO + "hook-delete-policy": "HookSucceeded"}, {HOOK + "-delete-policy": "hook-succeeded"}):
            self.passes(None, *hooks(policy))
        self.fails(None, *hooks({ARGO + "hook-delete-policy": "HookFailed"}), rule="immutable-field")

    def test_replace_and_force(self):
        def with_options(options):
            return NEW_IMAGE[0], [annotated(NEW_IMAGE[1][0], {ARGO + "sync-options": options})]
        self.fails("argocd", *NEW_IMAGE, rule="immutable-field", remedy="Force=true,Replace=true")
        self.fails(None, *with_options("Replace=true"), rule="immutable-field")
        for options in ("Force=true,Replace=true", "Force=true"):
            self.passes(None, *with_options(options))
        self.passes("argocd,server-side,replace", [workload()], [RECREATE])

    def test_generate_name_and_large_objects(self):
        self.passes(None, [annotated(NAMELESS, {ARGO + "hook": "PreSync"})])
        self.fails("argocd", [NAMELESS], rule="deploy-tool")
        large = thing("ConfigMap", "large", data={"a": "x" * 300_000})
        self.fails("argocd", [large], rule="deploy-tool", remedy="ServerSideApply=true")
        self.passes(None, [annotated(large, {ARGO + "sync-options": "ServerSideApply=true"})])


class Choice(Deployments):
    @needs_helm
    def test_in_a_repository_only_charts_are_installed_by_helm(self):
        write_chart(self.root / "apps/large", CASES["a file of 1 MB"][0][0], 1)
        (self.root / "apps/vendored").mkdir()
        (self.root / "apps/vendored/all.yaml").write_text("---\n".join(in_templates(crd(), queue(), workload())))
        told = self.told("run", "apps", code=4)
        self.assertIn("apps/large/logo.png", told)
        self.assertNotIn("no matches for kind", told)

    def test_the_option_comes_before_the_project_file(self):
        versions = in_templates(workload()), in_templates(RECREATE)
        (self.root / ".kubeloop.yaml").write_text((TESTS / "released/project-1-deployer.yaml").read_text())
        self.passes(None, *versions)
        self.fails("helm4", *versions, rule="deploy-tool")

    def test_a_wrong_tool_or_setting_is_refused(self):
        words = ["run", *self.words_for([[SETTINGS]])]
        for tool, message in (("helm", "the tools are kubectl, helm3"), ("helm4,force", "it has force-conflicts"), ("flux,", 'no setting ""')):
            self.assertIn(message, self.home.kubeloop(*words, "--deployed-by", tool, code=1, with_stderr=True))
        (self.root / ".kubeloop.yaml").write_text("deployedBy: argo")
        self.assertIn(".kubeloop.yaml:1:", self.home.kubeloop(*words, code=1, with_stderr=True))

    def test_a_saved_scenario_keeps_the_rules_and_one_without_a_tool_runs_as_before(self):
        # generateName makes the saved manifests inline, without Helm's comments.
        test = annotated(NAMELESS, {HOOK: "test"})
        versions = [[source("crds/all.yaml", one), *in_templates(queue(size=size), test)] for one, size in ((crd(), "small"), (WIDE, "large"))]
        for words in ([*self.words_for(versions), "--save", "saved.yaml"], ["saved.yaml"], [TESTS / "released/saved-upgrade-1.yaml"]):
            self.assertIn("installs crds/ only once", self.told("run", *words, code=4))
        steps = [step for one in (crd(), WIDE) for step in ({"apply": {"inline": [
            annotated(manifest, {"kubeloop.dev/chart": "shop"}) for manifest in (one, queue(), workload(container=TWICE))]}}, {"diagnose": {}})]
        (self.root / "old.json").write_text(json.dumps(thing("Scenario", "old", "kubeloop.dev/v1", spec={
            "times": ["virtual"], "applyMode": "kubectl", "restless": True, "steps": steps})))
        self.assertNotIn("repeated-entry", self.told("run", "old.json"))


if __name__ == "__main__":
    suite.main()
