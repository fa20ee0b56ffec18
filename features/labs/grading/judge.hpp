// Decides the checks that only labs have, and the points of a task. Pure functions. Those that return a text return ""
// when the check holds, and otherwise what is wrong, without giving the answer away.
#pragma once
#include <optional>
#include <string>
#include <vector>

#include "clusters/spec/cluster_view.hpp"
#include "features/labs/lab.hpp"
#include "features/labs/results/results.hpp"

namespace kubeloop::lab {

// `text`: what the learner's file contains. `start`: the objects when the lab began.
std::string answer_problem(const AnswerCheck& check, std::string text, const simulator::ClusterView& start);

// Of a command that has ended with this code and output.
std::string node_problem(const NodeCheck& check, int exit_code, const std::string& out, const std::string& err);
// Whether this refusal of a dry run says something about the object, and not only about the API server.
bool is_about_object(const Status& refusal);
// `answer`: of the API server, to the creation of the object.
std::string admission_problem(const AdmissionCheck& check, const Result<std::string>& answer);

// `user`: the userInfo of a SelfSubjectReview. `request`: the CSR that the check names; null if there is none.
std::string sign_in_problem(const SignInCheck& check, const nlohmann::json& user,
                            const nlohmann::json* request = nullptr);

// The value of a variable of `compare`: one object, or a list. The error is the problem of the check.
Result<nlohmann::json> compared_objects(const ObjectChoice& choice, const simulator::ClusterView& view);
// The same for the documents of a file or of Kustomize, or the stages of a Dockerfile.
Result<nlohmann::json> compared_documents(const ComparedValue& value, const std::string& text);
std::string comparison_problem(const CompareCheck& check, const std::vector<nlohmann::json>& values);

// The choice that the learner means by its letter, or by a part of its text. 400 unless there is exactly one.
Result<std::string> find_choice(const Question& question, const std::string& said);

std::string untouched_problem(const UntouchedCheck& check, const simulator::ClusterView& start,
                              const simulator::ClusterView& now);
std::string kept_problem(const KeptCheck& check, const simulator::ClusterView& start,
                         const simulator::ClusterView& now);

// One write since the lab began.
struct PastChange {
  std::uint64_t revision = 0;
  std::string plural;
  nlohmann::json object;
  bool is_deletion = false;
};
// `changes`: all of the kinds that the check looks at, in any order.
std::string history_problem(const HistoryCheck& check, simulator::ClusterView start, std::vector<PastChange> changes);
std::string history_problem(const UntouchedCheck& check, const simulator::ClusterView& start,
                            const std::vector<PastChange>& changes);

// `problems` has one entry for each check of the lab. Hints and broken constraints are subtracted; a constraint without
// a cost voids all points.
TaskResult score(const Lab& lab, const std::vector<std::string>& problems, int hints_taken);
// The same, where an error says why a check could not be judged. Such a check earns nothing and voids nothing.
// The exception is keepHealthy, which then fails if all other checks hold.
TaskResult score_found(const Lab& lab, const std::vector<Result<std::string>>& found, int hints_taken);

}  // namespace kubeloop::lab
