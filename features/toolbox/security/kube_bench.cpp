// `kube-bench` on a node: the checks of the CIS benchmark that exercises ask about, with the numbers of version 1.11.
// A check reads the flags of a running process, the settings of the running kubelet, or the mode or owner of files.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <nlohmann/json.hpp>

#include "features/toolbox/console/kubelet_configuration.hpp"
#include "features/toolbox/console/tools.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/nested_member.hpp"
#include "libs/base/text.hpp"
#include "libs/os/shell/patterns.hpp"

namespace kubeloop::kubelet_sim::benchmark {
namespace {

constexpr const char* kBenchmark = "cis-1.11";
constexpr const char* kBenchmarkNotice =
    "Simulated by kubeloop: a part of the benchmark, in other words, and with the numbers of CIS 1.11";

// A section is "ID TARGET TITLE". A check is "ID SUBJECT SETTING TEST [VALUE]", and begins with "?" if it only warns.
// Tests: is, is-not, set, unset, has, lacks (an item of a list), at-least, and for files at-most. After "|" comes the
// value that counts if the setting is absent. Several settings, joined by "+", must all pass.
constexpr std::string_view kChecks = R"(
1.1 master Files of the control plane
1.1.1 /etc/kubernetes/manifests/kube-apiserver.yaml mode at-most 600
1.1.2 /etc/kubernetes/manifests/kube-apiserver.yaml owner is root:root
1.1.3 /etc/kubernetes/manifests/kube-controller-manager.yaml mode at-most 600
1.1.4 /etc/kubernetes/manifests/kube-controller-manager.yaml owner is root:root
1.1.5 /etc/kubernetes/manifests/kube-scheduler.yaml mode at-most 600
1.1.6 /etc/kubernetes/manifests/kube-scheduler.yaml owner is root:root
1.1.7 /etc/kubernetes/manifests/etcd.yaml mode at-most 600
1.1.8 /etc/kubernetes/manifests/etcd.yaml owner is root:root
1.1.11 /var/lib/etcd mode at-most 700
1.1.12 /var/lib/etcd owner is etcd:etcd
1.1.13 /etc/kubernetes/*admin.conf mode at-most 600
1.1.14 /etc/kubernetes/*admin.conf owner is root:root
1.1.15 /etc/kubernetes/scheduler.conf mode at-most 600
1.1.16 /etc/kubernetes/scheduler.conf owner is root:root
1.1.17 /etc/kubernetes/controller-manager.conf mode at-most 600
1.1.18 /etc/kubernetes/controller-manager.conf owner is root:root
1.1.19 /etc/kubernetes/pki/* owner is root:root
?1.1.20 /etc/kubernetes/pki/*.crt mode at-most 644
?1.1.21 /etc/kubernetes/pki/*.key mode at-most 600
1.2 master API server
?1.2.1 kube-apiserver --anonymous-auth is false
1.2.2 kube-apiserver --token-auth-file unset
1.2.4 kube-apiserver --kubelet-client-certificate+--kubelet-client-key set
1.2.5 kube-apiserver --kubelet-certificate-authority set
1.2.6 kube-apiserver --authorization-mode lacks AlwaysAllow|AlwaysAllow
1.2.7 kube-apiserver --authorization-mode has Node
1.2.8 kube-apiserver --authorization-mode has RBAC
1.2.10 kube-apiserver --enable-admission-plugins lacks AlwaysAdmit
?1.2.11 kube-apiserver --enable-admission-plugins has AlwaysPullImages
1.2.12 kube-apiserver --disable-admission-plugins lacks ServiceAccount
1.2.13 kube-apiserver --disable-admission-plugins lacks NamespaceLifecycle
1.2.14 kube-apiserver --enable-admission-plugins has NodeRestriction
1.2.15 kube-apiserver --profiling is false
1.2.16 kube-apiserver --audit-log-path set
1.2.17 kube-apiserver --audit-log-maxage at-least 30
1.2.18 kube-apiserver --audit-log-maxbackup at-least 10
1.2.19 kube-apiserver --audit-log-maxsize at-least 100
1.2.21 kube-apiserver --service-account-lookup is true|true
1.2.22 kube-apiserver --service-account-key-file set
1.2.23 kube-apiserver --etcd-certfile+--etcd-keyfile set
1.2.24 kube-apiserver --tls-cert-file+--tls-private-key-file set
1.2.25 kube-apiserver --client-ca-file set
1.2.26 kube-apiserver --etcd-cafile set
?1.2.27 kube-apiserver --encryption-provider-config set
?1.2.29 kube-apiserver --tls-cipher-suites set
1.3 master Controller manager
?1.3.1 kube-controller-manager --terminated-pod-gc-threshold set
1.3.2 kube-controller-manager --profiling is false
1.3.3 kube-controller-manager --use-service-account-credentials is true
1.3.4 kube-controller-manager --service-account-private-key-file set
1.3.5 kube-controller-manager --root-ca-file set
1.3.6 kube-controller-manager --feature-gates lacks RotateKubeletServerCertificate=false
1.3.7 kube-controller-manager --bind-address is 127.0.0.1
1.4 master Scheduler
1.4.1 kube-scheduler --profiling is false
1.4.2 kube-scheduler --bind-address is 127.0.0.1
2 etcd etcd
2.1 etcd --cert-file+--key-file set
2.2 etcd --client-cert-auth is true
2.3 etcd --auto-tls is-not true
2.4 etcd --peer-cert-file+--peer-key-file set
2.5 etcd --peer-client-cert-auth is true
2.6 etcd --peer-auto-tls is-not true
3.2 controlplane Logging
?3.2.1 kube-apiserver --audit-policy-file set
4.1 node Files of the kubelet
4.1.1 /usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf mode at-most 600
4.1.2 /usr/lib/systemd/system/kubelet.service.d/10-kubeadm.conf owner is root:root
4.1.5 /etc/kubernetes/kubelet.conf mode at-most 600
4.1.6 /etc/kubernetes/kubelet.conf owner is root:root
?4.1.7 /etc/kubernetes/pki/ca.crt mode at-most 644
?4.1.8 /etc/kubernetes/pki/ca.crt owner is root:root
4.1.9 /var/lib/kubelet/config.yaml mode at-most 600
4.1.10 /var/lib/kubelet/config.yaml owner is root:root
4.2 node Kubelet
4.2.1 kubelet authentication.anonymous.enabled is false
4.2.2 kubelet authorization.mode is Webhook
4.2.3 kubelet authentication.x509.clientCAFile set
?4.2.4 kubelet readOnlyPort is 0|0
?4.2.5 kubelet streamingConnectionIdleTimeout is-not 0s
4.2.6 kubelet makeIPTablesUtilChains is true|true
4.2.10 kubelet rotateCertificates is true
?4.2.12 kubelet tlsCipherSuites set
?4.2.13 kubelet podPidsLimit at-least 1
?4.2.14 kubelet seccompDefault is true)";

struct Check {
  std::string id;
  std::string subject;
  std::string setting;
  std::string test;
  std::string value;
  std::string usual;  // the value of an absent setting
  bool only_warns = false;

  bool is_about_files() const { return subject.starts_with('/'); }
};

Check check_of(Words row) {
  row.resize(5);
  const auto values = split(row[4], '|');
  const bool only_warns = row[0].starts_with('?');
  return {.id = row[0].substr(only_warns ? 1 : 0),
          .subject = row[1],
          .setting = row[2],
          .test = row[3],
          .value = std::string(values.front()),
          .usual = std::string(values.size() > 1 ? values.back() : ""),
          .only_warns = only_warns};
}

std::string demand_of(const Check& check) {
  static const std::map<std::string, std::string_view> kWords = {{"is", "must be {}"},
                                                                 {"is-not", "must not be {}"},
                                                                 {"set", "must be set"},
                                                                 {"unset", "must not be set"},
                                                                 {"has", "must include {}"},
                                                                 {"lacks", "must not include {}"},
                                                                 {"at-least", "must be at least {}"},
                                                                 {"at-most", "must be {} or stricter"}};
  return fmt::format("{} {}", fmt::join(split(check.setting, '+'), " with "),
                     fmt::format(fmt::runtime(kWords.at(check.test)), check.value));
}

std::string remedy_of(const Check& check) {
  if (check.setting == "mode") return fmt::format("Run: chmod {} {}", check.value, check.subject);
  if (check.value == "etcd:etcd")
    return "Create the user if it is missing (useradd etcd), and run: chown etcd:etcd " + check.subject;
  if (check.setting == "owner") return fmt::format("Run: chown {} {}", check.value, check.subject);
  if (check.subject != "kubelet")
    return fmt::format("Edit /etc/kubernetes/manifests/{}.yaml: {}.", check.subject, demand_of(check));
  return fmt::format(
      "Edit /var/lib/kubelet/config.yaml: {}. Then run: systemctl restart kubelet\n"
      "A flag of the kubelet overrides that file; `systemctl cat kubelet` shows where its flags come from.",
      demand_of(check));
}

bool passes(const Check& check, const std::string& given) {
  constexpr int kOctal = 8;
  const std::string& found = given.empty() ? check.usual : given;
  if (check.test == "is" || check.test == "is-not") return (found == check.value) == (check.test == "is");
  if (check.test == "set" || check.test == "unset") return found.empty() == (check.test == "unset");
  if (check.test == "at-least") return whole_number(found) >= whole_number(check.value);
  if (check.test == "at-most")
    return (std::stoi(found, nullptr, kOctal) & ~std::stoi(check.value, nullptr, kOctal)) == 0;
  return (std::ranges::count(split(found, ','), check.value) > 0) == (check.test == "has");
}

// The last one counts, but the components join the values of a repeated list.
std::string flag_value(const Words& line, const std::string& flag, bool is_list) {
  std::string found;
  for (std::size_t i = 1; i < line.size(); ++i) {
    if (line[i] != flag && !line[i].starts_with(flag + "=")) continue;
    const bool has_next = i + 1 < line.size() && !line[i + 1].starts_with('-');
    const std::string alone = has_next ? line[i + 1] : "true";
    found =
        (is_list && !found.empty() ? found + "," : "") + (line[i] == flag ? alone : line[i].substr(flag.size() + 1));
  }
  return found;
}

class Inspector {
 public:
  Inspector(Machine& machine, Shell& shell) : shell_(shell) {
    for (const auto& [id, parent, process] : node_processes(machine))
      lines_.emplace(base_name(process->line[0]), process->line);
    if (machine.kubelet().is_active()) kubelet_ = nlohmann::json::parse(server_configuration(machine.setup()));
  }

  // What is wrong; nothing if the check passes.
  std::optional<std::string> problem(const Check& check) const {
    if (check.is_about_files()) return problem_of_files(check);
    const bool is_kubelet = check.subject == "kubelet";
    if (is_kubelet ? kubelet_.is_null() : !lines_.contains(check.subject)) return check.subject + " is not running";
    for (const auto part : split(check.setting, '+')) {
      const std::string setting(part);
      const bool is_list = check.test == "has" || check.test == "lacks";
      const std::string found =
          is_kubelet ? kubelet_setting(setting) : flag_value(lines_.at(check.subject), setting, is_list);
      if (!passes(check, found)) return fmt::format("{} is {}", setting, found.empty() ? "not set" : found);
    }
    return std::nullopt;
  }

 private:
  std::string kubelet_setting(const std::string& setting) const {
    const nlohmann::json& value = api::json_at(kubelet_, setting);
    if (value.is_string()) return value.get<std::string>();
    return value.is_null() ? "" : value.dump();
  }

  std::optional<std::string> problem_of_files(const Check& check) const {
    const std::string directory = absolute_path(check.subject, "..");
    bool is_found = false;
    for (const auto& name : shell_.names_in(directory)) {
      const std::string path = absolute_path(directory, name);
      const auto file = matches_pattern(base_name(check.subject), name) ? shell_.find_file(path) : nullptr;
      if (!file) continue;
      is_found = true;
      const std::string found = check.setting == "mode" ? fmt::format("{:o}", file->mode & 0777)
                                                        : account_name(shell_, "/etc/passwd", file->user) + ":" +
                                                              account_name(shell_, "/etc/group", file->group);
      if (!passes(check, found)) return fmt::format("the {} of {} is {}", check.setting, path, found);
    }
    if (is_found) return std::nullopt;
    return check.subject + " does not exist";
  }

  Shell& shell_;
  std::map<std::string, Words> lines_;  // by program
  nlohmann::json kubelet_;
};

Words listed(const CommandLine& options, std::string_view option) {
  Words items;
  for (const auto& value : options.values(option)) {
    for (const auto item : split(value, ',')) items.emplace_back(item);
  }
  return items;
}

// Ends the process for one that is not simulated.
Words chosen_targets(Machine& machine, Shell& shell, const CommandLine& options) {
  static const Words kTargets = {"master", "etcd", "controlplane", "node"};
  Words targets = listed(options, "targets");
  for (const auto& word : options.operands) {
    if (word != "run") targets.push_back(word);
  }
  for (const auto& target : targets) {
    if (std::ranges::count(kTargets, target) == 0)
      refuse_unknown(shell, "kube-bench", fmt::format("{} (the targets are {})", target, fmt::join(kTargets, ", ")));
  }
  if (!targets.empty()) return targets;
  const bool has_control_plane =
      machine.system->files->find("/etc/kubernetes/manifests/kube-apiserver.yaml") != nullptr;
  return has_control_plane || options.has("check") ? kTargets : Words{"node"};
}

struct Report {
  std::string results;
  std::string remedies;
  std::map<std::string, int> counts = {{"PASS", 0}, {"FAIL", 0}, {"WARN", 0}};
  nlohmann::json sections = nlohmann::json::array();

  void add_section(const std::string& id, const std::string& title) {
    results += fmt::format("[INFO] {} {}\n", id, title);
    sections.push_back({{"section", id}, {"desc", title}});
  }
  void add(const Check& check, const std::optional<std::string>& problem) {
    const std::string failure = check.only_warns ? "WARN" : "FAIL";
    const std::string status = problem ? failure : "PASS";
    const std::string title = fmt::format("{}: {}", check.subject, demand_of(check));
    ++counts[status];
    results += fmt::format("[{}] {} {}\n", status, check.id, title);
    if (problem) remedies += fmt::format("{} Found: {}.\n{}\n\n", check.id, *problem, remedy_of(check));
    sections.back()["results"].push_back(
        {{"test_number", check.id}, {"test_desc", title}, {"status", status}, {"remediation", remedy_of(check)}});
  }

  std::string text(const CommandLine& options) const {
    if (options.has("json")) {
      const nlohmann::json totals = {
          {"total_pass", counts.at("PASS")}, {"total_fail", counts.at("FAIL")}, {"total_warn", counts.at("WARN")}};
      const nlohmann::json controls = nlohmann::json::array({nlohmann::json::object({{"tests", sections}})});
      return nlohmann::json({{"Comment", kBenchmarkNotice}, {"Controls", controls}, {"Totals", totals}}).dump() + "\n";
    }
    std::string all = fmt::format("[INFO] {}\n", kBenchmarkNotice) + (options.has("noresults") ? "" : results + "\n");
    if (!remedies.empty() && !options.has("noremediations")) all += "== Remediations ==\n" + remedies;
    if (options.has("nosummary")) return all;
    return all + fmt::format("== Summary total ==\n{} checks PASS\n{} checks FAIL\n{} checks WARN\n", counts.at("PASS"),
                             counts.at("FAIL"), counts.at("WARN"));
  }
};

// These options choose the checks and their numbers.
void refuse_other_benchmark(Shell& shell, const CommandLine& options) {
  for (const std::string option : {"benchmark", "version", "config", "config-dir"}) {
    if (!options.has(option) || (option == "benchmark" && options.value(option) == kBenchmark)) continue;
    shell.process().exit(
        shell.fail(fmt::format("kube-bench: --{} {} is not simulated; only {} is, and other benchmarks number their "
                               "checks differently. Leave the option out, and find the check by its text",
                               option, options.value(option), kBenchmark)));
  }
}

Report inspect(Machine& machine, Shell& shell, const CommandLine& options) {
  refuse_other_benchmark(shell, options);
  const Words targets = chosen_targets(machine, shell, options);
  const Words wanted = listed(options, "check");
  const Words skipped = listed(options, "skip");
  const Inspector inspector(machine, shell);
  Report report;
  Words section;
  std::set<std::string> missing(wanted.begin(), wanted.end());
  bool is_announced = false;
  for (const Words& row : rows_of_words(kChecks)) {
    if (!row[1].starts_with('/') && !row[2].starts_with('-') && row[1] != "kubelet") {
      section = row;
      is_announced = false;
      continue;
    }
    const Check check = check_of(row);
    if (std::ranges::count(targets, section[1]) == 0) continue;
    if (!wanted.empty() && missing.erase(check.id) == 0) continue;
    if (std::ranges::count(skipped, check.id) + std::ranges::count(skipped, section[0]) > 0) continue;
    if (!std::exchange(is_announced, true))
      report.add_section(section[0], fmt::to_string(fmt::join(section.begin() + 2, section.end(), " ")));
    report.add(check, inspector.problem(check));
  }
  if (!missing.empty()) refuse_unknown(shell, "kube-bench", "for these targets, the check " + *missing.begin());
  return report;
}

}  // namespace
}  // namespace kubeloop::kubelet_sim::benchmark

namespace kubeloop::kubelet_sim {

int run_kube_bench(Machine& machine, Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  if (options.operands == Words{"version"}) {
    shell.print("kube-bench (simulated by kubeloop)\n");
    return 0;
  }
  const auto report = benchmark::inspect(machine, shell, options);
  shell.fail(benchmark::kBenchmarkNotice);
  if (!options.has("outputfile")) shell.print(report.text(options));
  if (options.has("outputfile") && !shell.write_file(options.value("outputfile"), report.text(options))) return 1;
  return report.counts.at("FAIL") > 0 ? leading_number<int>(options.value("exit-code")) : 0;
}

}  // namespace kubeloop::kubelet_sim
