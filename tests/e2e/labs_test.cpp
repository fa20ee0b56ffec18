// Takes labs as learners and teachers do, with real processes and kubectl: the handover from virtual time, several labs
// side by side, work on nodes, an exam, the results of a class, and the errors of `lab lint`.
#include <doctest/doctest.h>

#include "tests/e2e/learner.hpp"

namespace kubeloop::tests {
namespace {

TEST_CASE("after the handover, pods have the ages, restarts, back-offs, logs, variables and files of the virtual run") {
  const Learner learner;
  if (!learner.has_kubectl()) return;
  learner.expect(R"(enter handover; sleep 5; kubectl get pods; kubectl get events | grep 'Scheduled.*counter'
    kubectl logs crash --previous; kubectl exec counter -- sh -c 'cat /data/file /tmp/file; echo $COLOUR'
    kubectl logs counter | sed -n '1p;$p'; kubectl logs counter | uniq -d | wc -l)",
                 "counter +1/1 +Running +0 +1[789]m\ncrash +0/1 +CrashLoopBackOff +8 \\(\\S+ ago\\) +1[789]m\n"
                 "typo +0/1 +ImagePullBackOff +0 +1[789]m\nwrong +0/1 +CrashLoopBackOff +8 .*\n"
                 "1[789]m .*\ndying\none\ntwo\nteal\n1\n5\\d\\d\n0\n");
}

TEST_CASE("three labs run side by side, and the user's kubeconfig stays as it is") {
  const Learner learner;
  if (!learner.has_kubectl()) return;
  learner.expect(R"(mkdir .kube mine; echo untouched > .kube/config
    for id in a b c; do short_lab mine/$id; (MORE=mine; enter $id; kubectl create configmap of-$id) &
    done; wait
    kubeloop lab check)",
                 "several labs are running; add the one you mean: a, b, c");
  const std::string in_b = "eval $(kubeloop lab task b | grep export); ";
  learner.expect(in_b + "kubectl get configmaps -o name | grep of-", "^configmap/of-b\n$");
  learner.expect(in_b +
                     "kubeloop lab hint; kubeloop lab check --watch > seen & until [ -s seen ]; do sleep 0.1; done; "
                     "kubectl create configmap done; wait $!; echo code $?; cat seen",
                 "code 0\n ✗ There is no ConfigMap done.[^]* ✓ It exists[^]*9 of 10 points .1 deducted for a hint");
  learner.expect(in_b + "kubectl delete cm paint; kubectl create cm paint; kubeloop lab check",
                 "0 of 10 points: a broken constraint");
  learner.expect(in_b + "kubeloop lab reset; kubectl get cm done; kubeloop lab check", "NotFound[^]*✓ Constraint");
  learner.expect(
      "kubeloop lab stop a; kubeloop lab check c; kubeloop lab list --labs mine | grep 'A past'; cat .kube/config",
      "\n0 of 10 points[^]*a .* -\nb .* 90% \\(running\\)\nc .* 0% \\(running\\)\nuntouched\n$");
}

TEST_CASE("an exam names what it does not cover, gives no hints, and ends with a result for the teacher") {
  const Learner learner;
  if (!learner.has_kubectl()) return;
  learner.expect(
      "mkdir few; cp $LABS/tracks.yaml few; short_lab few/handover; short_lab few/second; KUBELOOP_LABS=few "
      "kubeloop exam start --track cka",
      "only 2 labs[^]*no labs yet: Storage");
  learner.expect(
      "eval $(kubeloop exam task 1 | grep export); kubeloop lab hint; kubectl create cm done; kubeloop exam flag 2; "
      "kubeloop exam status",
      "an exam has no checks[^]*opened\n.*new, flagged\n");
  learner.run(R"(kill -9 $(grep -o '"pid": *[0-9]*' state/exam-1/cluster.json | tr -cd '0-9\n'))");  // a reboot
  learner.expect("mkdir class; kubeloop exam finish --learner ada --report json=class/ada.json; echo code $?; ls state",
                 "50 % in .*: not passed[^]*code 4\nbest-results\nbuilt-in.\\w+\nexam.reviews\nlab.history\n"
                 "past-exams.json\n$");
  learner.expect("sed s/ada/bob/ class/ada.json > class/bob.json; kubeloop lab results class",
                 "bob.json is left out: its checksum is wrong[^]*ada +50%");
}

