// Finds and parses files of questions, and runs a question's scenario as the play of a lab.
#include "features/labs/quiz/bank.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <filesystem>

#include "features/labs/contents/confinement.hpp"
#include "features/labs/contents/lab_contents.hpp"
#include "features/labs/daemons/handover.hpp"
#include "libs/base/text.hpp"
#include "libs/base/user_file.hpp"
#include "scenario-runner/language/input_files.hpp"
#include "scenario-runner/language/loading.hpp"

namespace kubeloop::quiz {
namespace {

using simulator::Fields;
using simulator::Source;

constexpr std::size_t kMaxQuestionIdLength = 40;
constexpr std::size_t kMaxQuestionTextBytes = 4000;

// Reads a field whose value must be a key of `known`. Returns "" after an error.
template <class T>
std::string read_track_key(Fields& fields, const std::string& field, const std::map<std::string, T>& known) {
  std::vector<std::string> keys;
  keys.reserve(known.size());
  for (const auto& entry : known) keys.push_back(entry.first);
  fields.require(field);
  return fields.one_of(field, keys);
}

std::string read_question_text(Source& source, Fields& fields, const std::string& field) {
  const std::string text = fields.required_text(field);
  if (text.size() > kMaxQuestionTextBytes)
    source.fail(fields.pointer(field), fmt::format("\"{}\" has more than {} bytes", field, kMaxQuestionTextBytes));
  return std::string(trim(text));
}

std::vector<AnswerChoice> parse_answer_choices(Source& source, Fields& question) {
  std::vector<AnswerChoice> choices;
  const auto add = [&](const nlohmann::json& value, const std::string& pointer, bool is_right) {
    Fields fields(source, value, pointer, "a choice");
    const std::string text = read_question_text(source, fields, "text");
    if (!text.empty() && std::ranges::count(choices, text, &AnswerChoice::text) > 0)
      source.fail(fields.pointer("text"), "another choice has the same text");
    choices.push_back({text, read_question_text(source, fields, "why"), is_right});
    fields.finish();
  };
  question.require("right");
  if (const auto* right = question.get("right")) add(*right, question.pointer("right"), true);
  const auto wrong = question.list("wrong", kMaxWrongChoices);
  if (wrong.empty()) source.fail(question.pointer("wrong"), "a question needs at least one choice in \"wrong\"");
  for (const auto& [value, pointer] : wrong) add(*value, pointer, false);
  return choices;
}

std::string read_scenario_path(Source& source, Fields& question, const Bank& bank) {
  const std::string name = question.text("scenario");
  if (name.empty()) return "";
  if (bank.scenarios.contains(name)) return bank.scenarios.at(name);
  std::string path = path_beside(source.path, name);
  std::error_code ignored;
  if (!name.starts_with("scenarios/") || !lab::stays_in_folder(name) ||
      !std::filesystem::is_regular_file(path, ignored)) {
    source.fail(question.pointer("scenario"),
                fmt::format("\"{}\" is neither a built-in scenario nor a file in scenarios/ beside this one", name));
  }
  return path;
}

void parse_question_file(Source& source, Bank& bank, std::vector<std::string>& keys) {
  Fields root(source, source.document.value, "", "a file of questions");
  const std::string exam = read_track_key(root, "exam", bank.tracks);
  if (exam.empty()) return;
  const auto& domains = bank.tracks.at(exam).domains;
  const std::string domain = read_track_key(root, "domain", domains);
  if (domain.empty()) return;
  root.require("questions");
  for (const auto& [value, pointer] : root.list("questions", kMaxBankQuestions - bank.questions.size())) {
    Fields fields(source, *value, pointer, "a question");
    const std::string id = fields.required_text("id");
    if (id.size() > kMaxQuestionIdLength || !trim(id, "abcdefghijklmnopqrstuvwxyz0123456789-").empty()) {
      source.fail(fields.pointer("id"),
                  fmt::format("an id has at most {} lower-case letters, digits and -", kMaxQuestionIdLength));
    }
    const std::string& key = keys.emplace_back(exam + "/" + id);
    if (bank.questions.contains(key)) source.fail(fields.pointer("id"), "there is already a question " + key);
    bank.questions[key] = {.key = key,
                           .exam = exam,
                           .domain = domain,
                           .objective = read_track_key(fields, "objective", domains.at(domain).objectives),
                           .ask = read_question_text(source, fields, "ask"),
                           .choices = parse_answer_choices(source, fields),
                           .source = read_question_text(source, fields, "source"),
                           .scenario = read_scenario_path(source, fields, bank)};
    fields.finish();
  }
  root.finish();
}

bool is_question_file(const std::string& name) {
  const std::string path = "/" + to_lower(name);
  const bool is_yaml = path.ends_with(".yaml") || path.ends_with(".yml");
  return is_yaml && path != "/tracks.yaml" && !path.contains("/scenarios/") && !path.contains("/.");
}

Result<void> add_quiz_tracks(Bank& bank, const std::string& directory) {
  const auto tracks = lab::load_tracks({directory}, "");
  if (!tracks) return failure(tracks.error());
  for (const auto& [exam, track] : *tracks) bank.tracks[exam] = track;
  std::erase_if(bank.questions, [&bank](const auto& entry) {
    const Question& question = entry.second;
    const auto& domains = bank.tracks.at(question.exam).domains;
    return !domains.contains(question.domain) || !domains.at(question.domain).objectives.contains(question.objective);
  });
  return {};
}

std::unexpected<Status> bank_errors(const std::vector<std::string>& lines) {
  return failure(400, "BadRequest", fmt::format("{}", fmt::join(lines, "\n")));
}

}  // namespace

Result<std::vector<std::string>> add_questions(Bank& bank, const std::string& directory) {
  if (std::error_code ignored; !std::filesystem::is_directory(directory, ignored))
    return bank_errors({directory + ": this is not a directory"});
  const auto files = lab::read_lab_contents(directory);
  if (!files) return failure(files.error());
  if (const auto added = add_quiz_tracks(bank, directory); !added) return failure(added.error());
  std::vector<std::string> keys;
  std::vector<std::string> errors;
  for (const auto& [name, file] : *files) {
    if (!is_question_file(name)) continue;
    const std::string path = std::filesystem::path(directory) / name;
    const auto text = decode_user_text(file.bytes, path);
    if (!text) return failure(text.error());
    const auto document = simulator::read_scenario_document(path, *text);
    if (!document) {
      errors.push_back(simulator::to_line(document.error()));
      continue;
    }
    Source source(path, *document);
    parse_question_file(source, bank, keys);
    for (const auto& finding : source.findings()) errors.push_back(simulator::to_line(finding));
  }
  if (!errors.empty()) return bank_errors(errors);
  if (keys.empty()) return bank_errors({directory + ": no *.yaml file in it has questions"});
  return keys;
}

Result<std::string> play_scenario(const Question& question) {
  const auto text = simulator::read_referenced_file(question.scenario);
  if (!text) return failure(text.error());
  lab::Lab lab;
  lab.folder = std::filesystem::path(question.scenario).parent_path();
  lab.play = *text;
  // Errors about a lab call its scenario play.yaml.
  const auto with_real_path = [&](std::vector<std::string> lines) {
    const std::string play = lab.folder + "/play.yaml";
    for (auto& line : lines) {
      if (line.starts_with(play)) line.replace(0, play.size(), question.scenario);
    }
    return bank_errors(lines);
  };
  if (const auto breaches = lab::find_breaches(lab, ""); !breaches.empty()) return with_real_path(breaches);
  const auto scenario = simulator::parse_scenario(simulator::InputFile::found(question.scenario, lab.folder), *text);
  if (!scenario) return failure(scenario.error());
  lab.release = scenario->release;
  const auto play = lab::run_play(lab, scenario->seed);
  if (!play) return with_real_path({play.error().message()});
  const std::string story = simulator::to_text(play->report, simulator::Verbosity::kPlain);
  return concatenated({story, before_any("\n", play->summary), play->summary});
}

}  // namespace kubeloop::quiz
