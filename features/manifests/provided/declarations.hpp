// The kinds of things that .kubeloop.yaml declares by name, and the parser of their lists. Pure.
#pragma once
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "scenario-runner/language/fields.hpp"

namespace kubeloop::simulator {

inline constexpr std::size_t kMaxProjectEntries = 1000;  // of each list but `images`, which are behaviours

// What can be declared although it is no kind of the API.
inline constexpr const char* kVolumeForClaim = "PersistentVolume for the PVC";
inline constexpr const char* kDeclaredSysctl = "sysctl";
inline constexpr const char* kDeclaredHostPath = "host path";
inline constexpr const char* kDeclaredHandler = "runtime handler";
inline constexpr const char* kDeclaredImage = "image";

struct DeclarableKind {
  std::string_view kind;
  const char* key;  // of its list in the file
  bool is_namespaced = false;
  const char* details = nullptr;          // the key under which an entry lists its keys or ports
  const char* node_annotation = nullptr;  // for what nodes have: the annotation that tells their kubelets
};
// In the order in which the lists are written.
std::span<const DeclarableKind> declarable_kinds();
// Null for other kinds.
const DeclarableKind* find_declarable_kind(std::string_view kind);

struct Declaration {
  std::string kind;
  std::string namespace_;  // "" for the default one, and for a kind without namespaces
  std::string name;
  std::set<std::string> details{};  // its keys or ports
  bool is_open = false;             // it may have others too
  std::string provisioner{};        // of a StorageClass, if it is known
  bool is_default = false;          // likewise
};

// Reads all lists but `images`. An object may be listed several times.
std::vector<Declaration> parse_declarations(Source& source, Fields& project);
// The elements of a list of strings.
std::vector<std::string> parse_project_names(Source& source, Fields& fields, const std::string& key,
                                             std::size_t max_size = kMaxProjectEntries);
// Why no cluster can have it; "" if its name, namespace, keys and ports are valid.
std::string declaration_error(const Declaration& declared);

}  // namespace kubeloop::simulator
