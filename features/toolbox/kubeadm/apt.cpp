// The programs apt, apt-get, apt-cache and apt-mark, for the packages of package_database.cpp and of the catalogue.
// Any other package is left to play_install.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include "features/toolbox/catalogue/catalogue.hpp"
#include "features/toolbox/kubeadm/node_packages.hpp"
#include "features/toolbox/kubeadm/node_programs.hpp"
#include "kubelet-sim/programs/program_table.hpp"
#include "libs/base/text.hpp"
#include "libs/os/shell/patterns.hpp"

namespace kubeloop::kubelet_sim::kubeadm {
namespace {

constexpr int kAptFailed = 100;
constexpr const char* kStandInVersion = "0+kubeloop";
constexpr std::size_t kMaxAptOperands = 200;
constexpr const char* kReadingLists =
    "Reading package lists... Done\nBuilding dependency tree... Done\nReading state information... Done\n";

class Apt {
 public:
  Apt(Machine& machine, Shell& shell, const Words& line)
      : shell_(shell), options_(shell, line), packages_(machine, shell) {
    if (options_.operands.size() > kMaxAptOperands) give_up("kubeloop: too many packages");
    if (!options_.operands.empty()) names_.assign(options_.operands.begin() + 1, options_.operands.end());
  }

  int run() {
    static const std::map<std::string, void (Apt::*)()> kVerbs = {
        {"update", &Apt::update},   {"install", &Apt::install},      {"reinstall", &Apt::install},
        {"upgrade", &Apt::upgrade}, {"dist-upgrade", &Apt::upgrade}, {"full-upgrade", &Apt::upgrade},
        {"remove", &Apt::remove},   {"purge", &Apt::remove},         {"autoremove", &Apt::remove},
        {"madison", &Apt::madison}, {"policy", &Apt::policy},        {"show", &Apt::show},
        {"list", &Apt::list},       {"search", &Apt::search},        {"download", &Apt::download}};
    Words verbs;
    for (const auto& [verb, work] : kVerbs) verbs.push_back(verb);
    if (options_.operands.empty()) return shell_.fail(fmt::format("Commands: {} clean", fmt::join(verbs, " ")));
    const std::string& verb = options_.operands[0];
    if (verb.ends_with("clean")) return 0;  // nothing is cached
    if (!kVerbs.contains(verb)) give_up("Invalid operation " + verb);
    (this->*kVerbs.at(verb))();
    return code_;
  }

 private:
  using Changes = std::map<std::string, std::string>;  // the new version by name; "": it is removed

  bool is_known(const std::string& name) const {
    return find_known_package(name) || packages_.installed.contains(name);
  }
  static std::string origin_of(const std::string& name, const std::string& version) {
    const auto* known = find_known_package(name);
    if (known == nullptr || !known->version.empty()) return "http://deb.debian.org/debian stable/main amd64 Packages";
    return repository_url(Release::parse(version).value_or(Release()).minor_number) + "  Packages";
  }
  // The name and the version that "kubeadm" or "kubeadm=1.35.1-*" means.
  std::pair<std::string, std::string> resolve(const std::string& wanted) const {
    const std::string name = wanted.substr(0, wanted.find('='));
    if (packages_.candidate(name).empty()) give_up("Unable to locate package " + name);
    if (name == wanted) return {name, packages_.candidate(name)};
    const std::string pattern = wanted.substr(name.size() + 1);
    Words versions = packages_.offered(name);
    versions.push_back(packages_.version_of(name));
    for (const auto& version : versions) {
      if (!version.empty() && matches_pattern(pattern, version, &shell_.process())) return {name, version};
    }
    give_up(fmt::format("Version '{}' for '{}' was not found", pattern, name));
  }