TEST_CASE("an exam shows the titles, the ids and the debriefs of its labs only in its result") {
  const Learner learner;
  if (!learner.has_kubectl()) return;
  const auto during = learner.run(R"(mkdir few; cp -r $LABS/tracks.yaml $MORE/on-nodes few
    cp -r few/on-nodes few/needy; echo 'needs: [no-such-program]' >> few/needy/lab.yaml
    KUBELOOP_LABS=few kubeloop exam start --track cks; kubeloop exam status -o json; kubeloop exam task 1 | tee task
    eval $(grep export task); kubeloop lab reset; kubeloop lab task; kubeloop lab answer 1 a; kubeloop lab check
    kubectl config view; kubeloop clusters; bash $MORE/on-nodes/solution.sh)");
  CHECK_MESSAGE(contains(during.all(), "only 1 labs[^]*# Task 1 of 1 .*\n\nPaint the node[^]*labeled"), during.all());
  CHECK_MESSAGE(!contains(during.all(), "[Oo]n.nodes"), during.all());
  learner.expect(
      "kubeloop exam finish",
      "Task 1: On nodes .on-nodes.\n\n    Paint the node[^]*10 of 10 points\nTime taken: .*\n\nA solution:\n"
      "[^]*\n\n    It was red[^]*: passed .pass mark: 67");
  learner.expect("kubeloop lab start needy --labs few", "needs no-such-program, which is not in your PATH");
  learner.expect("kubeloop lab lint few/needy --allow-host-access; echo code $?",
                 "^few/needy: skipped: needs no-such-program\ncode 0");
}

TEST_CASE("a prediction is not called wrong before the play") {
  const Learner learner;
  if (!learner.has_kubectl()) return;
  learner.run("enter predict-a-start; kubeloop lab solution | grep 'lab answer' | bash");
  const std::string before = learner.run("kubeloop lab check").all();
  CHECK_MESSAGE(contains(before, "^ \\? Question 1 is not graded yet.\n   .answered; "), before);
  CHECK_MESSAGE(!before.contains("✗"), before);
  learner.expect("kubeloop lab play; kubeloop lab check", " ✓ Question 1[^]*Solved");
}

TEST_CASE("a reset prepares the nodes again, and a script that fails there ends the start") {
  const Learner learner;
  if (!learner.has_kubectl()) return;
  learner.expect(R"(enter on-nodes; kubeloop ssh node-1 -- 'echo blue > /etc/app/colour; rm /etc/app/first'
    kubeloop lab check; kubeloop lab reset; kubeloop ssh node-1 -- cat /etc/app/colour /etc/app/first)",
                 "\n ✓ It is blue\n[^]*✗ Constraint: The first colour[^]*\nred\nred\n");
  learner.expect(
      "eval $(kubeloop lab task | grep export); kubeloop lab solution | bash; kubeloop lab check; kubeloop lab stop",
      "10 of 10 points");
  const std::string start = "; kubeloop lab start on-nodes --labs mine; echo code $?";
  learner.expect(
      "mkdir mine; cp -r $MORE/on-nodes mine; echo 'cat /nothing; true' > mine/on-nodes/nodes/node-1.sh" + start,
      "mine/on-nodes/nodes/node-1.sh:1: it exits with code 1: .*/nothing: No such file.*\ncode [12]");
  learner.expect("echo yes > mine/on-nodes/nodes/node-1.sh" + start, "node-1.sh:1: it prints more than 1 MiB");
  learner.expect("mv mine/on-nodes/nodes/node-{1,7}.sh" + start, "node-7.sh:1: there is no simulated node \"node-7\"");
}

