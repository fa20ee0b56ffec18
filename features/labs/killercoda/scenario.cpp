// Puts the parts of a scenario together as a lab, and decides whether it can run.
#include "features/labs/killercoda/scenario.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>
#include <set>

#include "features/labs/contents/confinement.hpp"
#include "features/labs/course.hpp"
#include "features/labs/killercoda/commands.hpp"
#include "features/labs/killercoda/environment.hpp"
#include "features/labs/killercoda/needs.hpp"
#include "libs/base/text.hpp"
#include "libs/os/shell/quoting.hpp"
#include "scenario-runner/language/input_files.hpp"

namespace kubeloop::lab::killercoda {
namespace {

namespace fs = std::filesystem;

constexpr int kScenarioPoints = 10;
constexpr std::size_t kMaxFindings = 20;                      // of each sort
constexpr Duration kVerifyTimeout = std::chrono::minutes(3);  // verify scripts wait for rollouts

bool is_plain_name(std::string_view name) {
  return name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-_") == std::string_view::npos;
}

std::string without_last_slash(const std::string& directory) {
  return (fs::path(directory) / "").parent_path();
}

LabInfo info_of(const std::string& directory, const Index& index) {
  LabInfo info;
  std::error_code ignored;
  info.folder = directory;
  info.id = id_of_name(fs::weakly_canonical(directory, ignored).filename());
  info.title = index.title.empty() ? info.id : index.title;
  for (const char* level : {"beginner", "intermediate", "advanced"}) {
    if (to_lower(index.difficulty) == level) info.level = level;
  }
  if (index.time.contains("min")) info.minutes = std::max(leading_number<int>(index.time), 0);
  info.points = kScenarioPoints;
  info.is_kubeadm = info.has_steps = info.is_killercoda = true;
  return info;
}

Result<void> refuse_lines(const std::vector<std::string>& lines) {
  if (lines.empty()) return {};
  return failure(400, "BadRequest", fmt::format("{}", fmt::join(lines, "\n")));
}

class LabBuilder {
 public:
  LabBuilder(const std::string& directory, const Index& index, Backend backend)
      : index_(index), backend_(std::move(backend)), lab_{info_of(directory, index)} {
    std::vector<const Part*> parts = {&index.intro, &index.finish};
    for (const auto& step : index.steps) parts.push_back(&step);
    for (const Part* part : parts) {
      for (const auto* file : {&part->background, &part->foreground, &part->verify}) scripts_ += file->text + "\n";
      providers_ += part->page.text + "\n";
    }
    for (const auto& asset : index.assets) providers_ += asset.target + "\n" + asset.bytes + "\n";
    providers_ += scripts_;
  }

  Result<Lab> build() {
    lab_.setup = setup_for(backend_);
    lab_.warnings = index_.warnings;
    check_backend();
    if (scripts_.contains("manifests/kube-apiserver.yaml")) lab_.nodes[kFirstNode].script = manifest_adjustment();
    if (scripts_.contains(".ssh/id_rsa")) lab_.nodes[kFirstNode].files = ssh_key_files();
    lab_.nodes[kFirstNode].files.merge(host_files(kFirstNode));
    if (backend_.has_second_node) lab_.nodes[kSecondNode].files = host_files(kSecondNode);
    for (const auto& asset : index_.assets) add_asset(asset);
    add_steps();
    if (!obstacles_.empty()) obstacles_.insert(obstacles_.begin(), lab_.folder + " cannot run in the simulation:");
    if (auto runs = refuse_lines(obstacles_); !runs) return failure(runs.error());
    return std::move(lab_);
  }

 private:
  void check_backend() {
    const bool sets_up_cluster = providers_.contains("kubectl ") || providers_.contains("kubeadm ");
    if (!backend_.has_cluster && sets_up_cluster) {
      obstacles_.push_back(fmt::format("{}: needs another backend: {}, a machine on which no cluster runs yet",
                                       index_.path, index_.image));
    } else if (!backend_.difference.empty()) {
      lab_.warnings.push_back(index_.path + ": " + backend_.difference);
    }
  }