  void update() {
    shell_.print("Hit:1 http://deb.debian.org/debian stable InRelease\n");
    std::set<int> fetched;
    std::string missing;
    for (const int minor_number : packages_.sources()) {
      if (newest_release(minor_number)) {
        fetched.insert(minor_number);
        shell_.print(fmt::format("Get:{} {}  InRelease\n", fetched.size() + 1, repository_url(minor_number)));
      } else {
        missing = repository_url(minor_number);
      }
    }
    packages_.keep_lists(fetched);
    packages_.disk.write(std::string(kPackageLists) + "/Packages", "");  // for the packages that are not known
    shell_.print("Reading package lists... Done\n");
    if (!missing.empty()) give_up(fmt::format("Failed to fetch {}/InRelease  403  Forbidden", missing));
  }
  void install() {
    shell_.print(kReadingLists);
    Changes changes;
    Words others = {"apt-get", "install"};
    for (const auto& wanted : names_) {
      if (wanted.ends_with(".deb")) give_up("kubeloop: apt is not simulated for a file; `dpkg -i` installs it");
      if (const std::string package = wanted.substr(0, wanted.find('=')); !is_known(package)) {
        const auto* entry = stand_ins::find_package(package);
        if (entry == nullptr) others.push_back(wanted);
        if (entry == nullptr || options_.has("only-upgrade")) continue;
        shell_.fail(entry->warning());
        changes[package] = kStandInVersion;
        continue;
      }
      const auto [name, version] = resolve(wanted);
      if (options_.has("only-upgrade") && packages_.version_of(name).empty()) {
        shell_.print(fmt::format("Skipping {}, it is not installed and only upgrades are requested.\n", name));
        continue;
      }
      const bool repeats = options_.has("reinstall") || options_.operands[0] == "reinstall";
      if (version != packages_.version_of(name) || repeats) {
        changes[name] = version;
      } else {
        shell_.print(fmt::format("{} is already the newest version ({}).\n", name, version));
      }
    }
    const bool has_others = others.size() > 2;
    if (options_.has("s")) others.emplace_back("-s");
    if (has_others) code_ = play_install(shell_, others);
    if (code_ == 0 && (!has_others || !changes.empty())) apply(changes);
  }
  void upgrade() {
    shell_.print(kReadingLists);
    Changes changes;
    Words kept;
    for (const auto& [name, package] : packages_.installed) {
      if (!find_known_package(name) || packages_.candidate(name) == package.version) continue;
      if (package.is_held) kept.push_back(name);
      if (!package.is_held) changes[name] = packages_.candidate(name);
    }
    print_names("The following packages have been kept back:", kept);
    apply(changes);
  }
  void remove() {
    shell_.print(kReadingLists);
    Changes changes;
    for (const auto& pattern : names_) {
      const std::size_t before = changes.size();
      for (const auto& [name, package] : packages_.installed) {
        if (matches_pattern(pattern, name, &shell_.process())) changes[name] = "";
      }
      if (changes.size() == before)
        shell_.print(fmt::format("Package '{}' is not installed, so not removed\n", pattern));
    }
    apply(changes);
  }
  void print_names(std::string_view title, const Words& names) const {
    if (!names.empty()) shell_.print(fmt::format("{}\n  {}\n", title, fmt::join(names, " ")));
  }
  void apply(const Changes& changes) {
    Words held, added, removed, upgraded, downgraded;
    for (const auto& [name, version] : changes) {
      const std::string before = packages_.version_of(name);
      if (!before.empty() && before != version && packages_.installed.at(name).is_held) held.push_back(name);
      Words& group = version.empty()                     ? removed
                     : before.empty()                    ? added
                     : is_older_version(version, before) ? downgraded
                                                         : upgraded;
      group.push_back(name);
    }
    print_names("The following packages will be REMOVED:", removed);
    print_names("The following NEW packages will be installed:", added);
    print_names("The following held packages will be changed:", held);
    print_names("The following packages will be upgraded:", upgraded);
    print_names("The following packages will be DOWNGRADED:", downgraded);
    shell_.print(fmt::format("{} upgraded, {} newly installed, {} downgraded, {} to remove.\n", upgraded.size(),
                             added.size(), downgraded.size(), removed.size()));
    if (options_.has("s")) return;
    const bool needs_answer = !held.empty() || !downgraded.empty() || !removed.empty();
    if (options_.has("y")) {
      if (!downgraded.empty() && !options_.has("allow-downgrades"))
        give_up("Packages were downgraded and -y was used without --allow-downgrades.");
      if (!held.empty() && !options_.has("allow-change-held-packages"))
        give_up("Held packages were changed and -y was used without --allow-change-held-packages.");
    } else if (needs_answer && !is_confirmed()) {
      code_ = shell_.fail("Abort.");
      return;
    }
    for (const auto& [name, version] : changes) {
      if (version.empty()) packages_.remove(name);
      if (!version.empty()) packages_.install(name, version);
    }
  }
  bool is_confirmed() const {
    shell_.print("Do you want to continue? [Y/n] ");
    const auto answer = shell_.read_line();
    return answer && (is_space(answer->front()) || to_lower(*answer).starts_with('y'));
  }

