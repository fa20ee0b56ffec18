// AppArmor and seccomp profiles of a node, as the programs in a container meet them.
#include "libs/os/kernel/apparmor_profile.hpp"
#include "tests/toolbox/node_shell.hpp"

namespace kubeloop::kubelet_sim {
namespace {

using doctest::Contains;

struct ConfinedNode : NodeShell {
  ConfinedNode() { give_kubeconfig(); }
  void add_pod(const std::string& name, const char* member, const std::string& profile, const char* image = "busybox") {
    Json body = pod_body(name, image, "node-1");
    if (!std::string_view(image).contains("nginx")) body["spec"]["containers"][0]["command"] = {"sleep", "3600"};
    if (member) body["spec"]["securityContext"][member] = {{"type", "Localhost"}, {"localhostProfile", profile}};
    create_pod(body);
    run_for(20s);
  }
  void add_seccomp_pod(const std::string& name, const std::string& profile, const char* image = "busybox") {
    run(fmt::format("echo '{}' > /var/lib/kubelet/seccomp/{}.json", profile, name));
    add_pod(name, "seccompProfile", name + ".json", image);
  }
  doctest::String in(const std::string& pod, const std::string& script) {
    return run(fmt::format("k exec {} -- sh -c '{}'", pod, script));
  }
};

// The verdicts are those of apparmor_parser 3.0.
TEST_CASE("an AppArmor policy with a mistake is refused") {
  const auto error = [](const char* text) {
    const auto parsed = parse_apparmor_policy(text);
    return doctest::String(parsed ? "" : parsed.error().c_str());
  };
  CHECK(error("profile a {\n file\n deny /** w,\n}") == Contains("at line 3: syntax error"));
  CHECK(error("profile a {\n deny /x w\n}") == Contains("at line 3: syntax error"));
  CHECK(error("profile a {\n /x q,\n}") == Contains("at line 2: syntax error"));
  CHECK(error("profile a {\n /x wa,\n}") == "at line 2: Conflict 'a' and 'w' perms are mutually exclusive.");
  CHECK(error("profile a {\n /x x,\n}") == Contains("'x' must be preceded by exec qualifier"));
  CHECK(error("profile a {\n @{X}/a r,\n}") == Contains("is never declared"));
  CHECK(error("profile a {\n file,\n") == Contains("unexpected end of file"));
  CHECK(error("a {\n file,\n}") != "");
  CHECK(error("}") != "");
  CHECK(error("@{A}=@{A}@{A}\nprofile a {\n /@{A} r,\n}") == Contains("too many or too long"));
  CHECK(
      error(
          "abi <abi/3.0>,\n# a, b {\nprofile a flags=(attach_disconnected, complain) {\n signal (send, receive),\n}") ==
      "");
}

TEST_CASE("the patterns of AppArmor's file rules") {
  const auto allows = [](const std::string& pattern, const char* path) {
    const auto parsed = parse_apparmor_policy("#include <tunables/global>\nprofile a {\n" + pattern + " r,\n}");
    return judge_file_access(parsed.value().at(0), path, 'r', false) == AppArmorVerdict::kAllowed;
  };
  for (const auto& [pattern, path] : {std::pair("/tmp/*", "/tmp/a"),
                                      {"/tmp/**", "/tmp/a/b/"},
                                      {"/tmp/*/", "/tmp/a/"},
                                      {"/{etc,usr/{bin,lib}}/x?", "/usr/lib/xy"},
                                      {"/**.log", "/a/b.log.log"},
                                      {"@{PROC}/[^a-z]*/stat", "/proc/12/stat"},
                                      {"@{HOME}/.ssh/*", "/root/.ssh/id"}})
    CHECK_MESSAGE(allows(pattern, path), std::string(pattern));
  for (const auto& [pattern, path] : {std::pair("/tmp/*", "/tmp/a/b"),
                                      {"/tmp/**", "/tmp/"},
                                      {"/tmp/*", "/tmp/a/"},
                                      {"/tmp", "/tmp/"},
                                      {"/a?b", "/a/b"},
                                      {"owner /a", "/a"},
                                      {"/[^a]", "/a"}})
    CHECK_MESSAGE(!allows(pattern, path), std::string(pattern));
}

TEST_CASE("an AppArmor profile decides about the files of a container") {
  ConfinedNode node;
  CHECK(node.run("printf 'profile p {\\n file,\\n network,\\n deny /etc/** w,\\n audit deny /etc/hosts r,\\n"
                 " deny /var/ r,\\n deny /bin/top x,\\n}\\n' > p; apparmor_parser p") ==
        "kubeloop: only file rules are simulated. In the profile p, these have no effect: network\n");
  node.add_pod("box", "appArmorProfile", "p");
  for (const char* refused :
       {"touch /etc/a", "echo >> /etc/passwd", "mkdir /etc/a", "rm /etc/group", "cat /etc/hosts",
        "chmod 600 /etc/group", "mv /etc/group /tmp", "ln -s /etc/passwd /tmp/l; echo > /tmp/l", "ls /var", "top"})
    CHECK_MESSAGE(node.in("box", refused) == Contains("Permission denied"), std::string(refused));
  CHECK(node.in("box", "touch /tmp/a; rm /tmp/a /tmp/l; ls /etc/group; cat /proc/1/attr/current") ==
        "/etc/group\np (enforce)\n");
  CHECK(node.run("grep DENIED /var/log/syslog | grep -o ' name=[^ ]*'") == " name=\"/etc/hosts\"\n");

  node.run("printf 'profile p {\\n /** rix,\\n deny /etc/** w,\\n}\\n' > p; apparmor_parser -r p");
  CHECK(node.in("box", "touch /tmp/a") == Contains("touch: /tmp/a: Permission denied"));
  CHECK(node.run("aa-complain p > /dev/null; aa-status | tail -n 2") == "1 profiles are in complain mode.\n   p\n");
  CHECK(node.in("box", "touch /tmp/a; touch /etc/a; cat /proc/1/attr/current") ==
        "touch: /etc/a: Permission denied\np (complain)\n");
  CHECK(node.run("grep -c 'ALLOWED.*/tmp/a' /var/log/syslog") == "1\n");
  CHECK(node.run("head -n 1 p; sed -i 's/(/(attach_disconnected,/' p; aa-enforce p > /dev/null; cat p") ==
        "profile p flags=(complain) {\nprofile p flags=(attach_disconnected) {\n /** rix,\n deny /etc/** w,\n}\n");
  CHECK(node.run("test -e /sys/kernel/security/apparmor/policy/profiles/q.0; echo $?") == "1\n");
  CHECK(node.run("apparmor_parser -R p; apparmor_parser -R p") == Contains("Profile doesn't exist"));
  CHECK(node.in("box", "touch /etc/a") == "");
}

TEST_CASE("a server does not start if AppArmor denies the files that it must write") {
  ConfinedNode node;
  node.run("printf 'profile none {\\n file,\\n deny /** w,\\n}\\nprofile some {\\n /** rix,\\n"
           " /var/cache/nginx/** w,\\n /run/nginx.pid w,\\n}\\n' | apparmor_parser");
  node.add_pod("denied", "appArmorProfile", "none", "nginx:1.27");
  CHECK(node.run("k logs denied") == Contains("\"/var/cache/nginx/client_temp\" failed (13: Permission denied)"));
  node.add_pod("allowed", "appArmorProfile", "some", "nginx:1.27");
  CHECK(node.run("k logs allowed") == Contains("start worker process"));
}

TEST_CASE("a seccomp profile decides about the system calls of a container") {
  ConfinedNode node;
  node.add_seccomp_pod("box", R"({"defaultAction": "SCMP_ACT_ALLOW", "syscalls": [
      {"names": ["mkdir", "chmod", "socket", "bpf"], "action": "SCMP_ACT_ERRNO"},
      {"names": ["unlink"], "action": "SCMP_ACT_KILL"}, {"names": ["symlink"], "action": "SCMP_ACT_LOG"}]})");
  CHECK(node.in("box", "mkdir /tmp/d") == Contains("Operation not permitted"));
  CHECK(node.in("box", "touch /tmp/f; chmod 600 /tmp/f") == Contains("chmod: /tmp/f: Operation not permitted"));
  CHECK(node.in("box", "wget -q http://10.96.0.1") == Contains("the seccomp profile refuses socket"));
  CHECK(node.in("box", "rm /tmp/f; echo $?; ln -s f /tmp/l; ls /tmp") == "159\nf\nl\n");
  CHECK(node.run("grep -o 'syscall=[0-9]*\\|no effect.*' /var/log/syslog") ==
        "no effect: bpf\nsyscall=87\nsyscall=88\n");

