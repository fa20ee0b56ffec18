// The command line of a program that is written with Go's cobra, and how such a program gives up.
#pragma once
#include <map>

#include "libs/os/kernel/process.hpp"

namespace kubeloop::kubelet_sim::kubectl {

// Thrown to end the work on one object, or the whole program. It never leaves the program.
struct Refusal {
  std::string text;  // as kubectl prints it
  int code = 0;      // of the API server's answer, if that is the cause
  std::string message;
};
// Throws "error: MESSAGE".
[[noreturn]] void give_up(const std::string& message);

class Flags {
 public:
  // `known` lists them as "namespace,n= all-namespaces,A": "=" says that a flag takes a value. Gives up on any other.
  Flags(const Words& line, std::string_view known);
  // The operands, while the flags are not all known yet: an unknown one is taken to have a value.
  static Words operands_of(const Words& line, std::string_view known);
  // The first flag that is not among them, as it is written: "--name" or "-n". Empty if there is none.
  static std::string first_unknown(const Words& line, std::string_view known);

  // All go by the long name.
  bool has(const std::string& name) const { return given_.contains(name); }
  bool names_manifests() const { return has("filename") || has("kustomize"); }
  bool is_on(const std::string& name, bool otherwise = false) const;
  std::string value(const std::string& name, std::string otherwise = "") const;  // the last one
  Words all(const std::string& name) const { return has(name) ? given_.at(name) : Words(); }
  std::string required(const std::string& name) const;
  std::int64_t number(const std::string& name, std::int64_t otherwise) const;
  Flags without(const std::string& name) const;
  Duration duration(const std::string& name, Duration otherwise) const;

  Words operands;
  Words command;   // after "--"
  Words in_order;  // all flags, as "--name=value"

 private:
  Flags(const Words& line, std::string_view known, bool is_strict);

  std::map<std::string, Words> given_;
  std::string first_unknown_;
};

}  // namespace kubeloop::kubelet_sim::kubectl