  void madison() {
    for (const auto& name : names_) {
      if (packages_.candidate(name).empty()) shell_.fail("N: Unable to locate package " + name);
      for (const auto& version : packages_.offered(name))
        shell_.print(fmt::format("{:>10} | {:>10} | {}\n", name, version, origin_of(name, version)));
    }
  }
  void policy() {
    for (const auto& name : names_) {
      const std::string present = packages_.version_of(name), candidate = packages_.candidate(name);
      if (candidate.empty()) {
        shell_.fail("N: Unable to locate package " + name);
        continue;
      }
      shell_.print(fmt::format("{}:\n  Installed: {}\n  Candidate: {}\n  Version table:\n", name,
                               present.empty() ? "(none)" : present, candidate));
      for (const auto& version : packages_.offered(name)) {
        shell_.print(fmt::format(" {:3} {} 500\n        500 {}\n", version == present ? "***" : "", version,
                                 origin_of(name, version)));
      }
    }
  }
  static std::string control_text(const std::string& name, const std::string& version) {
    std::string text = package_status_text(name, {version});
    const auto status = text.find("Status: ");
    return text.erase(status, text.find('\n', status) + 1 - status);
  }
  void show() {
    const bool shows_all = options_.has("a") || base_name(shell_.process().line.at(0)) == "apt-cache";
    for (const auto& wanted : names_) {
      const auto [name, best] = resolve(wanted);
      const Words offered = packages_.offered(name);
      for (const auto& version : shows_all&& name == wanted && !offered.empty() ? offered : Words{best})
        shell_.print(control_text(name, version) + "\n");
    }
  }
  void list() {
    shell_.print("Listing... Done\n");
    std::set<std::string> all;
    for (const auto& known : known_packages()) all.emplace(known.name);
    for (const auto& [name, package] : packages_.installed) all.insert(name);
    for (const auto& name : all) {
      const auto is_named = [&](const std::string& pattern) {
        return matches_pattern(pattern, name, &shell_.process());
      };
      const std::string present = packages_.version_of(name), candidate = packages_.candidate(name);
      const bool is_upgradable = !present.empty() && candidate != present;
      if (!names_.empty() && std::ranges::none_of(names_, is_named)) continue;
      if (options_.has("upgradable") && !is_upgradable) continue;
      for (const auto& version :
           options_.has("a") ? packages_.offered(name) : Words{options_.has("installed") ? present : candidate}) {
        const std::string note = version != present ? (is_upgradable ? " [upgradable from: " + present + "]" : "")
                                 : is_upgradable    ? " [installed,upgradable to: " + candidate + "]"
                                                    : " [installed]";
        if (!version.empty()) shell_.print(fmt::format("{}/stable {} amd64{}\n", name, version, note));
      }
    }
  }
  void search() {
    for (const auto& known : known_packages()) {
      const std::string text = fmt::format("{} - {}\n", known.name, known.description);
      if (std::ranges::all_of(names_, [&](const auto& word) { return to_lower(text).contains(to_lower(word)); }))
        shell_.print(text);
    }
  }
  void download() {
    for (const auto& wanted : names_) {
      const auto [name, version] = resolve(wanted);
      if (!shell_.write_file(fmt::format("{}_{}_amd64.deb", name, version), control_text(name, version)))
        code_ = kAptFailed;
    }
  }

  Shell& shell_;
  CommandLine options_;
  NodePackages packages_;
  Words names_;
  int code_ = 0;
};

int mark_packages(Machine& machine, Shell& shell, const Words& words) {
  NodePackages packages(machine, shell);
  if (words == Words{"showhold"}) {
    for (const auto& [name, package] : packages.installed) {
      if (package.is_held) shell.print(name + "\n");
    }
    return 0;
  }
  if (words.size() < 2 || (words[0] != "hold" && words[0] != "unhold"))
    give_up("Usage: apt-mark hold|unhold PACKAGE..., apt-mark showhold");
  const bool holds = words[0] == "hold";
  for (const auto& name : std::span(words).subspan(1)) {
    const auto found = packages.installed.find(name);
    if (found == packages.installed.end() && !find_known_package(name)) give_up("Unable to locate package " + name);
    const bool was_held = found != packages.installed.end() && std::exchange(found->second.is_held, holds);
    if (holds) shell.print(name + (was_held ? " was already set on hold.\n" : " set on hold.\n"));
    if (!holds) shell.print(was_held ? "Canceled hold on " + name + ".\n" : name + " was already not on hold.\n");
  }
  packages.save();
  return 0;
}

int with_apt_errors(Shell& shell, const std::function<int()>& work) {
  int code = 0;
  const auto refusal = kubectl::refusal_of([&] { code = work(); });
  return refusal ? shell.fail("E: " + refusal->message, kAptFailed) : code;
}

}  // namespace

int run_apt(Machine& machine, Shell& shell, const Words& line) {
  return with_apt_errors(shell, [&] { return Apt(machine, shell, line).run(); });
}

int run_apt_mark(Machine& machine, Shell& shell, const Words& line) {
  return with_apt_errors(shell, [&] { return mark_packages(machine, shell, CommandLine(shell, line).operands); });
}

}  // namespace kubeloop::kubelet_sim::kubeadm
