// Compares inferred causes with the true ones, which our own controllers state. The inference gets only what it would
// get of an operator: the watch events of the whole process, and its writes.
#pragma once
#include <map>
#include <string>
#include <vector>

#include "apiserver/hub/cause_inference.hpp"
#include "clusters/flow/flow_record.hpp"
#include "clusters/observe/observer.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::simulator {

// Notes the owners of each committed object, and passes the commit on to another observer.
struct LineageRecord final : Observer {
  explicit LineageRecord(Observer& next) : next(next) {}
  void committed(const apiserver::Change& change, Instant at) override {
    next.committed(change, at);
    if (change.object) by_revision[change.revision] = apiserver::lineage_of(*change.header, *change.object);
  }
  Observer& next;
  std::map<apiserver::Revision, apiserver::Lineage> by_revision;
};

struct InferenceScore {
  int writes = 0;
  int right = 0;
};

// The API server infers a cause when it takes up a request, which is before the commit.
inline void score_inference(const std::vector<FlowEvent>& events, LineageRecord& lineages, InferenceScore& score) {
  std::map<std::string, const FlowEvent*> commits;  // by request
  for (const FlowEvent& event : events) {
    const bool is_left_out = event.object_name().starts_with("leases/") || event.object_name().starts_with("events/");
    if (event.kind == FlowKind::kCommit && !is_left_out) commits[event.id()] = &event;
  }
  apiserver::CauseInference inference;
  for (const FlowEvent& event : events) {
    if (!event.actor().starts_with("controller-manager")) continue;
    // As in the API server, a watch begins with the objects that the client has listed.
    for (const FlowEvent* past = events.data(); event.verb() == "watch" && past != &event; ++past) {
      if (past->kind != FlowKind::kCommit || !past->object_name().starts_with(event.object_name() + "/")) continue;
      inference.receive(lineages.by_revision[past->revision], past->revision, event.time);
    }
    if (event.kind == FlowKind::kDelivery) {
      inference.receive(lineages.by_revision[event.revision], event.revision, event.time);
    }
    const auto commit = commits.find(event.id());
    if (event.kind != FlowKind::kRequest || commit == commits.end()) continue;
    const bool is_status = event.object_name().ends_with("/status");
    const auto& written = lineages.by_revision[commit->second->revision];
    const auto inferred = inference.infer(written, event.verb(), is_status, event.time);
    ++score.writes;
    // For a timer, it is right to find no cause.
    if (inferred == leading_number<std::uint64_t>(event.cause())) ++score.right;
  }
}

}  // namespace kubeloop::simulator
