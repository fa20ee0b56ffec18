// Tests what learners are shown of a solution.
#include <doctest/doctest.h>

#include "features/labs/transcripts/typed_commands.hpp"
#include "features/labs/virtual-time/solution_run.hpp"
#include "tests/labs/sloppy_lab.hpp"

namespace kubeloop::lab {
namespace {

std::string typed_text(std::string_view script) {
  std::string text;
  for (const auto& one : typed_commands(script))
    text += one.why + one.node + (one.is_repeated ? "*" : ">") + one.text + "\n";
  return text;
}

TEST_CASE("the commands behind ssh are typed on the node, one by one") {
  CHECK(typed_text("#!/bin/bash\n# Why.\nkubeloop ssh a -- 'cd /; echo \"x; y\"\n  # More.\n  ls; true'\nls\n") ==
        "# Why.\na>cd /\na>echo \"x; y\"\n# More.\na>ls\n>ls\n");
  CHECK(typed_text(R"(kubeloop ssh a -- "sed -i 's#x\$#y#; s/z$/w/' f")") == "a>sed -i 's#x$#y#; s/z$/w/' f\n");
  CHECK(typed_text("kubeloop ssh a -- 'for i in 1; do ls; done; id'") == "a>for i in 1; do ls; done\na>id\n");
  CHECK(typed_text("kubeloop ssh a -- 'cat > f; id' <<END\n# x; y\nEND\n") == "a>cat > f <<END\n# x; y\nEND\na>id\n");
  CHECK(typed_text("kubeloop ssh a -- bash <<'END'\nid\necho $x\nEND\n") == "a>id\na>echo $x\n");
  CHECK(typed_text("until kubectl get ns; do sleep 1; done\nid || true\n") == "*kubectl get ns\n>id\n");
}

TEST_CASE("an ssh that needs the learner's shell stays one command there") {
  for (const std::string rest : {"\"echo $x\"", "id > f", "cat < f", "id | wc", "id && id", "bash <<END\necho $x\nEND"})
    CHECK(typed_text("kubeloop ssh a -- " + rest) == ">ssh a " + rest + "\n");
  CHECK(typed_text("kubeloop ssh $node -- id") == ">ssh $node id\n");
}

TEST_CASE("a transcript has the output of each command, and the change of each edit") {
  const SloppyLab sloppy;
  sloppy.write("solution.sh",
               "# Look.\nkubeloop ssh node-1 -- 'cd /root; cat mark missing; sed -i s/prepared/done/ mark'\n"
               "(sleep 9; touch late) &\nuntil ls late; do sleep 1; done\n"
               "# Create it.\nkubectl create configmap sizes\n");
  const std::string text = record_transcript(sloppy.start()).value();
  CHECK(text ==
        "# Look.\n$ ssh node-1\nnode-1 $ cd /root\nnode-1 $ cat mark missing\nprepared\n"
        "cat: missing: No such file or directory\nnode-1 $ sed -i s/prepared/done/ mark\n"
        "# In an editor, that is this change:\n#   -prepared\n#   +done\nnode-1 $ exit\n$ (sleep 9; touch late) &\n"
        "# Repeat this until it succeeds:\n$ ls late\nlate\n\n"
        "# Create it.\n$ kubectl create configmap sizes\nconfigmap/sizes created\n");
  sloppy.write("solution.sh", "kubeloop ssh node-1 -- ps aux\nkubectl create configmap sizes\n");
  CHECK_FALSE(record_transcript(sloppy.start()).value().contains("printf"));
  sloppy.write("solution.sh", "seq 100\nkubectl create configmap sizes\n");
  CHECK(record_transcript(sloppy.start()).value().contains("\n10\n[65 lines are left out]\n76\n"));
}

TEST_CASE("a solution that does not earn its points in virtual time is shown without output") {
  const SloppyLab sloppy;
  const auto shown = [&sloppy](const std::string& script) {
    sloppy.write("solution.sh", script);
    return shown_solution(sloppy.start().lab, 1);
  };
  const std::string head = "# No output is shown, because the solution could not be run here: ";
  CHECK(shown("kubeloop ssh node-1 -- id\n") ==
        head + "in virtual time, a check still fails: It is missing.\nssh node-1 id\n");
  CHECK(shown("kubectl create configmap sizes\nexit\n").starts_with(head + "the script does not reach its end\n"));
  CHECK(shown("sleep infinity\n").starts_with(head + "it does not finish"));
  Lab needy = sloppy.start().lab;
  needy.needs = {"terraform"};
  CHECK(shown_solution(needy, 1).starts_with(head + "the lab needs terraform"));
}

}  // namespace
}  // namespace kubeloop::lab