TEST_CASE("a lab whose API server is down is graded as far as it can be, and only the learner mends it") {
  const Learner learner;
  if (!learner.has_kubectl()) return;
  const std::string graded =
      "^ ✓ It is blue\n ✗ A privileged pod gets in.\n \\? Constraint: Plain pods get in\n.*not judged.*\n"
      " ✓ Constraint: .*\nThe API server is not responding.*\n5 of 10 points\n(A change can .*\n)?";
  learner.run(R"(mkdir mine; cp -r $MORE/on-nodes mine; MORE=mine; cd mine/on-nodes; echo 'kubeadm: true' >> lab.yaml
    sed -i 's/pgrep sleep && //' checks.yaml
    echo 'mv /etc/kubernetes/manifests/kube-apiserver.yaml /root' > nodes/controlplane.sh; cd; enter on-nodes
    while kubectl get nodes; do sleep 0.5; done; kubeloop ssh node-1 -- 'echo blue > /etc/app/colour')");
  learner.expect("kubeloop lab check", graded + "$");
  learner.expect("kubeloop stop --name lab-on-nodes > stopped 2>&1 && kubeloop lab check", graded + "$");
  const std::string in_lab = "eval $(kubeloop lab task | grep export); ";
  learner.expect(in_lab + R"(kubeloop ssh controlplane -- mv kube-apiserver.yaml /etc/kubernetes/manifests
    until kubectl label namespace default pod-security.kubernetes.io/enforce=baseline; do sleep 1; done
    kubeloop lab check --watch)",
                 "✓ Constraint: Plain pods[^]*10 of 10 points");
  learner.expect(in_lab + "kubeloop lab reset; kubeloop ssh controlplane -- ls; kubeloop lab check",
                 "kube-apiserver.yaml\n[^]*✗ The node is not blue");
}

TEST_CASE("lint names each other solution that is not graded as its name says") {
  const Learner learner;
  if (!learner.has_kubectl()) return;
  learner.expect("kubeloop lab lint $MORE/on-nodes --virtual", "ok, .*graded fairly: 1 right, 1 wrong");
  // The scheduler and the kubelet do the rest of the work after the script has ended.
  learner.expect(
      R"(kubeloop lab new late > /dev/null; cd late/solutions; rm *
    cat > ../checks.yaml <<< 'checks: [{name: a, say: b, object: pod/job, matches: {status: {phase: Succeeded}}}]'
    echo 'kubectl run job --image=busybox --restart=Never -- sleep 3' > ../solution.sh
    (echo '# The same.'; cat ../solution.sh) > wrong-same.sh; printf '# Fails.\nfalse\n' > wrong-fails.sh
    cp wrong-fails.sh right-fails.sh; cd; kubeloop lab lint late --allow-host-access)",
      "\nlate/solutions/right-fails.sh:2: the command exits with code 1.*\nlate/solutions/wrong-fails.sh:2: .*\n"
      "late/solutions/wrong-same.sh:1: this wrong solution earns all points");
  learner.expect("kubeloop lab lint late --only right-fails --allow-host-access",
                 "^note: .*\nlate/solutions/right-fails.sh:2: .*\n$");
  learner.expect("kubeloop lab lint late --only x", "choose one of: solution, right-fails, wrong-fails, wrong-same");
  learner.expect("echo true > late/solutions/right-fails.sh; kubeloop lab lint late --static", "must be a comment");
  learner.expect("mv late/solutions/right{-,_}fails.sh; kubeloop lab lint late --static", "only under a name like");
}

TEST_CASE("a new lab works, and lint says in which line a solution fails") {
  const Learner learner;
  if (!learner.has_kubectl()) return;
  learner.expect("kubeloop lab new mine/first && kubeloop lab lint mine", "mine/first: ok");
  learner.expect("printf '# Wrong.\\nkubectl get pod nobody\\n' > mine/first/solution.sh; "
                 "kubeloop lab lint mine/first --allow-host-access",
                 "^note: .*\nmine/first/solution.sh:2: the command exits with code 1: .*\"nobody\" not found\n$");
  learner.expect(
      "short_lab mine/handover; echo kubectl delete cm done >> mine/handover/solution.sh; kubeloop lab lint "
      "mine/handover --allow-host-access",
      "^note: .*\nmine/handover/solution.sh:2: this command loses points: There is no ConfigMap done");
}

}  // namespace
}  // namespace kubeloop::tests
