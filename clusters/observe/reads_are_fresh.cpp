// Checker "reads-are-fresh": whichever API server answers, a get shows all that etcd had when it was sent.
#include <fmt/core.h>

#include <unordered_map>

#include "apiserver/request/request_context.hpp"
#include "clusters/observe/checker.hpp"
#include "libs/api/schema/custom_groups.hpp"

namespace kubeloop::simulator {
namespace {

class ReadsAreFresh final : public Checker {
 public:
  std::string_view name() const override { return "reads-are-fresh"; }
  std::string_view rule() const override {
    return "a get without a resourceVersion shows every change of its object that etcd had when the get was sent";
  }
  void check(const Commit& commit) override;
  void answered(const Answered& answer, Instant at) override;

 private:
  struct Life {
    Instant created, changed;
    apiserver::Revision revision = 0;
  };
  std::unordered_map<std::string, Life> objects_;  // by object_name(); only looked up
};

void ReadsAreFresh::check(const Commit& commit) {
  if (commit.is_delete()) {
    objects_.erase(commit.name());
    return;
  }
  Life& life = objects_[commit.name()];
  if (!commit.before) life.created = commit.at;
  life.changed = commit.at;
  life.revision = commit.change.revision;
}

void ReadsAreFresh::answered(const Answered& answer, Instant at) {
  if (answer.method != "GET" || (!answer.object && answer.code != 404)) return;
  const http::Request request("GET", std::string(answer.target));
  const auto url = http::parse_url(request.target);
  const auto info = apiserver::read_request_info(request, url);
  if (info.verb != "get" || !info.subresource.empty() || !url.get("resourceVersion").empty()) return;
  apiserver::Header header;
  header.resource = info.group.empty() ? info.resource : info.resource + "." + info.group;
  header.namespace_ = info.resource == "namespaces" ? "" : info.namespace_;
  header.name = info.name;
  const auto found = objects_.find(object_name(header));
  if (found == objects_.end()) return;
  const Life& life = found->second;
  // A custom object is also not found in a version that is not served.
  const bool is_stale = answer.object ? answer.object->revision() < life.revision && life.changed < answer.asked_at
                                      : life.created < answer.asked_at && !api::is_custom_resource(header.resource);
  if (!is_stale) return;
  const auto shown = answer.object ? fmt::format("revision {}", answer.object->revision()) : "404";
  report_violation(
      fmt::format("GET {} was answered with {}, but etcd had revision {} of it", answer.target, shown, life.revision),
      life.revision, at);
}

}  // namespace

std::unique_ptr<Checker> make_reads_are_fresh() {
  return std::make_unique<ReadsAreFresh>();
}

}  // namespace kubeloop::simulator
