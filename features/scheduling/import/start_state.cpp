// Turns a settled dump into the first contents of the store. Declared in import.hpp.
#include "apiserver/storage/object_header.hpp"
#include "features/scheduling/import/import.hpp"
#include "features/scheduling/import/state_maker.hpp"

namespace kubeloop::simulator {

Result<StartState> make_start_state(Dump dump, const StateOptions& options) {
  StateMaker maker(options, dump.header.release, true);
  for (const nlohmann::json& object : dump.objects) maker.learn_kinds(object);
  std::size_t done = 0;
  for (nlohmann::json& object : dump.objects) {
    if (dump.goes_on && !dump.goes_on(done++, dump.objects.size())) return failure(500, "InternalError", "interrupted");
    if (auto added = maker.add(std::move(object)); !added) return failure(added.error());
  }
  return maker.finish(std::move(dump.header));
}

apiserver::Change make_change(const api::KindInfo& kind, std::string key, nlohmann::json object,
                              apiserver::Revision revision) {
  apiserver::Change change;
  change.revision = change.create_revision = revision;
  change.key = std::move(key);
  change.header = apiserver::make_header(kind, object);
  object["metadata"].erase("resourceVersion");
  auto stored = std::make_shared<api::Object>(std::move(object));
  stored->set_revision(revision);
  stored->forget();
  change.object = std::move(stored);
  return change;
}

}  // namespace kubeloop::simulator
