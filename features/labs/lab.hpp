// A lab as plain data, and the functions that read it from its folder. docs/guides/labs.md describes the files.
#pragma once
#include <functional>
#include <map>
#include <memory>
#include <nlohmann/json.hpp>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "libs/base/kubernetes_release.hpp"
#include "libs/base/result.hpp"
#include "libs/base/rng.hpp"
#include "scenario-runner/language/check.hpp"
#include "scenario-runner/language/fields.hpp"

namespace kubeloop::lab {

// What tracks.yaml says about an objective.
struct ObjectiveInfo {
  std::string title;
  std::string unavailable, partly;    // why it cannot be practised here, or only in part; usually ""
  std::vector<std::string> formerly;  // other keys for it
  std::string docs;                   // the URL of a page about it; may be ""
  std::string story;                  // the built-in scenario to watch before its labs; may be ""
};
struct Domain {
  std::string title;
  int weight = 0;
  std::map<std::string, ObjectiveInfo> objectives;

  // The key of the objective that has or formerly had this one; "" if there is none.
  std::string present_key(const std::string& key) const;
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
  enum class Kind { kEquals, kMatches, kSet, kJson, kValues, kAny };
  std::string file;
  Kind kind = Kind::kEquals;
  nlohmann::json expected;  // kValues: the path of the field
  ObjectChoice objects;     // of kValues
  std::string lacks;        // a regular expression that must not match; "": none
};
struct Question {
  int number = 0;  // from 1
  std::string ask, right;
  std::vector<std::string> choices;
};
struct UntouchedCheck {
  ObjectChoice objects;
  std::vector<std::string> allowed;  // paths of fields that may change
  bool allows_additions = true;
  bool is_about_history = false;  // a change that was undone counts too
  bool allows_annotating = true;
};
struct NodeFilesCheck {
  std::vector<std::string> nodes;
  std::vector<std::string> allowed;  // files and directories that may change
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
  bool allows_other_groups = true;
  std::string request;  // the name of the CSR whose certificate must be used; "": any credentials
};
// A variable of a CompareCheck.
struct ComparedValue {
  enum class Origin { kCluster, kStart, kFile, kKustomize, kDockerfile, kCorefile };
  Origin origin = Origin::kCluster;
  ObjectChoice objects;  // of kCluster, kStart and kCorefile
  std::string path;      // of the others, in the work folder
};
struct CompareCheck {
  std::vector<ComparedValue> values;
  std::shared_ptr<const simulator::CheckExpression> expression;
};
struct NodeCheck {
  std::string node, command;
  std::optional<std::string> equals, matches;  // of its output
  Duration within = std::chrono::seconds(30);
};
struct AdmissionCheck {
  nlohmann::json manifest;
  bool is_admitted = true;
  std::string message;  // a part of the refusal
};
// What worked at the start must still work (health.hpp).
struct HealthCheck {
  std::vector<simulator::ObjectPath> except;  // one without a name stands for all objects of its kind
  bool is_about_restarts = false;             // pods must be replaceable, and components able to start again
  bool is_strict = false;                     // configuration and security are protected too (side_effects.hpp)
  bool is_strict_on_nodes = false;            // and so are static pods, labels, taints and kubelet settings
};
// A rule of RBAC, with the scope of its binding.
struct PermissionRule {
  std::vector<std::string> verbs, groups;
  std::vector<std::string> resources;  // "pods", "pods/log", or a path such as "/metrics"
  std::vector<std::string> names;      // empty: all
  std::string namespace_;              // "": the whole cluster
};
// The subject has no other permissions than these (least_privilege.hpp).
struct PrivilegeCheck {
  std::string user;
  std::vector<std::string> groups;
  std::vector<PermissionRule> allowed;
};

inline constexpr int kMaxCheckPoints = 1000;
struct LabCheck {
  std::string name, say;
  int line = 0;
  double weight = 0;      // 0: a constraint
  bool explains = false;  // the learner may see what was found
  std::string broken_by;  // of a constraint: a command that breaks it
  std::variant<AnswerCheck, Question, UntouchedCheck, KeptCheck, HistoryCheck, SignInCheck, NodeCheck, AdmissionCheck,
               HealthCheck, PrivilegeCheck, CompareCheck, NodeFilesCheck, simulator::Check>
      what;
  std::size_t step = 0;        // from 0; a constraint applies from this step on
  int cost = 0;                // of a constraint: the points that are lost while it fails; 0: all
  std::vector<LabCheck> also;  // further conditions, each with its own `say`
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

// What nodes/ has for one node.
struct NodeSetup {
  std::map<std::string, WorkFile> files;  // by their absolute path; that of a folder ends in "/"
  std::string script;                     // may be empty
};

// For the simulated shell of a node.
struct NodeScript {
  std::string node;
  std::string place;  // for messages: "FILE:LINE"
  std::string text;
};

// A part of a lab that begins when the checks of the one before hold (steps.hpp).
struct Step {
  std::string title, text;
  std::vector<NodeScript> scripts;  // run when it begins
  // Only Killercoda scenarios have the rest.
  std::string tips, solution;        // what its text folds away
  std::vector<NodeScript> commands;  // what `lab lint` runs to solve it
  bool needs_editor = false;         // its solution has changes that these commands lack
  std::string verify_file;           // may be empty
};
inline constexpr std::size_t kMaxSteps = 100;

// A script that `lab lint` tries.
struct Solution {
  std::string file;  // in the folder of the lab
  std::string script;
  bool is_right = true;
};

// What lab.yaml says.
struct LabInfo {
  std::string id, folder, title, level;
  int minutes = 0, points = 0;
  bool is_kubeadm = false;
  std::optional<KubernetesRelease> release;  // of lab.yaml; in a Lab, else of the tracks.yaml beside its directory
  bool is_release_fixed = false;             // lab.yaml names it, so the learner cannot choose
  bool has_steps = false;
  bool is_killercoda = false;      // it has an index.json in place of lab.yaml, and may lack a level and minutes
  std::vector<std::string> needs;  // programs on the learner's machine
  std::vector<Objective> objectives;
  std::vector<ApiserverFlag> apiserver_flags;
  std::map<std::string, std::string> variables;  // as the seed has drawn them
  std::size_t position = 0;                      // in a Catalogue: that of its CourseEntry
  std::string docs;                              // the URL of a page that helps with it; may be ""
};

// All texts have the values of the variables.
struct Lab : LabInfo {
  std::string setup, task, solution, debrief, play;  // `play` may be empty
  std::vector<LabCheck> checks;
  std::vector<Hint> hints;
  std::map<std::string, WorkFile> files;  // by their path in the work folder; that of a folder ends in "/"
  std::map<std::string, NodeSetup> nodes;
  std::vector<Step> steps;            // empty: the lab is one task
  std::vector<std::string> warnings;  // for the learner, before the start

