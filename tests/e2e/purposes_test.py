"""Uses kubeloop once for each of its purposes: a pod on a cluster with kubectl, a lab, and the check of a scheduler.

These are the only tests of ./check that start daemons. tutorials_test.py explains the notation.
"""
from tutorials_test import Reader, commands_of, suite

POD = """
$ kubeloop up
...
$ kubectl create deployment web --image=nginx
deployment.apps/web created
$ kubectl rollout status deployment/web --timeout=2m
...
deployment "web" successfully rolled out
$ kubectl get pods -o wide --no-headers
web-... 1/1 ... Running ... node-...
"""
LAB = """
$ kubeloop lab start services-do-not-answer --seed 1 >task.md
...
$ eval "$(grep 'export KUBECONFIG=' task.md)"
$ kubeloop lab check    # exits with code 4
...
0 of 10 points
...
$ kubectl -n grocery set selector service storefront app=storefront
...
$ kubectl -n grocery patch service orders -p '{"spec":{"ports":[{"port":80,"targetPort":"http"}]}}'
service/orders patched
$ kubectl -n grocery wait endpoints/orders '--for=jsonpath={.subsets[0].ports[0].port}=9000' --timeout=2m
...
$ kubeloop lab check
...
10 of 10 points
...
"""
SCHEDULER = """
$ kubeloop sched check --cases 3
PASS: 3 cases...
$ cat > scheduler.yaml <<END
apiVersion: kubescheduler.config.k8s.io/v1
kind: KubeSchedulerConfiguration
profiles: [{plugins: {multiPoint: {disabled: [{name: TaintToleration}]}}}]
END
$ kubeloop sched check --cases 3 --scheduler-config scheduler.yaml    # exits with code 4
FAIL: a pod was bound illegally...
"""


class Purposes(Reader):
    def follow(self, transcript):
        commands = commands_of(f"```console{transcript}```")
        self.assertTrue(commands)
        self.run_commands(commands)

    def test_a_pod_passes_through_the_four_processes(self):
        self.follow(POD)

    def test_a_lab_earns_no_points_before_its_solution_and_all_after_it(self):
        self.follow(LAB)

    def test_sched_check_passes_the_default_scheduler_and_fails_one_without_a_filter(self):
        self.follow(SCHEDULER)


if __name__ == "__main__":
    suite.main()
