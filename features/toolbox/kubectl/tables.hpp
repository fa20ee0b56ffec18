// Prints the Tables that the API server makes for `kubectl get`, with the columns that flags add.
#pragma once
#include "features/toolbox/kubectl/invocation.hpp"
#include "features/toolbox/kubectl/tab_writer.hpp"

namespace kubeloop::kubelet_sim::kubectl {

inline constexpr const char* kAcceptTable = "application/json;as=Table;v=v1;g=meta.k8s.io,application/json";

// A Table stays as it is. An object or a list becomes one with names and ages.
Json as_table(Json response, WallTime now);

// For the Tables of one kind, which share one header line.
class TablePrinter {
 public:
  TablePrinter(const Flags& flags, Kind kind, bool shows_kind);

  // A Table without columns has those of the previous one. `event` is for --output-watch-events.
  void add(const Json& table, const std::string& event = "");
  // The lines that have been added since the last call.
  std::string take_text();

 private:
  Words header(bool has_event) const;
  Words cells_of(const Json& row) const;
  bool is_shown(const Json& column) const { return is_wide_ || integer_at(column, "priority") == 0; }

  Kind kind_;
  bool shows_kind_, shows_namespace_, shows_labels_, is_wide_, needs_header_;
  Words label_columns_;
  Json columns_;
  std::string pending_;
  TabWriter tabs_ = TabWriter::for_tables();
};

}  // namespace kubeloop::kubelet_sim::kubectl