  std::vector<const Question*> questions() const;
  std::string task_with_rules() const;  // adds what the runner says in place of the author
  void choose_release(std::optional<KubernetesRelease> wanted) {
    release = wanted && !is_release_fixed ? wanted : release;
  }
};

// The labs of some folders. course.hpp says which they are, and their ids.
struct Catalogue {
  Tracks tracks;
  std::map<std::string, LabInfo> labs;
  std::map<std::string, std::string> broken;  // the labs that cannot be read, with their errors
  std::vector<std::string> warnings;

  // By level and id, and after those the ones that a structure.json orders.
  std::vector<const LabInfo*> in_order() const;
};

// All errors are one line that begins with the file and the place in it.
// `tracks_file` has the exams to which the tracks.yaml of each folder adds; "": none.
Result<Catalogue> load_catalogue(const std::vector<std::string>& folders, const std::string& tracks_file = "");
// Where a tracks.yaml counts: in each of the folders, and beside each lab below it.
std::vector<std::string> track_folders(const std::vector<std::string>& folders);
Result<Tracks> load_tracks(const std::vector<std::string>& folders, const std::string& tracks_file);
// Without `tracks`, the objectives are not checked. A lab that reaches outside its folder (confinement.hpp) is refused,
// with a line for each breach.
Result<Lab> load_lab(const std::string& folder, std::uint64_t seed, const Tracks* tracks = nullptr);
// The id of the lab that `name` means. If that is the directory of a lab, the lab is added. Errors: those of load_lab.
Result<std::string> add_named_directory(Catalogue& catalogue, const std::string& name);
// The files right-NAME.sh and wrong-NAME.sh in solutions/, sorted.
Result<std::vector<Solution>> load_other_solutions(const LabInfo& lab);
// The first program that the lab needs and $PATH lacks; "" if there is none.
std::string missing_program(const LabInfo& lab);
bool is_in_path(const std::string& program);
Result<void> check_lab_id(const std::string& id);
// The folder itself if it is a lab, else all labs below it, sorted. `warnings` gets a line if a limit ends the search.
std::vector<std::string> lab_folders(const std::string& folder, std::vector<std::string>* warnings = nullptr);
inline constexpr int kMaxLabDepth = 16;
// A Killercoda scenario may be named by its index.json. Any other path stays as it is.
std::string directory_of_lab(const std::string& path);

// For the readers of the files. 400 when the folder has one of the `expected` files only under a similar name.
Result<void> check_file_names(const std::string& folder, const std::vector<std::string>& expected);
// The paths of all that lies below the folder, sorted; that of a folder ends in "/". 400 when they are too many.
Result<std::vector<std::string>> file_names_below(const std::string& folder);
// Reads steps/, after the checks. `read` gives the text of a file of the lab, with the values of the variables.
Result<void> read_steps(Lab& lab, const std::function<Result<std::string>(const std::string& file)>& read);
// Reads lab.yaml alone, with the values of seed 1. The objectives are not checked.
LabInfo parse_lab_info(simulator::Source& source);
// `rng` orders the choices of questions.
std::vector<LabCheck> parse_lab_checks(simulator::Source& source, Rng rng);
// A list of strings and numbers, as text; empty when the key is missing.
std::vector<std::string> parse_words(simulator::Source& source, simulator::Fields& fields, const std::string& key);

}  // namespace kubeloop::lab
