// `trivy` on a node: compares the packages of an image or an SBOM with a table of invented vulnerabilities.
#include <fmt/format.h>

#include <algorithm>
#include <nlohmann/json.hpp>

#include "features/toolbox/security/sbom.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::kubelet_sim::trivy {
namespace {

constexpr const char* kNotice =
    "kubeloop: all findings are invented for practice. They say nothing about the real image, and no CVE is among "
    "them.";
constexpr std::string_view kSeverities = "UNKNOWN,LOW,MEDIUM,HIGH,CRITICAL";

struct Vulnerability {
  std::string_view id;
  std::string_view severity;
  std::string_view packages;
  std::string_view fixed;  // older versions are affected; "": all are
  std::string_view title;
};
constexpr Vulnerability kVulnerabilities[] = {
    {"SIM-0001", "CRITICAL", "apk-tools", "2.12.0-r0", "a crafted index overwrites memory"},
    {"SIM-0002", "HIGH", "busybox ssl_client", "1.34.0", "a crafted archive writes outside its directory"},
    {"SIM-0003", "MEDIUM", "busybox ssl_client", "1.36.1-r20", "a long pattern crashes awk"},
    {"SIM-0004", "CRITICAL", "libssl1.0.0 libssl1.1 libcrypto1.1", "1.1.1k", "a handshake reveals private keys"},
    {"SIM-0005", "HIGH", "libssl1.0.0 libssl1.1 libcrypto1.1", "1.1.1w", "a certificate chain is not fully checked"},
    {"SIM-0006", "HIGH", "libssl3 libcrypto3", "3.0.12", "a crafted certificate causes an endless loop"},
    {"SIM-0007", "MEDIUM", "libssl3 libcrypto3", "3.3.2", "session tickets use memory without a limit"},
    {"SIM-0008", "HIGH", "musl", "1.2.2", "a long host name overflows a buffer"},
    {"SIM-0009", "CRITICAL", "zlib zlib1g", "1.2.12", "a crafted header overwrites memory"},
    {"SIM-0010", "HIGH", "libc6", "2.34", "a variable gives local users root"},
    {"SIM-0011", "LOW", "libc6", "", "a deep pattern exhausts the stack"},
    {"SIM-0012", "HIGH", "apt", "1.8", "a redirect replaces a package"},
    {"SIM-0013", "MEDIUM", "bash", "5.1", "privileges are not dropped"},
    {"SIM-0014", "LOW", "tar", "", "no warning for setuid files"},
    {"SIM-0015", "HIGH", "nginx", "1.21", "a crafted DNS response overwrites memory"},
    {"SIM-0016", "CRITICAL", "httpd", "2.4.52", "a path leaves the document root"},
    {"SIM-0017", "CRITICAL", "redis", "6.2", "a script leaves its sandbox"},
    {"SIM-0018", "HIGH", "mysql", "8", "a login is accepted without a password"},
    {"SIM-0019", "HIGH", "kube-apiserver kube-controller-manager kube-proxy kube-scheduler", "1.30",
     "many streams exhaust the memory"},
    {"SIM-0020", "CRITICAL", "amazonlinux", "2", "the release gets no more updates"},
    {"SIM-0021", "CRITICAL", "centos", "", "the release gets no more updates"}};

bool is_affected(const ImagePackage& package, const Vulnerability& flaw) {
  if (std::ranges::count(split(flaw.packages, ' '), package.name) == 0) return false;
  if (flaw.fixed.empty()) return true;
  // A tag such as "latest" or "2.4" stands for the newest version that it can mean.
  if (package.version.empty() || !is_digit(package.version[0])) return false;
  return is_older_release(package.version + ".999", flaw.fixed);
}

struct Finding {
  ImagePackage package;
  Vulnerability flaw;
};

// Ends the process for an unknown one.
Words wanted_severities(Shell& shell, const CommandLine& options) {
  const auto known = split(kSeverities, ',');
  Words given;
  for (const auto& value : options.has('s') ? options.values('s') : Words{std::string(kSeverities)}) {
    for (const auto name : split(value, ',')) {
      const auto found = std::ranges::find(known, to_lower(name), to_lower);
      if (found == known.end())
        shell.process().exit(shell.fail(fmt::format("trivy: the severity '{}' is not among {}", name, kSeverities)));
      given.emplace_back(*found);
    }
  }
  Words sorted(known.begin(), known.end());
  std::erase_if(sorted, [&](const std::string& name) { return std::ranges::count(given, name) == 0; });
  return sorted;
}

std::string target_of(const Sbom& sbom) {
  if (sbom.release.system.empty()) return sbom.name;
  return fmt::format("{} ({} {})", sbom.name, sbom.release.system, sbom.release.version);
}

std::string table_report(const Sbom& sbom, const std::vector<Finding>& findings, const Words& severities) {
  std::string counts;
  for (const auto& severity : severities) {
    const auto count = std::ranges::count(findings, severity, [](const Finding& one) { return one.flaw.severity; });
    counts += fmt::format("{}{}: {}", counts.empty() ? "" : ", ", severity, count);
  }
  std::vector<Words> rows{
      {"Library", "Vulnerability", "Severity", "Status", "Installed Version", "Fixed Version", "Title"}};
  for (const auto& [package, flaw] : findings) {
    rows.push_back({package.name, std::string(flaw.id), std::string(flaw.severity),
                    flaw.fixed.empty() ? "affected" : "fixed", package.version, std::string(flaw.fixed),
                    fmt::format("invented: {}", flaw.title)});
  }
  const std::string target = target_of(sbom);
  return fmt::format("Simulated by kubeloop: this report is invented.\n\n{}\n{}\nTotal: {} ({})\n\n{}", target,
                     std::string(target.size(), '='), findings.size(), counts,
                     findings.empty() ? "" : aligned_rows(rows));
}

std::string json_report(const Sbom& sbom, const std::vector<Finding>& findings) {
  nlohmann::json result = {{"Target", target_of(sbom)}, {"Class", "os-pkgs"}, {"Type", sbom.release.system}};
  for (const auto& [package, flaw] : findings) {
    nlohmann::json one = {{"VulnerabilityID", flaw.id},
                          {"PkgName", package.name},
                          {"InstalledVersion", package.version},
                          {"Severity", flaw.severity},
                          {"Status", flaw.fixed.empty() ? "affected" : "fixed"},
                          {"Title", fmt::format("invented: {}", flaw.title)}};
    if (!flaw.fixed.empty()) one["FixedVersion"] = flaw.fixed;
    result["Vulnerabilities"].push_back(std::move(one));
  }
  nlohmann::json report = {{"SchemaVersion", 2}, {"ArtifactName", sbom.name}, {"Comment", kNotice}};
  report["Results"].push_back(std::move(result));
  return report.dump(2, ' ', false, nlohmann::json::error_handler_t::replace) + "\n";
}

int report_on(Shell& shell, const CommandLine& options, const Sbom& sbom) {
  if (!sbom.is_simulated)
    return shell.fail("trivy: a scan of other SBOMs than those of this trivy and bom is not simulated");
  const Words severities = wanted_severities(shell, options);
  std::vector<Finding> findings;
  for (const ImagePackage& package : sbom.release.packages) {
    shell.take_step();
    for (const Vulnerability& flaw : kVulnerabilities) {
      const bool is_wanted =
          std::ranges::count(severities, flaw.severity) > 0 && !(flaw.fixed.empty() && options.has("ignore-unfixed"));
      if (is_wanted && is_affected(package, flaw)) findings.push_back({package, flaw});
    }
  }
  shell.fail(kNotice);
  const std::string format = to_lower(options.value('f', "table"));
  if (format != "table" && format != "json")
    return write_result(shell, options, sbom_text(sbom, format, "trivy", shell.process().wall())) ? 0 : 1;
  const std::string text = format == "json" ? json_report(sbom, findings) : table_report(sbom, findings, severities);
  if (!write_result(shell, options, text)) return 1;
  return findings.empty() ? 0 : leading_number<int>(options.value("exit-code"));
}

}  // namespace
}  // namespace kubeloop::kubelet_sim::trivy

namespace kubeloop::kubelet_sim {

int run_trivy(Machine& machine, Shell& shell, const Words& line) {
  const CommandLine options(shell, line);
  const Words& words = options.operands;
  const std::string command = words.empty() ? "" : words[0];
  const bool is_image = command == "image" || command == "i";
  if (command == "version") return run_trivy(machine, shell, {line[0], "--version"});
  if (!command.empty() && !is_image && command != "sbom") return not_simulated(shell);
  if (options.has("download-db-only")) return shell.fail(trivy::kNotice, 0);
  if (words.size() != (options.has("input") ? 1U : 2U))
    return shell.fail("Usage: trivy image [OPTION]... IMAGE, trivy image --input ARCHIVE, or trivy sbom FILE");
  if (options.has("input")) return trivy::report_on(shell, options, sbom_of_archive(shell, options.value("input")));
  return trivy::report_on(shell, options,
                          is_image ? sbom_of_image(machine, shell, words[1]) : read_sbom(shell, words[1]));
}

}  // namespace kubeloop::kubelet_sim
