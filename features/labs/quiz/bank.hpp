// Multiple-choice questions as plain data, and the functions that read them and run their scenarios.
// docs/guides/quiz.md describes the files. They may come from a stranger, so they are confined like a lab.
#pragma once
#include <map>
#include <string>
#include <vector>

#include "features/labs/lab.hpp"

namespace kubeloop::quiz {

inline constexpr std::size_t kMaxBankQuestions = 5000;
inline constexpr std::size_t kMaxWrongChoices = 5;

struct AnswerChoice {
  std::string text;
  std::string why;
  bool is_right = false;
};

struct Question {
  std::string key;  // "EXAM/ID"
  std::string exam, domain, objective;
  std::string ask;
  std::vector<AnswerChoice> choices;  // the right one is the first, until they are shuffled
  std::string source;
  std::string scenario;  // the path of its file; may be empty
};

struct Bank {
  lab::Tracks tracks;
  std::map<std::string, std::string> scenarios;  // the paths of the built-in ones, by name
  std::map<std::string, Question> questions;     // by key; each has an objective of `tracks`
};

// Adds the exams and the questions below a directory, and returns the keys of those. An exam that is defined again
// keeps the questions whose objectives it still has. 400 with a line "FILE:LINE: ..." for each mistake.
Result<std::vector<std::string>> add_questions(Bank& bank, const std::string& directory);

// Runs the scenario of a question in virtual time, and returns its story. 400 with "FILE:LINE: ..." if it is invalid,
// reaches outside its directory, or fails.
Result<std::string> play_scenario(const Question& question);

}  // namespace kubeloop::quiz
