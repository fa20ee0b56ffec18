// Finds each $(VAR) that the kubelet leaves as it is. It expands a variable's value from the variables before it, and
// the command, the arguments and subPathExpr from all of them. Those of the image never count. Declared in pass.hpp.
#include <string_view>
#include <utility>

#include "features/manifests/references/pass.hpp"
#include "scenario-runner/language/did_you_mean.hpp"

namespace kubeloop::simulator::references {
namespace {

// $$ escapes a reference.
std::vector<std::string> referenced_variables(std::string_view text) {
  std::vector<std::string> names;
  for (auto at = text.find('$'); at != std::string_view::npos; at = text.find('$', at + 1)) {
    if (text.substr(at).starts_with("$$")) {
      ++at;
    } else if (text.substr(at).starts_with("$(")) {
      const auto end = text.find(')', at);
      if (end == std::string_view::npos) break;
      names.emplace_back(text.substr(at + 2, end - at - 2));
      at = end;
    }
  }
  return names;
}

// Other texts in $( ) are commands of a shell, or placeholders of a program.
bool looks_like_variable(const std::string& name) {
  const auto is_allowed = [](char c) { return (c >= 'A' && c <= 'Z') || c == '_' || is_digit(c); };
  return !name.empty() && !is_digit(name.front()) && std::ranges::all_of(name, is_allowed);
}

// The kubelet adds such variables for each Service: DB_SERVICE_HOST, DB_PORT, DB_PORT_5432_TCP_ADDR.
bool is_variable_of_service(Pass& pass, const std::string& space, const std::string& name) {
  if (name.contains("_SERVICE_HOST") || name.contains("_SERVICE_PORT") || name.contains("_TCP")) return true;
  const auto end = name.rfind("_PORT");
  if (end == std::string::npos) return false;
  std::string service = to_lower(name.substr(0, end));
  std::ranges::replace(service, '_', '-');
  return service == "kubernetes" || pass.evidence.find("services", space, service);
}

class VariableCheck {
 public:
  VariableCheck(Pass& pass, const Part& container) : pass_(pass), container_(container) {}

  void run() {
    for (const Part& source : container_["envFrom"].items()) define_keys(source);
    for (const Part& variable : container_["env"].items()) {
      check(variable["value"], variable["value"].text().contains('\n'));
      defined_.insert(variable["name"].text());
    }
    bool is_script = false;
    for (const char* list : {"command", "args"}) {
      for (const Part& word : container_[list].items()) {
        check(word, is_script || word.text().contains('\n'));
        is_script = is_script || starts_script(word.text());
      }
    }
    for (const Part& mount : container_["volumeMounts"].items()) check(mount["subPathExpr"], false);
  }

 private:
  // -c, -ec
  static bool starts_script(const std::string& word) {
    return word.starts_with('-') && word.contains('c') && word.find_first_not_of("ceilux", 1) == std::string::npos;
  }

  void define_keys(const Part& source) {
    const bool is_secret = static_cast<bool>(source["secretRef"]);
    const auto keys = pass_.known_keys(is_secret ? "secrets" : "configmaps",
                                       source[is_secret ? "secretRef" : "configMapRef"]["name"]);
    if (!keys || keys->empty()) return unknown_prefixes_.push_back(source["prefix"].text());
    for (const std::string& key : *keys) defined_.insert(source["prefix"].text() + key);
  }

  void check(const Part& field, bool is_script) {
    for (const std::string& name : referenced_variables(field.text())) {
      if (defined_.contains(name)) continue;
      const bool is_path = field.key() == "subPathExpr";
      const char* effect = is_path ? "the container cannot start" : "it stays as it is";
      const Part later = container_["env"].find("name", name);
      RootCause cause{Rule::kUndefinedVariable, "", "", {field}, {}, !is_path};
      if (later && *later["value"] != *field) {
        cause.text = fmt::format("$({}) is used before that variable is defined, so {}", name, effect);
        cause.remedy = fmt::format("move {} up in the list env", name);
        cause.fields.push_back(later["name"]);
      } else if (!may_be_defined(name) && (is_path || looks_like_variable(name))) {
        const std::string near = did_you_mean(name, defined_);
        if (is_script && near.empty()) continue;  // a function of the script, or a part of a file that it writes
        cause.text = fmt::format("the container {} does not define $({}), so {}", container_["name"].text(), name,
                                 effect);
        cause.remedy = near.empty() ? "define it in env; the variables of the image are not expanded"
                                    : "did you mean " + near + "?";
      }
      if (!cause.text.empty()) pass_.found.push_back(std::move(cause));
    }
  }

  bool may_be_defined(const std::string& name) {
    return std::ranges::any_of(unknown_prefixes_, [&](const std::string& start) { return name.starts_with(start); }) ||
           is_variable_of_service(pass_, namespace_of(container_), name);
  }

  Pass& pass_;
  const Part& container_;
  std::set<std::string> defined_;
  std::vector<std::string> unknown_prefixes_;  // of the sources in envFrom whose keys are not known
};

}  // namespace

void check_variables(Pass& pass, const Part& container) {
  VariableCheck(pass, container).run();
}

}  // namespace kubeloop::simulator::references
