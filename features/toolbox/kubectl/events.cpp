// kubectl events: the events of a namespace or of one object, the latest last.
#include <fmt/format.h>

#include <algorithm>

#include "features/toolbox/kubectl/describe/describe.hpp"
#include "features/toolbox/kubectl/listing.hpp"
#include "features/toolbox/kubectl/printing.hpp"
#include "features/toolbox/kubectl/verbs.hpp"
#include "features/toolbox/kubectl/writing.hpp"
#include "libs/api/time.hpp"
#include "libs/base/text.hpp"
#include "libs/http/url.hpp"

namespace kubeloop::kubelet_sim::kubectl {
namespace {

// For --for; "" without it.
std::string involved_object_query(Invocation& run) {
  const std::string subject = run.flags.value("for");
  if (subject.empty()) return "";
  const auto parts = split(subject, '/');
  if (parts.size() < 2) give_up("--for must be in resource/name form");
  if (parts.size() > 2) give_up("arguments in resource/name form may not have more than one slash");
  const Kind kind = run.kinds_named(std::string(parts[0])).at(0);
  if (parts[1].empty()) return "";
  return "?fieldSelector=" +
         http::url_encode(fmt::format("involvedObject.kind={},involvedObject.apiVersion={},involvedObject.name={}",
                                      kind.name, kind.api_version(), parts[1]));
}

WallTime time_last_seen(const Json& event) {
  for (const char* field : {"series.lastObservedTime", "lastTimestamp", "eventTime"}) {
    if (const auto time = api::parse_time(text_at(event, field))) return *time;
  }
  return {};
}

class EventPrinter {
 public:
  explicit EventPrinter(Invocation& run) : run_(run), needs_header_(!run.flags.is_on("no-headers")) {
    for (const auto& type : list_in_flag(run.flags, "types")) {
      types_.push_back(to_lower(type));
      if (types_.back() != "normal" && types_.back() != "warning") give_up("valid --types are Normal or Warning");
    }
    if (!run.flags.value("output").empty()) objects_.emplace(run.shell, run.flags);
  }

  bool is_wanted(const Json& event) const {
    return types_.empty() || std::ranges::count(types_, to_lower(text_at(event, "type"))) > 0;
  }

  // An Event or an EventList.
  void print(Json object) {
    if (objects_) {
      objects_->add(std::move(object));
      return objects_->flush(true);
    }
    const bool has_namespace = run_.namespace_().empty();
    std::string text;
    if (std::exchange(needs_header_, false))
      text = fmt::format("{}LAST SEEN\tTYPE\tREASON\tOBJECT\tMESSAGE\n", has_namespace ? "NAMESPACE\t" : "");
    for (const Json& event : object.contains("items") ? std::move(object["items"]) : Json::array({std::move(object)})) {
      run_.shell.take_step();
      if (has_namespace) text += text_at(event, "metadata.namespace") + "\t";
      text += fmt::format("{}\t{}\t{}\t{}/{}\t{}\n", describe::event_interval(event, run_.shell.process().wall()),
                          text_at(event, "type"), text_at(event, "reason"), text_at(event, "involvedObject.kind"),
                          text_at(event, "involvedObject.name"), trim(text_at(event, "message")));
    }
    run_.shell.print(tabs_.aligned(without_terminal_controls(text)));
  }

 private:
  Invocation& run_;
  bool needs_header_;
  Words types_;  // in lower case
  std::optional<ObjectPrinter> objects_;
  TabWriter tabs_ = TabWriter::for_tables();
};

}  // namespace

void show_events(Invocation& run, const Words& /*words*/) {
  EventPrinter printer(run);
  const Target events = run.target_in_namespace({"", "v1", "events", "event", "Event"}, "");
  const std::string path = events.collection_path() + involved_object_query(run);
  Json list = list_in_chunks(run, path);
  if (run.flags.is_on("watch")) {
    const auto print_change = [&](const std::string& type, Json event) {
      if (type != "DELETED" && printer.is_wanted(event)) printer.print(std::move(event));
    };
    for (Json& event : items_of_kind(list, events.kind)) print_change("ADDED", std::move(event));
    watch_collection(run, path, kAcceptObjects, text_at(list, "metadata.resourceVersion"), print_change);
  }
  std::multimap<WallTime, Json> by_time;
  for (Json& event : items_of_kind(list, events.kind)) {
    const WallTime time = time_last_seen(event);
    if (printer.is_wanted(event)) by_time.emplace(time, std::move(event));
  }
  if (by_time.empty()) {
    run.shell.fail(events.namespace_.empty() ? "No events found."
                                             : fmt::format("No events found in {} namespace.", events.namespace_));
    return;
  }
  Json sorted = {{"apiVersion", "v1"}, {"kind", "EventList"}, {"metadata", Json::object()}};
  for (auto& [time, event] : by_time) sorted["items"].push_back(std::move(event));
  printer.print(std::move(sorted));
}

}  // namespace kubeloop::kubelet_sim::kubectl