  node.add_seccomp_pod("numbers", R"({"defaultAction": "SCMP_ACT_ALLOW", "syscalls": [
      {"names": ["mkdir"], "action": "SCMP_ACT_ERRNO", "errnoRet": 30},
      {"names": ["chmod"], "action": "SCMP_ACT_ERRNO", "errnoRet": 0}]})");
  CHECK(node.in("numbers", "mkdir /tmp/d") == Contains("Read-only file system"));
  CHECK(node.in("numbers", "touch /tmp/f; chmod 600 /tmp/f; echo $?") == "0\n");
  CHECK(node.run("cat /var/log/syslog") == Contains("no effect: errnoRet 0"));

  node.add_seccomp_pod("nothing", R"({"defaultAction": "SCMP_ACT_ERRNO"})");
  CHECK(node.pod("nothing").dump().contains("the seccomp profile refuses execve"));
  node.add_seccomp_pod("misspelt", R"({"defaultAction": "SCMP_ACT_DENY"})");
  CHECK(node.pod("misspelt").dump().contains("SCMP_ACT_DENY is not a valid action for seccomp"));
  node.add_seccomp_pod(
      "web", R"({"defaultAction": "SCMP_ACT_ALLOW", "syscalls": [{"names": ["bind"], "action": "SCMP_ACT_ERRNO"}]})",
      "nginx");
  CHECK(node.run("k logs web") == Contains("bind: Operation not permitted"));
}

