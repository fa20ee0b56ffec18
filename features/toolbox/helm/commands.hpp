// One run of the simulated helm, and its commands, which helm.cpp lists with their flags. All give up (flags.hpp) in
// Helm's words.
#pragma once
#include "features/toolbox/helm/rendering.hpp"
#include "features/toolbox/kubectl/invocation.hpp"

namespace kubeloop::kubelet_sim::helm {

using kubectl::integer_at;
using kubectl::Target;

class Run {
 public:
  Run(Shell& own_shell, Flags given) : shell(own_shell), flags(std::move(given)) {}

  // Reads the kubeconfig at the first call.
  kubectl::Invocation& cluster();
  void forget_kinds() { cluster_.reset(); }
  std::string namespace_();
  // From now on, SIGINT and SIGTERM do not end the process, but make the next give_up_if_cancelled() fail the release.
  void catch_signals(const std::string& release_name);
  void give_up_if_cancelled();
  // Prints `data` if -o asks for JSON or YAML, and returns whether it has.
  bool print_as_data(const Json& data);
  // `columns` has each heading and the member of the rows that it shows. Follows -o.
  void print_table(const std::vector<std::pair<std::string, std::string>>& columns, const Json& rows);

  Shell& shell;
  const Flags flags;

 private:
  std::optional<kubectl::Invocation> cluster_;
  std::string cancellable_release_;
};

// Each gets the operands after its own name, whose number has been checked.
using Verb = void(Run& run, const Words& words);
// installing.cpp
Verb print_templates, install_release, upgrade_release, roll_back_release, uninstall_releases, lint_charts;
// inspecting.cpp
Verb list_releases, show_status, show_history, get_part_of_release;
void print_release(Run& run, const Json& release, bool shows_values, bool shows_manifests);
// repositories.cpp
Verb add_repository, list_repositories, remove_repositories, update_repositories, index_directory, search_repositories,
    pull_charts, show_chart, package_charts, update_dependencies, create_chart;
// By a path, a URL or REPOSITORY/NAME, with --version and --repo.
Chart find_chart(Run& run, const std::string& reference);

// lint_rules.cpp. Both return errors, with their places.
Words lint_files(const Chart& chart);  // before its dependencies are resolved
Words lint_documents(const Chart& chart, const std::vector<Document>& documents);

// built_in_charts.cpp
inline constexpr std::string_view kBuiltInRepository = "https://charts.kubeloop.test";
ChartFiles starter_chart(const std::string& name);
// The archives, by their file names.
ChartFiles built_in_archives();
struct EmbeddedChart {
  std::string_view name;
  std::string_view text;
};
const std::vector<EmbeddedChart>& embedded_charts();  // cmake/embed_tables.cmake generates this function

// stand_in_charts.cpp
// Null unless the catalogue has that repository.
Json stand_in_index(const std::string& repository);
std::string stand_in_archive(const std::string& repository, const std::string& name, const std::string& constraint);
// Both do nothing for other charts. A value that a stand-in lacks is refused, since the real chart may use it.
void warn_of_stand_in(Shell& shell, const Chart& chart);
void check_stand_in_values(const Chart& chart, const Json& values);

// records.cpp. A revision of a release is the JSON that Helm keeps in a Secret, with that Secret's labels as "labels".
// The oldest revision comes first. An empty name or namespace stands for all.
std::vector<Json> load_revisions(Run& run, const std::string& namespace_, const std::string& name);
// By --revision, else the newest.
Json load_revision(Run& run, const std::string& name);
void save_revision(Run& run, const Json& release, bool is_new = false);
void delete_revision(Run& run, const Json& release);
inline std::string release_status(const Json& release) {
  return text_at(release, "info.status");
}

// deploying.cpp. What a revision does to the objects in the cluster.
std::vector<Target> objects_in(Run& run, std::string_view manifest);
void install_crds(Run& run, const Chart& chart);
// Gives up if one of those that `previous` lacks exists, and belongs to somebody else.
void check_ownership(Run& run, const Json& release, const Json& previous);
// Notes their results in the release.
void run_hooks(Run& run, Json& release, const std::string& event);
// Applies its objects, deletes those that only `previous` has, and follows --wait. `created` grows meanwhile.
void deploy_objects(Run& run, const Json& release, const Json& previous, std::vector<Target>& created);
void delete_object(Run& run, const Target& object, bool waits);
bool is_waiting(const Flags& flags);

}  // namespace kubeloop::kubelet_sim::helm