  IsProvided provided() const {
    return [this](const std::string& name) {
      if (name.contains('.') && providers_.contains("host: " + name)) return true;
      return std::ranges::any_of(
          std::array{name + "()", name + " ()", "function " + name, "alias " + name + "=", "bin/" + name},
          [this](const std::string& definition) { return providers_.contains(definition); });
    };
  }

  void report(std::vector<std::string>& lines, const std::string& path, const Need& need) {
    if (lines.size() < kMaxFindings && reported_.emplace(&lines, need.sentence()).second)
      lines.push_back(fmt::format("{}:{}: {}", path, need.line, need.sentence()));
  }

  // A setup script may do without a program. If it does need it, kubeloop-strict notices.
  void check_script(const NamedFile& file, bool is_verify) {
    const std::string_view first = std::string_view(file.text).substr(0, file.text.find('\n'));
    if (first.starts_with("#!") && !first.contains("sh"))
      return report(obstacles_, file.path, {Need::Kind::kProgram, std::string(trim(first.substr(2))), 1});
    for (const auto& need : needs_of_script(file.text, provided())) {
      const bool is_plain_program = need.kind == Need::Kind::kProgram && is_plain_name(need.what);
      const bool is_optional = is_plain_program && !is_verify && (need.is_ignored || need.is_conditional);
      if (is_optional && need.is_ignored) dispensable_.insert(need.what);
      report(is_optional || !need.is_obstacle() ? lab_.warnings : obstacles_, file.path, need);
    }
  }

  void add_asset(const Asset& asset) {
    if (asset.node == kSecondNode && !backend_.has_second_node) {
      lab_.warnings.push_back(asset.source + ": it is for host02, but the backend has one node");
      return;
    }
    NodeSetup& node = lab_.nodes[asset.node];
    node.files[asset.target.substr(0, asset.target.rfind('/') + 1)] = {};
    node.files[asset.target].bytes = asset.bytes;
    if (!asset.mode.empty()) {
      node.script += fmt::format("chmod -- {} {}\n", kubelet_sim::in_single_quotes(asset.mode),
                                 kubelet_sim::in_single_quotes(asset.target));
    }
    if (!asset.source.ends_with(".sh")) return;
    if (scripts_.contains(fs::path(asset.source).filename().string()))
      return check_script({asset.source, asset.bytes}, false);
    for (const auto& need : needs_of_script(asset.bytes, provided())) report(lab_.warnings, asset.source, need);
  }

  void add_entry(Step& step, const Part& part, const std::string& name) {
    if (part.background.path.empty() && part.foreground.path.empty()) return;
    check_script(part.background, false);
    check_script(part.foreground, false);
    const NamedFile& main = part.background.path.empty() ? part.foreground : part.background;
    step.scripts.push_back({kFirstNode, main.path, entry_script(part, name, dispensable_)});
  }

  // Adds all but the shown text to the step.
  std::string add_page(Step& step, const NamedFile& file, bool is_intro) {
    const Page page = read_page(file.text);
    for (const auto& need : needs_of_page(page, provided())) report(lab_.warnings, file.path, need);
    if (file.text.contains("{{TRAFFIC_") && reported_.emplace(&lab_.warnings, "TRAFFIC").second)
      lab_.warnings.push_back(file.path + ": no browser reaches its links to ports; use curl on the node");
    step.tips += page.tips;
    step.solution += page.solution;
    std::vector<CodeBlock> blocks = is_intro ? page.blocks : with_walkthrough(page.blocks);
    std::string path = file.path.empty() ? "" : fs::path(file.path).replace_extension(".solution.sh").string();
    if (const auto script = simulator::read_referenced_file(path)) {
      blocks = {{.line = 1, .code = *script, .is_clickable = true}};
    } else {
      path = file.path;
    }
    const TypedSolution typed = commands_of_blocks(blocks, path);
    step.commands.insert(step.commands.end(), typed.commands.begin(), typed.commands.end());
    step.needs_editor |= typed.needs_editor;
    return page.shown;
  }