TEST_CASE("seccompDefault gives new containers the runtime's profile") {
  ConfinedNode node;
  node.add_pod("before", nullptr, "");
  node.run("echo 'seccompDefault: true' >> /var/lib/kubelet/config.yaml; systemctl restart kubelet");
  node.add_pod("after", nullptr, "");
  CHECK(node.in("before", "grep Seccomp /proc/1/status") == "Seccomp:\t0\n");
  CHECK(node.in("after", "grep Seccomp /proc/1/status") == "Seccomp:\t2\n");
  const auto shown = [&](const std::string& pod, const std::string& filter) {
    return node.run("crictl inspect $(crictl ps -q --label io.kubernetes.pod.name=" + pod +
                    ") | jq -c '.info.runtimeSpec.linux.seccomp | " + filter + "'");
  };
  CHECK(shown("before", ".") == "null\n");
  CHECK(shown("after", "[.defaultAction, .architectures[0]]") == "[\"SCMP_ACT_ERRNO\",\"SCMP_ARCH_X86_64\"]\n");
  CHECK(shown("after", R"([.syscalls[].names[] | select(. == "mkdir" or . == "unshare")])") == "[\"mkdir\"]\n");
  node.add_seccomp_pod("own", R"({"defaultAction": "SCMP_ACT_LOG"})");
  CHECK(shown("own", ".") == "{\"defaultAction\":\"SCMP_ACT_LOG\"}\n");
}

}  // namespace
}  // namespace kubeloop::kubelet_sim
