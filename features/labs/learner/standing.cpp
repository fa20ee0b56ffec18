// Adds up a learner's grades by domain, and writes their standing as tables, text and JSON.
#include "features/labs/learner/standing.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <span>

#include "features/labs/learner/next_lab.hpp"

namespace kubeloop::lab {
namespace {

constexpr std::size_t kShownPastExams = 10;

std::string track_of_past_exam(const PastExam& exam) {
  return exam.id.substr(exam.id.find('-') + 1);
}

void add_lab_grades(DomainStanding& domain, const Catalogue& catalogue, const std::string& exam,
                    const History& history) {
  const auto is_here = [&](const Objective& trained) { return trained.exam == exam && trained.domain == domain.key; };
  int sum = 0;
  for (const auto& [id, lab] : catalogue.labs) {
    if (std::ranges::none_of(lab.objectives, is_here)) continue;
    ++domain.items;
    const auto past = history.find(id);
    if (past == history.end() || !past->second.percent) continue;
    ++domain.graded;
    sum += *past->second.percent;
  }
  if (domain.graded > 0) domain.percent = sum / domain.graded;
}

void add_question_grades(DomainStanding& domain, const std::string& exam,
                         const std::vector<quiz::ObjectiveProgress>& objectives) {
  int right = 0;
  for (const auto& objective : objectives) {
    if (objective.topic.exam != exam || objective.topic.domain != domain.key) continue;
    domain.items += objective.questions;
    domain.graded += objective.right + objective.wrong;
    right += objective.known;
  }
  if (domain.graded > 0) domain.percent = 100 * right / domain.graded;
}

// As for labs: first what is below the pass mark, then what has no grade, then the rest.
void advise_questions(Standing& standing) {
  auto domains = standing.domains;
  std::erase_if(domains, [](const DomainStanding& domain) { return domain.items == 0; });
  if (domains.empty()) return;
  const DomainStanding weakest = std::ranges::min(domains, {}, [&standing](const DomainStanding& domain) {
    return domain.percent ? *domain.percent : standing.pass_percent - 0.5;
  });
  standing.next_domain = weakest.key;
  standing.advice = fmt::format("The questions on {}\n{}\n", weakest.title,
                                weakest.percent ? "This is your weakest domain." : "You have answered none of them.");
}

void advise_lab(Standing& standing, const Catalogue& catalogue, const History& history) {
  const auto proposal = propose_lab(catalogue, standing.exam, history);
  if (!proposal) return;
  const LabInfo& lab = catalogue.labs.at(proposal->id);
  standing.next_domain = proposal->objective.domain;
  standing.next_lab = lab.id;
  standing.advice = fmt::format("{} ({}, about {} minutes)\nObjective: {}.\n{}", lab.title, lab.id, lab.minutes,
                                proposal->objective.info.title, proposal->reason);
}

}  // namespace

std::string present_exam(const Catalogue& catalogue, const LearnerRecord& record) {
  const std::string last = record.exams.empty() ? "" : track_of_past_exam(record.exams.back());
  return catalogue.tracks.contains(last) ? last : usual_exam(catalogue, record.labs);
}

Standing standing_in(const Catalogue& catalogue, const std::string& exam, const LearnerRecord& record) {
  const Track& track = catalogue.tracks.at(exam);
  Standing standing{exam, track.title, track.pass_percent, is_multiple_choice(exam)};
  for (const auto& [key, about] : track.domains) {
    DomainStanding domain{key, about.title, about.weight};
    if (standing.is_of_questions) {
      add_question_grades(domain, exam, record.questions);
    } else {
      add_lab_grades(domain, catalogue, exam, record.labs);
    }
    standing.domains.push_back(std::move(domain));
  }
  std::ranges::stable_sort(standing.domains, std::ranges::greater(), &DomainStanding::weight);
  for (const PastExam& past : record.exams) {
    if (track_of_past_exam(past) == exam) standing.exams.push_back(past);
  }
  if (standing.is_of_questions) {
    advise_questions(standing);
  } else {
    advise_lab(standing, catalogue, record.labs);
  }
  return standing;
}

Table domains_table(const Standing& standing) {
  Table table = {{"DOMAIN", "WEIGHT", "YOUR GRADE", standing.is_of_questions ? "QUESTIONS ANSWERED" : "LABS GRADED"}};
  for (const auto& domain : standing.domains) {
    table.push_back({domain.title, fmt::format("{} %", domain.weight),
                     domain.percent ? fmt::format("{} %", *domain.percent) : "-",
                     fmt::format("{} of {}", domain.graded, domain.items)});
  }
  return table;
}

Table past_exams_table(const Standing& standing) {
  Table table = {{"FINISHED", "TASKS", "MINUTES", "RESULT", "WEAKEST DOMAIN"}};
  for (const auto& exam : std::span(standing.exams).last(std::min(standing.exams.size(), kShownPastExams))) {
    table.push_back({exam.finished.substr(0, exam.finished.find('T')), std::to_string(exam.tasks),
                     std::to_string(exam.seconds / 60),
                     fmt::format("{} %, {}passed", exam.percent, exam.is_passed ? "" : "not "),
                     exam.weakest_domain.empty() ? "-" : exam.weakest_domain});
  }
  return table;
}

std::string standing_text(const Standing& standing) {
  std::string text = fmt::format("{} (pass mark: {} %)\n\n{}\n", standing.title, standing.pass_percent,
                                 table_text(domains_table(standing)));
  text +=
      standing.exams.empty() ? "You have not finished a practice exam yet.\n" : table_text(past_exams_table(standing));
  if (!standing.advice.empty()) text += "\nPractice next: " + standing.advice;
  return text + "\n" + kStandingCaveat + "\n";
}

nlohmann::ordered_json standing_json(const Standing& standing) {
  using nlohmann::ordered_json;
  ordered_json out = {{"track", standing.exam},
                      {"title", standing.title},
                      {"passPercent", standing.pass_percent},
                      {"multipleChoice", standing.is_of_questions},
                      {"domains", ordered_json::array()},
                      {"exams", ordered_json::array()}};
  for (const auto& domain : standing.domains) {
    ordered_json entry = {{"domain", domain.key},
                          {"title", domain.title},
                          {"weight", domain.weight},
                          {"available", domain.items},
                          {"graded", domain.graded}};
    if (domain.percent) entry["percent"] = *domain.percent;
    out["domains"].push_back(std::move(entry));
  }
  for (const auto& exam : standing.exams) {
    out["exams"].push_back({{"finished", exam.finished},
                            {"seed", exam.seed},
                            {"seconds", exam.seconds},
                            {"tasks", exam.tasks},
                            {"percent", exam.percent},
                            {"passed", exam.is_passed},
                            {"weakestDomain", exam.weakest_domain}});
  }
  if (!standing.advice.empty())
    out["next"] = {{"domain", standing.next_domain}, {"lab", standing.next_lab}, {"advice", standing.advice}};
  return out;
}

}  // namespace kubeloop::lab
