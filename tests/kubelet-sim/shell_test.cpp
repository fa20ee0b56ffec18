// Tests the shell that plays the commands of simulated containers: its output and exit codes are those that the real
// dash gave (tests/golden/shell/scripts.tsv, which record_shell writes), and it takes little time whatever a script
// says.
#include <doctest/doctest.h>

#include <chrono>
#include <fstream>

#include "kubelet-sim/shell/timeline.hpp"
#include "libs/base/text.hpp"
#include "tests/support/command.hpp"

namespace kubeloop::kubelet_sim {
namespace {

struct Container {
  explicit Container(const std::string& image = "") {
    container.image = image;
    around.container = &container;
    around.image = image.empty() ? nullptr : find_known_image(image);
    around.folder = "/work";
    around.started = WallTime(std::chrono::seconds(1'750'000'000));
  }
  Timeline play(const std::string& script, const std::string& shell = "sh") const {
    return play_command({shell, "-c", script}, around);
  }

  api::Container container;
  Surroundings around;
};

std::string printed(const Timeline& timeline, bool is_error = false) {
  std::string text;
  for (const auto& lines : timeline.printed) text += lines.is_error == is_error ? lines.text : "";
  return text;
}

// "\n", "\t" and "\\" as the signs that they mean.
std::string column(std::string_view text) {
  std::string result;
  for (std::size_t i = 0; i < text.size(); ++i) {
    bool is_escape = text[i] == '\\' && i + 1 < text.size();
    if (is_escape) ++i;
    result += !is_escape ? text[i] : text[i] == 'n' ? '\n' : text[i] == 't' ? '\t' : text[i];
  }
  return result;
}

}  // namespace

TEST_CASE("scripts print what they print in dash, and end with the same code") {
  std::ifstream table(std::string(source_folder()) + "/tests/golden/shell/scripts.tsv");
  int count = 0;
  for (std::string row; std::getline(table, row); ++count) {
    auto columns = split(row, '\t');
    REQUIRE(columns.size() == 3);
    std::string script = column(columns[0]);
    Timeline played = Container().play(script);
    CHECK_MESSAGE(played.ends_at.has_value(), script);
    CHECK_MESSAGE(std::to_string(played.exit_code) == std::string(columns[1]), script);
    CHECK_MESSAGE(printed(played) == column(columns[2]), script);
  }
  CHECK(count >= 250);
}

TEST_CASE("errors have the words of the image's own shell") {
  CHECK(printed(Container("debian").play("foo"), true) == "sh: 1: foo: not found\n");
  CHECK(printed(Container("busybox").play("foo"), true) == "sh: foo: not found\n");
  CHECK(printed(Container("debian").play("foo", "bash"), true) == "bash: line 1: foo: command not found\n");
  CHECK(printed(Container("busybox").play("cat /x"), true) == "cat: can't open '/x': No such file or directory\n");
  CHECK(printed(Container("busybox").play("if"), true) == "sh: syntax error: unexpected end of file\n");
}

TEST_CASE("what busybox and bash know beyond dash") {
  CHECK(printed(Container("busybox").play(R"(echo "a\tb"; echo -e "a\tb"; i=1; echo $((i++)) $i ${HOME:1:3})")) ==
        "a\\tb\na\tb\n1 2 roo\n");
  CHECK(
      printed(Container("debian").play("for i in {1..3}; do echo -n $i; done; [[ abc == a* && 2 -gt 1 ]] && echo yes; "
                                       "for ((i = 0; i < 3; i++)); do echo -n $i; done; x=aXbX; echo ${x//X/-} ${x^^}",
                                       "bash")) == "123yes\n012a-b- AXBX\n");
}

TEST_CASE("text reaches the next command of a pipe, a waiting shell and the log at its time") {
  auto timeline = Container().play("(echo a; sleep 2; echo b) | while read x; do echo got $x; done; echo end >&2");
  REQUIRE(timeline.printed.size() == 3);
  CHECK(timeline.printed[1].at == Duration(2s));
  CHECK(timeline.printed[1].text == "got b\n");
  CHECK(timeline.printed[2].is_error);
  auto killed = Container().play("while true; do echo tick; sleep 1; done & sleep 2.5; kill $!; echo killed; sleep 5");
  CHECK(printed(killed) == "tick\ntick\ntick\nkilled\n");
  CHECK(killed.cycle == Duration(0));
  // A reader of a log also sees the lines that come later.
  Container container;
  container.around.play_until = 3s;
  CHECK(printed(container.play("touch log; tail -f log & while true; do echo line >> log; sleep 1; done")).size() >= 15);
}

TEST_CASE("a shell in which somebody types remembers everything but what a command has printed") {
  Container container("debian");
  ShellState state;
  auto type = [&](const std::string& line) { return printed(play_typed(line, "sh", container.around, state)); };
  CHECK(type("x=5; f() { echo \"f $1 $x\"; }; cd /tmp") == "");
  CHECK(type("f a; pwd") == "f a 5\n/tmp\n");
  CHECK(type("false") == "");
  CHECK(type("echo $?") == "1\n");
  CHECK(type("for i in 1 2; do") == "");
  CHECK_FALSE(state.unfinished.empty());
  CHECK(type("echo $i; done") == "1\n2\n");
  CHECK(type("echo ${nothing:?is missing}") == "");
  CHECK_FALSE(state.has_ended);
  type("exit 3");
  CHECK(state.has_ended);
  CHECK(state.status == 3);
}

TEST_CASE("the last change of a file counts, whether a loop or kubectl exec has made it") {
  auto loop = Container().play("while true; do echo a > /x; sleep 5; rm /x; sleep 5; done");
  FileChange change;
  change.at = 1002s;
  change.path = "/x";
  change.text = "by hand";
  loop.files_by_others.push_back(change);
  CHECK(loop.file_at("/x", 1001s)->text == "a\n");
  CHECK(loop.file_at("/x", 1003s)->text == "by hand");
  CHECK_FALSE(loop.file_at("/x", 1006s)->exists);
  CHECK(loop.file_at("/x", 1011s)->text == "a\n");
  // The container's command sees it too.
  Container container;
  container.around.files_by_others = &loop.files_by_others;
  CHECK(container.play("until [ -f /x ]; do sleep 1; done; cat /x").ends_at == Duration(1002s));
}

TEST_CASE("scripts that never end are recognised soon, and those that end are played to their end") {
  for (const char* script :
       {"while true; do :; done", "while :; do i=$((i+1)); done", "f() { f; }; f", "yes",
        "until false; do sleep 1; done", "x=aaaaaaaa; while true; do x=$x$x; done", "cat /dev/zero",
        "while true; do echo line >> log; cat log > copy; done", "f() { f | f; }; f", "while sleep 1; do date; done",
        "i=0; while [ $i -ge 0 ]; do i=$((i+1)); done", "set -e; while true; do n=$((n+1)); sleep 1; done"}) {
    auto before = std::chrono::steady_clock::now();
    CHECK_MESSAGE(!Container().play(script).ends_at, std::string(script));
    CHECK_MESSAGE(std::chrono::steady_clock::now() - before < 2s, std::string(script));  // usually some milliseconds
  }
  CHECK(printed(Container().play("for i in $(seq 3000); do echo $i; done | tail -n 1")) == "3000\n");
  CHECK(Container().play("for i in $(seq 500); do sleep 1; done; exit 4").ends_at == Duration(500s));
}

}  // namespace kubeloop::kubelet_sim
