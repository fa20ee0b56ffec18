// Draws the tasks of an exam by its domains and objectives, and finds the labs that can be tasks.
#include "features/labs/learner/exam_plan.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <tuple>

#include "features/labs/quiz/practice.hpp"
#include "libs/base/text.hpp"
#include "libs/base/user_file.hpp"
#include "libs/base/whole_files.hpp"

namespace kubeloop::lab {
namespace {

constexpr std::int64_t kNeverUsed = -1;

struct ExamCandidate {
  const LabInfo* lab = nullptr;
  std::int64_t last_used = kNeverUsed;
  bool is_borrowed = false;  // the lab names another domain first
};

struct ObjectivePool {
  std::vector<ExamCandidate> labs;      // those not drawn yet, the preferred one first
  std::int64_t last_used = kNeverUsed;  // of any of its labs
  int tasks = 0;                        // that train it, in whichever domain they count

  [[nodiscard]] auto rank() const { return std::tuple(labs.front().last_used, tasks, last_used); }
};

struct DomainPool {
  std::string name;
  int weight = 0;
  std::vector<ObjectivePool> objectives;  // each has a lab; their order decides between equal ranks
  int tasks = 0;

  // The method of Sainte-Laguë, by which parliaments share their seats.
  [[nodiscard]] double claim() const { return objectives.empty() ? 0 : weight / (2.0 * tasks + 1); }
};

std::vector<ObjectivePool> objectives_of_domain(const Catalogue& catalogue, const std::string& exam,
                                                const std::string& domain, const History& seen) {
  std::map<std::string, ObjectivePool> by_key;
  for (const auto& [id, lab] : catalogue.labs) {
    const std::int64_t last_used = seen.contains(id) ? seen.at(id).last_used : kNeverUsed;
    for (const Objective& trained : lab.objectives) {
      if (trained.exam != exam || trained.domain != domain) continue;
      ObjectivePool& pool = by_key[trained.objective];
      pool.labs.push_back({&lab, last_used, domain_in(lab, exam) != domain});
      pool.last_used = std::max(pool.last_used, last_used);
    }
  }
  std::vector<ObjectivePool> pools;
  pools.reserve(by_key.size());
  for (auto& [key, pool] : by_key) pools.push_back(std::move(pool));
  return pools;
}

void put_in_drawing_order(std::vector<ObjectivePool>& objectives, std::uint64_t seed, Rng& rng) {
  ObjectivePool first = objectives[seed % objectives.size()];
  objectives.erase(objectives.begin() + static_cast<std::ptrdiff_t>(seed % objectives.size()));
  rng.shuffle(objectives);
  objectives.insert(objectives.begin(), std::move(first));
  for (ObjectivePool& objective : objectives) {
    rng.shuffle(objective.labs);
    std::ranges::stable_sort(objective.labs, {},
                             [](const ExamCandidate& lab) { return std::pair(lab.last_used, lab.is_borrowed); });
  }
}

std::vector<DomainPool> pools_of(const Catalogue& catalogue, const std::string& exam, std::uint64_t seed,
                                 const History& seen) {
  Rng rng(seed);
  std::vector<DomainPool> pools;
  for (const auto& [name, domain] : catalogue.tracks.at(exam).domains) {
    DomainPool pool{name, domain.weight, objectives_of_domain(catalogue, exam, name, seen)};
    if (pool.objectives.empty()) continue;
    put_in_drawing_order(pool.objectives, seed, rng);
    pools.push_back(std::move(pool));
  }
  rng.shuffle(pools);  // chance decides between equal claims
  return pools;
}

// Takes the lab out of every pool, and counts it for each objective that it trains.
void remove_from_pools(std::vector<DomainPool>& pools, const LabInfo* lab) {
  for (DomainPool& domain : pools) {
    for (ObjectivePool& objective : domain.objectives) {
      const auto is_lab = [lab](const ExamCandidate& candidate) { return candidate.lab == lab; };
      if (std::erase_if(objective.labs, is_lab) > 0) ++objective.tasks;
    }
    std::erase_if(domain.objectives, [](const ObjectivePool& objective) { return objective.labs.empty(); });
  }
}

std::string text_of_lab_file(const LabInfo& lab, const char* name) {
  return read_user_file(lab.folder + "/" + name, {.pipes = Pipes::kRefuse}).value_or("");
}

bool runs_kubeloop_command(std::string_view script) {
  constexpr std::string_view kCall = "kubeloop ";
  for (const std::string_view line : split(script, '\n')) {
    if (trim(line).starts_with('#')) continue;
    for (auto at = line.find(kCall); at != std::string_view::npos; at = line.find(kCall, at + 1)) {
      const bool is_word = at == 0 || std::string_view(" \t(|;&`").contains(line[at - 1]);
      if (is_word && !trim(line.substr(at + kCall.size())).starts_with("ssh")) return true;
    }
  }
  return false;
}

// Reads only two texts, because parsing every lab would slow down the start of each exam.
bool is_hands_on(const LabInfo& lab) {
  return !text_of_lab_file(lab, "checks.yaml").contains("question:") &&
         !runs_kubeloop_command(text_of_lab_file(lab, "solution.sh"));
}

// The first command in the text of a task that is off during an exam, as "kubeloop explain"; "" if there is none.
std::string forbidden_command_in(const std::string& task) {
  constexpr std::array kForbidden = {"explain", "why", "reach", "capacity", "flow", "check"};
  for (const char* word : kForbidden) {
    std::string command = std::string("kubeloop ") + word;
    if (task.contains(command + " ") || task.contains(command + "`") || task.contains(command + "\n")) return command;
  }
  return "";
}

}  // namespace

std::string why_no_task(const LabInfo& one) {
  if (const std::string program = missing_program(one); !program.empty())
    return fmt::format("needs {}, which is not in your PATH", program);
  // Only `lab check` leads from one step to the next.
  if (path_exists(one.folder + "/steps") || !path_exists(one.folder + "/lab.yaml"))
    return "has steps, and a task of an exam cannot have them";
  if (const std::string command = forbidden_command_in(text_of_lab_file(one, "task.md")); !command.empty())
    return fmt::format("asks for `{}`, which is disabled during an exam", command);
  return "";
}

void keep_drawable_labs(Catalogue& catalogue, const std::string& exam) {
  const bool is_hands_on_exam = exam == "cka" || exam == "ckad" || exam == "cks";
  std::erase_if(catalogue.labs, [&](const auto& entry) {
    const LabInfo& lab = entry.second;
    return domain_in(lab, exam).empty() || !why_no_task(lab).empty() || (is_hands_on_exam && !is_hands_on(lab));
  });
}

std::string domain_in(const LabInfo& lab, const std::string& exam) {
  const auto found = std::ranges::find(lab.objectives, exam, &Objective::exam);
  return found == lab.objectives.end() ? "" : found->domain;
}

int minutes_of(const Catalogue& catalogue, const std::vector<PlannedTask>& tasks) {
  int minutes = 0;
  for (const auto& task : tasks) minutes += catalogue.labs.at(task.id).minutes;
  return minutes;
}

std::vector<PlannedTask> draw_tasks(const Catalogue& catalogue, const std::string& exam, ExamSize size,
                                    std::uint64_t seed, const History& seen) {
  auto pools = pools_of(catalogue, exam, seed, seen);
  std::vector<PlannedTask> tasks;
  int minutes = 0;
  while (std::ssize(tasks) < size.tasks && !pools.empty()) {
    DomainPool& domain = *std::ranges::max_element(pools, {}, &DomainPool::claim);
    if (domain.objectives.empty()) break;
    const LabInfo* lab = std::ranges::min_element(domain.objectives, {}, &ObjectivePool::rank)->labs.front().lab;
    minutes += lab->minutes;
    const bool has_enough = std::ssize(tasks) >= std::max(size.least_tasks, 1);
    if (size.may_have_fewer_tasks && minutes > size.minutes && has_enough) break;
    tasks.push_back({lab->id, domain.name});
    ++domain.tasks;
    remove_from_pools(pools, lab);
  }
  return tasks;
}

std::vector<double> task_weights(const Catalogue& catalogue, const std::string& exam,
                                 const std::vector<PlannedTask>& tasks) {
  const auto& domains = catalogue.tracks.at(exam).domains;
  std::map<std::string, int> points;  // by domain
  for (const auto& [id, domain] : tasks) points[domain] += catalogue.labs.at(id).points;
  int all = 0;
  for (const auto& [name, sum] : points) all += domains.at(name).weight;
  std::vector<double> weights;
  weights.reserve(tasks.size());
  for (const auto& [id, domain] : tasks)
    weights.push_back(100.0 * domains.at(domain).weight * catalogue.labs.at(id).points / all / points.at(domain));
  return weights;
}

std::string documentation_of(const LabInfo& lab, const Tracks& tracks) {
  if (!lab.docs.empty()) return lab.docs;
  for (const auto& [exam, domain_name, key] : lab.objectives) {
    if (!tracks.contains(exam) || !tracks.at(exam).domains.contains(domain_name)) continue;
    const Domain& domain = tracks.at(exam).domains.at(domain_name);
    const auto objective = domain.objectives.find(domain.present_key(key));
    if (objective != domain.objectives.end() && !objective->second.docs.empty()) return objective->second.docs;
  }
  return "";
}

}  // namespace kubeloop::lab
