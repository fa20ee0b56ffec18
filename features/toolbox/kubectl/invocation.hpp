// One run of the simulated kubectl: its flags, the kinds that the server has, the objects that the command line names
// (invocation.cpp, discovery.cpp), and how results are printed (printing.cpp).
#pragma once
#include "features/toolbox/kubectl/api_session.hpp"

namespace kubeloop::kubelet_sim {
class Machine;
}

namespace kubeloop::kubelet_sim::kubectl {

// A kind of objects, as discovery describes it.
struct Kind {
  std::string group, version, plural, singular, name;
  Words short_names, categories;
  bool is_namespaced = true, is_preferred = true;
  bool is_scalable = false;
  Words verbs;

  std::string api_version() const { return group.empty() ? version : group + "/" + version; }
  std::string with_group(const std::string& word) const { return group.empty() ? word : word + "." + group; }
};

// One object, or without a name all that the selectors choose.
struct Target {
  Kind kind;
  std::string namespace_, name;
  Json manifest;     // null unless it comes from a file
  std::string file;  // as errors name it

  std::string collection_path() const;
  std::string path() const;
  std::string label() const;  // "deployment.apps/web"
};

class Invocation {
 public:
  Invocation(Shell& s, Flags f, ApiSession session, Machine* node)
      : shell(s), flags(std::move(f)), api(std::move(session)), machine(node) {}

  // discovery.cpp. They give up if the server has no such kind.
  const std::vector<Kind>& all_kinds();
  std::vector<Kind> kinds_named(const std::string& word);  // several for a category
  Kind kind_of(const Json& manifest);

  // invocation.cpp
  std::string namespace_() const;  // "" for all
  Target target_in_namespace(Kind kind, std::string name) const;
  std::vector<Target> manifests();  // those of -f or -k
  // What "TYPE[,TYPE] [NAME...]", "TYPE/NAME..." or -f name. Unless `may_list`, a type alone needs -l or --all.
  std::vector<Target> targets(const Words& words, bool may_list = false);
  // The query with the selectors, and `more`.
  std::string list_query(const std::string& more = "") const;
  // The objects of a target, each with its apiVersion and kind.
  std::vector<Target> fetch(const Target& target);
  // Calls `use` for each object, with what the server has as its `manifest`. Returns how many there were.
  std::size_t for_each_object(const Words& words, const std::function<void(const Target&)>& use);
  // Prints why `work` has given up, if it has, and sets the exit code.
  void attempt(const std::function<void()>& work);
  bool is_dry_run(const std::string& where) const;  // "client" or "server"
  std::string write_query(const std::string& manager) const;

  // printing.cpp
  // Prints an object or a list as -o says.
  void print_object(Json object);
  // Prints "LABEL WHAT", or the object if -o asks for it.
  void report(const Target& target, const Json& object, const std::string& what);
  void print_rows(const std::vector<Words>& rows);

  Shell& shell;
  Flags flags;
  ApiSession api;
  Machine* machine;  // on which it runs; null in a container
  int exit_code = 0;
  bool has_reported = false;  // an object, after which YAML needs a separator

 private:
  void discover(const std::string& path);
  void add_manifests(const std::string& path, int depth, std::vector<Target>& found);
  void add_manifest_text(const std::string& text, const std::string& file, std::vector<Target>& found);

  std::vector<Kind> kinds_;
  bool has_core_ = false, has_groups_ = false;
};

// json_template.cpp
// The values at "{.a.b}", ".a.b" or "a.b", as texts.
Words values_at(Shell& shell, std::string path, const Json& object);

}  // namespace kubeloop::kubelet_sim::kubectl
