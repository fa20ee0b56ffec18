// Which objectives of each exam have labs, for `kubeloop lab list --coverage`. The percentages give each objective an
// equal part of its domain, and half of that if it can be practiced only partly. The curricula say no such thing, so
// they order suggestions and stay in the JSON for its readers, but no text shows them. Pure functions.
#pragma once
#include <string>
#include <vector>

#include "features/labs/lab.hpp"

namespace kubeloop::lab {

struct ObjectiveCoverage {
  std::string domain, domain_title, key;
  ObjectiveInfo info;
  double percent = 0;  // its part of the exam
  std::vector<std::string> labs;
  int domain_weight = 0;
};

struct ExamCoverage {
  std::string exam, title;
  double percent = 0;                         // of its weight has a lab
  std::vector<ObjectiveCoverage> objectives;  // the heaviest domain first
};

// Whether the real exam has questions in place of tasks, so that labs alone do not prepare for it.
bool is_multiple_choice(const std::string& exam);
// Says so, and names the command for it.
std::string quiz_advice(const std::string& exam);

std::vector<ExamCoverage> coverage_of(const Catalogue& catalogue);
std::string coverage_text(const std::vector<ExamCoverage>& exams);
nlohmann::ordered_json coverage_json(const std::vector<ExamCoverage>& exams);

}  // namespace kubeloop::lab
