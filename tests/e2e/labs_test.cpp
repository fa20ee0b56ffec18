// Takes labs as learners and teachers do, with real processes and kubectl: every lab with its solution, the handover
// from virtual time, several labs side by side, an exam, and the results of a class.
#include <doctest/doctest.h>

#include <filesystem>

#include "tests/e2e/cluster_fixture.hpp"
#include "tests/e2e/kubectl_versions.hpp"
#include "tests/support/skip.hpp"

namespace kubeloop::tests {
namespace {

// A user's shell. `enter ID` starts a lab of $MORE and pastes its export line.
struct Learner {
  ~Learner() { run("kubeloop lab stop --all; kubeloop exam finish"); }

  CommandResult run(const std::string& script, int seconds = 200) const {
    auto environment = home.environment();
    environment["PATH"] = home.path() + ":" + program_folder() + ":" + std::getenv("PATH");
    environment["LABS"] = source_folder() + "/labs";
    environment["MORE"] = source_folder() + "/tests/e2e/labs";
    const std::string prelude =
        R"sh(cd; exec 2>&1; enter() { eval "$(kubeloop lab start $1 --labs $MORE --seed 1 | grep export)"; }; )sh";
    return run_command({"bash", "-c", prelude + script}, environment, "", seconds);
  }
  // The output of the script must match the regular expression.
  void expect(const std::string& script, const std::string& pattern) const {
    const std::string output = run(script).all();
    CHECK_MESSAGE(contains(output, pattern), script, "\n", output);
  }
  bool has_kubectl() const {
    const auto all = find_kubectls();
    if (all.empty()) skip_test(kNoRecentKubectl);
    if (!all.empty()) std::filesystem::create_symlink(all.back().path, home.file("kubectl"));
    return !all.empty();
  }

  Home home;
};

TEST_CASE("every lab gives no points at first and all after its solution, and each of its checks can fail") {
  const Learner learner;
  if (!learner.has_kubectl()) return;
  const auto result = learner.run("ls -d $LABS/[a-z]*/ | xargs -n 1 -P 3 kubeloop lab lint", 550);
  MESSAGE(result.all());
  CHECK(result.code == 0);
  CHECK(std::ranges::count(result.all(), '%') >= 2 * 25);
}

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
    for id in a b c; do cp -r $MORE/handover mine/$id; (MORE=mine; enter $id; kubectl create configmap of-$id) &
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
      "mkdir few; cp -r $LABS/tracks.yaml $MORE/handover few; cp -r few/handover few/second; KUBELOOP_LABS=few "
      "kubeloop exam start --track cka",
      "only 2 labs[^]*no labs yet: Storage");
  learner.expect(
      "eval $(kubeloop exam task 1 | grep export); kubeloop lab hint; kubectl create cm done; kubeloop exam flag 2; "
      "kubeloop exam status",
      "an exam has no checks[^]*opened\n.*new, flagged\n");
  learner.run(R"(kill -9 $(grep -o '"pid": *[0-9]*' state/exam-1/cluster.json | tr -cd '0-9\n'))");  // a reboot
  learner.expect("mkdir class; kubeloop exam finish --learner ada --report json=class/ada.json; echo code $?; ls state",
                 "50 % in .*: not passed[^]*code 4\nbest-results\n$");
  learner.expect("sed s/ada/bob/ class/ada.json > class/bob.json; kubeloop lab results class",
                 "bob.json is left out: its checksum is wrong[^]*ada +50%");
}

TEST_CASE("a new lab works, and lint says in which line a solution fails") {
  const Learner learner;
  if (!learner.has_kubectl()) return;
  learner.expect("kubeloop lab new mine/first && kubeloop lab lint mine", "mine/first: ok");
  learner.expect("printf '# Wrong.\\nkubectl get pod nobody\\n' > mine/first/solution.sh; kubeloop lab lint mine/first",
                 "^note: .*\nmine/first/solution.sh:2: the command ends with 1: .*\"nobody\" not found\n$");
  learner.expect(
      "cp -r $MORE/handover mine; echo kubectl delete cm done >> mine/handover/solution.sh; kubeloop lab lint "
      "mine/handover",
      "^note: .*\nmine/handover/solution.sh:2: this command loses points: There is no ConfigMap done");
}

}  // namespace
}  // namespace kubeloop::tests
