// A lab as plain data, and the functions that read it from its folder. docs/labs.md describes the files.
#pragma once
#include <map>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "libs/base/result.hpp"
#include "libs/base/rng.hpp"
#include "simulator/checks/check.hpp"
#include "simulator/scenario/fields.hpp"

namespace kubeloop::lab {

struct Domain {
  std::string title;
  int weight = 0;
  std::map<std::string, std::string> objectives;
};
struct Track {
  std::string title;
  int pass_percent = 0;
  std::map<std::string, Domain> domains;
};
using Tracks = std::map<std::string, Track>;  // by exam: "ckad"

// The objects of one kind that a check is about.
struct ObjectChoice {
  simulator::ObjectPath path;  // without a name: all that `selector` matches
  std::string selector;
  std::vector<std::string> except;  // names
};

struct AnswerCheck {
  enum class Kind { kEquals, kMatches, kSet, kJson, kValues };
  std::string file;
  Kind kind = Kind::kEquals;
  nlohmann::json expected;  // kValues: the path of the field
  ObjectChoice objects;     // of kValues
};
struct Question {
  int number = 0;  // from 1
  std::string ask, right;
  std::vector<std::string> choices;
};
struct UntouchedCheck {
  ObjectChoice objects;
  std::vector<std::string> allowed;  // paths of fields that may change
};
struct KeptCheck {
  ObjectChoice object;
};
struct HistoryCheck {
  simulator::Check check;
  bool must_hold = true;  // false: never
};
struct SignInCheck {
  std::string kubeconfig, user;
  std::vector<std::string> groups;  // the user has at least these
};

struct LabCheck {
  std::string name, say;
  int line = 0;
  double weight = 0;      // 0: a constraint
  bool explains = false;  // the learner may see what was found
  std::string broken_by;  // of a constraint: a command that breaks it
  std::variant<AnswerCheck, Question, UntouchedCheck, KeptCheck, HistoryCheck, SignInCheck, simulator::Check> what;
};

struct Hint {
  std::string title, text;
  int cost = 0;  // points
};

struct Objective {
  std::string exam, domain, objective;
};

struct ApiserverFlag {
  std::string text;  // "NAME=VALUE"
  int line = 0;
};

struct WorkFile {
  std::string bytes;
  bool is_executable = false;
};

// What lab.yaml says.
struct LabInfo {
  std::string id, folder, title, level;
  int minutes = 0, points = 0;
  std::vector<Objective> objectives;
  std::vector<ApiserverFlag> apiserver_flags;
  std::map<std::string, std::string> variables;  // as the seed has drawn them
};

// All texts have the values of the variables.
struct Lab : LabInfo {
  std::string setup, task, solution, debrief, play;  // `play` may be empty
  std::vector<LabCheck> checks;
  std::vector<Hint> hints;
  std::map<std::string, WorkFile> files;  // by their path in the work folder; that of a folder ends in "/"

  std::vector<const Question*> questions() const;
};

// The labs of some folders. Of two with the same id, the later folder's counts.
struct Catalogue {
  Tracks tracks;
  std::map<std::string, LabInfo> labs;
  std::map<std::string, std::string> broken;  // the labs that cannot be read, with their errors
};

// All errors are one line that begins with the file and the place in it.
Result<Catalogue> load_catalogue(const std::vector<std::string>& folders);
// Without `tracks`, the objectives are not checked. A lab that reaches outside its folder (confinement.hpp) is refused,
// with a line for each breach.
Result<Lab> load_lab(const std::string& folder, std::uint64_t seed, const Tracks* tracks = nullptr);
Result<void> check_lab_id(const std::string& id);
// The folder itself if it is a lab, else the labs in it, sorted.
std::vector<std::string> lab_folders(const std::string& folder);

// For the readers of the files. 400 when the folder has one of the `expected` files only under a similar name.
Result<void> check_file_names(const std::string& folder, const std::vector<std::string>& expected);
// The keys of Lab::files for the lab in that folder.
Result<std::vector<std::string>> work_file_names(const std::string& folder);
// `rng` orders the choices of questions.
std::vector<LabCheck> parse_lab_checks(simulator::Source& source, Rng rng);
// A list of strings and numbers, as text; empty when the key is missing.
std::vector<std::string> parse_words(simulator::Source& source, simulator::Fields& fields, const std::string& key);

}  // namespace kubeloop::lab
