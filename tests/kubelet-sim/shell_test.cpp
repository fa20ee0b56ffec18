// Compares the simulated shell with the dash and the busybox of this machine, and tests what cannot be compared.
// The scripts of tests/golden/shell/scripts.txt really run here: they must change nothing outside their folder.
#include <doctest/doctest.h>

#include <filesystem>

#include "libs/base/text.hpp"
#include "tests/kubelet-sim/pod_bench.hpp"
#include "tests/support/command.hpp"

namespace kubeloop::kubelet_sim {
namespace {

std::string script_output(const std::string& image, const std::string& script, const std::string& shell = "sh") {
  return PodBench(pod_with_script(script, image, shell)).run_for(1min).log();
}

// `programs` is the $PATH of the real shell. Scripts that begin with `skipped` are only for the other shell.
void compare_scripts(const std::string& image, const std::string& programs, std::string_view skipped) {
  const std::string all = tests::read_text(source_folder() + "/tests/golden/shell/scripts.txt");
  const std::string separator = "\n----\n";
  int count = 0;
  for (std::size_t at = 0; at < all.size();) {
    const std::string script = all.substr(at, all.find(separator, at) - at);
    at += script.size() + separator.size();
    if (script.starts_with(skipped)) continue;
    const tests::TemporaryFolder folder;
    const auto real = tests::run_command({"env", "-i", "--default-signal", "-C", folder.path(), "PATH=" + programs,
                                          "HOME=" + folder.path(), "TMPDIR=" + folder.path(), "HOSTNAME=pod-0",
                                          "TZ=UTC", "sh", "-c", "umask 022; " + script});
    PodBench bench(pod_with_script(script, image));
    INFO(script);
    CHECK(bench.run_for(1min).fate() != "runs");
    CHECK(fmt::format("{}[{}]", bench.printed(), bench.record().exit_code) ==
          fmt::format("{}[{}]", real.out, real.code));
    ++count;
  }
  CHECK(count >= 420);
}

}  // namespace

TEST_CASE("scripts print what they print in dash, and end with the same code") {
  const tests::TemporaryFolder programs;
  std::filesystem::create_symlink("/bin/dash", programs.path() + "/sh");
  std::filesystem::create_symlink("/usr/bin/mawk", programs.path() + "/awk");
  compare_scripts("debian", programs.path() + ":/usr/bin:/bin", "# busybox only");
}

TEST_CASE("scripts print what they print in busybox, and end with the same code") {
  const tests::TemporaryFolder programs;
  REQUIRE(tests::run_command({"/bin/busybox", "--install", "-s", programs.path()}).code == 0);
  compare_scripts("busybox", programs.path(), "# dash only");
}

// The programs of Debian 13 accept both, so those of the machine cannot judge this.
TEST_CASE("as in Debian 12, dash has no pipefail, and base64 needs its padding") {
  const char* script = "(set -o pipefail) 2>/dev/null; echo $?; echo YWJjZA | base64 -d >out 2>/dev/null; echo $?";
  CHECK(PodBench(pod_with_script(script, "debian")).run_for(1s).log() == "2\n1\n");
}

// The real shells cannot judge this, because they run as whoever runs the tests.
TEST_CASE("a container runs as root by default") {
  for (const char* image : {"debian", "busybox"})
    CHECK(PodBench(pod_with_script("whoami; id -u", image)).run_for(1s).log() == "root\n0\n");
}

TEST_CASE("more bytes than a container may keep pass through a pipe") {
  const std::size_t bytes = kMaxMemoryBytes + 1;
  CHECK(
      script_output(
          "busybox",
          fmt::format(
              "head -c {} /dev/zero | cat | dd status=none | tee f | tail -c 3 | wc -c; tar cf - f | tar xOf - | wc -c",
              bytes)) == fmt::format("3\n{}\n", bytes));
}

TEST_CASE("each line of a followed file passes all filters at once") {
  CHECK(script_output("busybox", "echo a > f; tail -f f | sed s/a/b/ | grep b | tr b c | awk '{print $1 NR}'") ==
        "c1\n");
}

TEST_CASE("commands show the users, mounts and processes of their container") {
  PodBench bench(
      pod_of("{image: nginx, command: [sleep, '99'], env: [{name: A, value: b}]}, {image: busybox, command: [sleep, "
             "'98'], volumeMounts: [{name: v, mountPath: /v}], securityContext: {runAsUser: 33}}",
             "shareProcessNamespace: true, volumes: [{name: v}], securityContext: {fsGroup: 2000}"));
  CHECK(bench.exec("cd /v; echo a > f; ls -l; du -sh; chown 0 f") ==
        "total 4\n-rw-r--r--    1 www-data 2000             2 Jan  1 00:00 f\n8.0K\t.\nchown: f: Operation not "
        "permitted\n");
  CHECK(bench.exec("cd /proc/7; xargs -0 < cmdline; tr '\\0' '\\n' < environ | grep ^A; ls root/etc/nginx/conf.d") ==
        "sleep 99\nA=b\ndefault.conf\n");
  CHECK(bench.exec("mount | grep ' /v'; df -h /v/f | awk 'END {print $2, $NF}'") ==
        "/dev/vda1 on /v type ext4 (rw,relatime)\n256.0M /v\n");
  CHECK(bench.exec("top -bn1").contains("sleep 98"));
  CHECK(bench.exec("watch -t -n 0.6 echo a") == "a\na\n");
  CHECK(bench.output_of(*bench.session({"ls", "/proc/self/fd"}, true, true)) == "0  1  2\r\n");
  CHECK(script_output("nginx", "echo '$A ${A}x $uri' | A=1 envsubst '${A}'") == "1 1x $uri\n");
}

TEST_CASE("an argument of printf cannot become a format of the C library") {
  CHECK(script_output("busybox", "printf '%*d' 's%n%' 7") == "7");
}

TEST_CASE("errors have the words of the image's own shell") {
  CHECK(script_output("debian", "foo") == "sh: 1: foo: not found\n");
  CHECK(script_output("busybox", "foo") == "sh: foo: not found\n");
  CHECK(script_output("debian", "foo", "bash") == "bash: line 1: foo: command not found\n");
  CHECK(script_output("busybox", "cat /x") == "cat: can't open '/x': No such file or directory\n");
  CHECK(script_output("busybox", "if") == "sh: syntax error: unexpected end of file\n");
}

TEST_CASE("what busybox and bash know beyond dash") {
  CHECK(script_output("busybox", R"(echo "a\tb"; echo -e "a\tb"; i=1; echo $((i++)) $i ${HOME:1:3})") ==
        "a\\tb\na\tb\n1 2 roo\n");
  CHECK(script_output("debian",
                      "for i in {1..3}; do echo -n $i; done; [[ abc == a* && 2 -gt 1 ]] && echo yes; "
                      "for ((i = 0; i < 3; i++)); do echo -n $i; done; x=aXbX; echo ${x//X/-} ${x^^}",
                      "bash") == "123yes\n012a-b- AXBX\n");
}

TEST_CASE("no script hangs or crashes the parser") {
  CHECK(script_output("debian", "((echo a) )", "bash") == "a\n");
  std::string nested;
  for (int i = 0; i < 10'000; ++i) nested += "${a:-";
  for (const auto& odd : Words{"$(", "`", "if", "for", "((", "done", "|", "while", "echo ${", "case x in",
                               "x=$(x=$(x=$(", "<<", "'", nested, "echo " + nested + std::string(10'000, '}')}) {
    CHECK_MESSAGE(PodBench(pod_with_script(odd)).run_for(1s).fate() == "exit 2 after 0s", odd.substr(0, 20));
  }
}

}  // namespace kubeloop::kubelet_sim
