// Finds the labs of each objective, adds up the weights, and writes that as text and as JSON.
#include "features/labs/learner/coverage.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>

namespace kubeloop::lab {
namespace {

constexpr std::size_t kCoverageColumns = 100;

double to_tenths(double percent) {
  return std::round(percent * 10) / 10;
}

std::vector<std::string> labs_that_train(const Catalogue& catalogue, const Objective& wanted) {
  const Domain& domain = catalogue.tracks.at(wanted.exam).domains.at(wanted.domain);
  const auto is_wanted = [&](const Objective& one) {
    return one.exam == wanted.exam && one.domain == wanted.domain &&
           domain.present_key(one.objective) == wanted.objective;
  };
  std::vector<std::string> ids;
  for (const auto& [id, lab] : catalogue.labs) {
    if (std::ranges::any_of(lab.objectives, is_wanted)) ids.push_back(id);
  }
  return ids;
}

ExamCoverage coverage_of_exam(const Catalogue& catalogue, const std::string& exam, const Track& track) {
  ExamCoverage coverage{.exam = exam, .title = track.title};
  int all = 0;
  for (const auto& [name, domain] : track.domains) all += domain.weight;
  for (const auto& [name, domain] : track.domains) {
    for (const auto& [key, info] : domain.objectives) {
      const double percent = 100.0 * domain.weight / all / static_cast<double>(domain.objectives.size());
      auto labs = labs_that_train(catalogue, {exam, name, key});
      if (!labs.empty() && info.unavailable.empty()) coverage.percent += info.partly.empty() ? percent : percent / 2;
      coverage.objectives.push_back(
          {name, domain.title, key, info, to_tenths(percent), std::move(labs), domain.weight});
    }
  }
  coverage.percent = to_tenths(coverage.percent);
  std::ranges::stable_sort(coverage.objectives, std::ranges::greater(), &ObjectiveCoverage::domain_weight);
  return coverage;
}

std::string objective_lines(const ObjectiveCoverage& objective) {
  const ObjectiveInfo& info = objective.info;
  const std::string indent(6, ' ');
  std::string text = fmt::format("    {} ({})\n", info.title, objective.key);
  if (!info.unavailable.empty()) text += indent + "Cannot be practiced here. " + info.unavailable + "\n";
  if (!info.partly.empty()) text += indent + "Only in part. " + info.partly + "\n";
  if (!info.story.empty()) text += indent + "Watch first: kubeloop run " + info.story + "\n";
  if (objective.labs.empty()) return info.unavailable.empty() ? text + indent + "No lab yet.\n" : text;
  std::string line;
  for (const auto& id : objective.labs) {
    if (indent.size() + line.size() + id.size() >= kCoverageColumns) text += indent + std::exchange(line, "") + "\n";
    line += (line.empty() ? "" : " ") + id + (&id == &objective.labs.back() ? "" : ",");
  }
  return text + indent + line + "\n";
}

std::string summary_line(const ExamCoverage& exam) {
  int with_lab = 0;
  int partly = 0;
  for (const auto& objective : exam.objectives) {
    if (objective.labs.empty() || !objective.info.unavailable.empty()) continue;
    ++with_lab;
    if (!objective.info.partly.empty()) ++partly;
  }
  return fmt::format("{}: {} of {} objectives have a lab{}\n", exam.exam, with_lab, exam.objectives.size(),
                     partly == 0 ? "" : fmt::format(", {} of them only in part", partly));
}

}  // namespace

bool is_multiple_choice(const std::string& exam) {
  return exam == "kcna" || exam == "kcsa";
}

std::string quiz_advice(const std::string& exam) {
  return "the real exam is multiple choice, not hands-on; `kubeloop quiz exam --track " + exam + "` has its format";
}

std::vector<ExamCoverage> coverage_of(const Catalogue& catalogue) {
  std::vector<ExamCoverage> exams;
  for (const auto& [exam, track] : catalogue.tracks) exams.push_back(coverage_of_exam(catalogue, exam, track));
  return exams;
}

std::string coverage_text(const std::vector<ExamCoverage>& exams) {
  std::string text, summary;
  for (const auto& exam : exams) {
    if (is_multiple_choice(exam.exam)) {
      summary += fmt::format("{}: {}\n", exam.exam, quiz_advice(exam.exam));
      if (exam.percent == 0) continue;
    } else {
      summary += summary_line(exam);
    }
    text += fmt::format("{} ({})\n", exam.title, exam.exam);
    std::string domain;
    for (const auto& objective : exam.objectives) {
      if (std::exchange(domain, objective.domain) != objective.domain)
        text += fmt::format("  {} ({}, weight {} %)\n", objective.domain_title, domain, objective.domain_weight);
      text += objective_lines(objective);
    }
    text += "\n";
  }
  return text + summary + "A lab trains a part of its objective. The real exam can ask for other parts.\n";
}

nlohmann::ordered_json coverage_json(const std::vector<ExamCoverage>& exams) {
  auto all = nlohmann::ordered_json::array();
  for (const auto& exam : exams) {
    auto objectives = nlohmann::ordered_json::array();
    for (const auto& one : exam.objectives) {
      objectives.push_back({{"domain", one.domain},
                            {"objective", one.key},
                            {"title", one.info.title},
                            {"percent", one.percent},
                            {"domainWeight", one.domain_weight},
                            {"labs", one.labs}});
      if (!one.info.unavailable.empty()) objectives.back()["unavailable"] = one.info.unavailable;
      if (!one.info.partly.empty()) objectives.back()["partly"] = one.info.partly;
      if (!one.info.story.empty()) objectives.back()["story"] = one.info.story;
    }
    all.push_back(
        {{"exam", exam.exam}, {"title", exam.title}, {"percentWithLab", exam.percent}, {"objectives", objectives}});
    all.back()["multipleChoice"] = is_multiple_choice(exam.exam);
  }
  return {{"exams", all}};
}

}  // namespace kubeloop::lab
