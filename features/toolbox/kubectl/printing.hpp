// Prints objects in the formats of -o, except for the tables of `kubectl get` (tables.hpp).
#pragma once
#include "features/toolbox/kubectl/go-template/template.hpp"
#include "features/toolbox/kubectl/invocation.hpp"
#include "features/toolbox/kubectl/tab_writer.hpp"

namespace kubeloop::kubelet_sim::kubectl {

// Gives up if -o is unknown or its template is malformed, so that a command can do so before it changes anything.
// `has_tables`: the command also has -o wide and custom columns.
void check_printer_flags(Shell& shell, const Flags& flags, bool has_tables);

class ObjectPrinter {
 public:
  // Reads -o and --template, and the file that they name. Gives up on mistakes.
  ObjectPrinter(Shell& shell, const Flags& flags);

  // Takes an object, a list or a watch event. Gives up if the template does not fit it.
  void add(Json object);
  // Prints what has been added. Watches and `kubectl events` align tabs in every format.
  void flush(bool aligns_tabs = false);

 private:
  void read_columns(const std::string& text, bool is_file);
  void add_columns(const Json& item);
  void add_go_template(const Json& object);

  Shell& shell_;
  const Flags& flags_;
  std::string format_, template_;
  std::shared_ptr<const go_template::Template> parsed_;
  Words column_paths_;
  std::string column_head_;  // until it has been printed
  bool is_first_ = true;
  std::string pending_;
  TabWriter tabs_ = TabWriter::for_tables();
};

// json_template.cpp. All give up on a malformed path, or one that does not fit the object.
struct JsonPathOptions {
  bool allows_missing_keys = true;
  bool prints_json = false;  // -o jsonpath-as-json
};
void check_json_template(std::string_view text);
// The text of a template such as "{range .items[*]}{.metadata.name}{end}".
std::string fill_json_template(Shell& shell, std::string_view text, const Json& object, JsonPathOptions options);
// The values at "{.a.b}", ".a.b" or "a.b".
std::vector<Json> json_values_at(Shell& shell, std::string path, const Json& object);

}  // namespace kubeloop::kubelet_sim::kubectl