  void add_check(const Part& part, std::size_t number) {
    if (part.verify.path.empty()) return;
    check_script(part.verify, true);
    const std::string name = fmt::format("Step {}{}{}", number + 1, before_any(": ", part.title), part.title);
    LabCheck check{.name = name, .say = fmt::format("Step {} is not done yet.", number + 1), .weight = 1};
    check.explains = true;
    check.what = NodeCheck{.node = kFirstNode, .command = verify_script(part.verify), .within = kVerifyTimeout};
    check.step = number;
    lab_.checks.push_back(std::move(check));
    lab_.steps[number].verify_file = part.verify.path;
  }

  void add_steps() {
    lab_.steps.resize(std::max<std::size_t>(index_.steps.size(), 1));
    add_entry(lab_.steps[0], index_.intro, "intro");
    lab_.task = add_page(lab_.steps[0], index_.intro.page, true);
    for (std::size_t i = 0; i < index_.steps.size(); ++i) {
      const Part& part = index_.steps[i];
      lab_.steps[i].title = part.title;
      add_entry(lab_.steps[i], part, fmt::format("step{}", i + 1));
      add_check(part, i);
      lab_.steps[i].text = add_page(lab_.steps[i], part.page, false);
    }
    const Page finish = read_page(index_.finish.page.text);
    lab_.debrief = finish.shown + finish.tips + finish.solution;
    Step last{.title = "Finish"};
    add_entry(last, index_.finish, "finish");
    if (!last.scripts.empty()) lab_.steps.push_back(std::move(last));
    if (!lab_.checks.empty()) return;
    LabCheck check{.name = "The last step is reached; this scenario checks nothing", .weight = 1};
    check.say = "The node is not responding.";
    check.what = NodeCheck{.node = kFirstNode, .command = "true"};
    check.step = lab_.steps.size() - 1;
    lab_.checks.push_back(std::move(check));
  }

  const Index& index_;
  Backend backend_;
  Lab lab_;
  std::string scripts_;                // all that the index names, one after the other
  std::string providers_;              // those, the pages, and the assets with their paths
  std::set<std::string> dispensable_;  // missing programs whose failure the setup ignores
  std::vector<std::string> obstacles_;
  std::set<std::pair<const std::vector<std::string>*, std::string>> reported_;  // each list has a sentence once
};

}  // namespace

bool is_scenario(const std::string& directory) {
  std::error_code ignored;
  return fs::exists(directory + "/index.json", ignored) && !fs::exists(directory + "/lab.yaml", ignored);
}

Result<LabInfo> load_scenario_info(const std::string& directory) {
  const std::string folder = without_last_slash(directory);
  std::error_code ignored;
  if (fs::is_symlink(folder + "/index.json", ignored)) {
    if (auto inside = refuse_lines(find_outward_links(folder)); !inside) return failure(inside.error());
  }
  const auto index = read_index(folder, Reading::kIndexOnly);
  if (!index) return failure(index.error());
  return info_of(folder, *index);
}

Result<Lab> load(const std::string& directory) {
  const std::string folder = without_last_slash(directory);
  if (auto inside = refuse_lines(find_outward_links(folder)); !inside) return failure(inside.error());
  const auto index = read_index(folder, Reading::kAllFiles);
  if (!index) return failure(index.error());
  auto backend = find_backend(index->image);
  if (!backend) return failure(400, "BadRequest", index->path + ": needs another backend: " + index->image);
  return LabBuilder(folder, *index, std::move(*backend)).build();
}

}  // namespace kubeloop::lab::killercoda
