// Keeps each revision of a release as Helm does: its JSON, compressed and in base64, in a Secret.
#include <algorithm>

#include "features/toolbox/helm/commands.hpp"
#include "libs/api/codec/json.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/http/url.hpp"
#include "libs/os/archive/gzip.hpp"

namespace kubeloop::kubelet_sim::helm {
namespace {

Target secret_of(const Json& release) {
  return {{.version = "v1", .plural = "secrets"},
          text_at(release, "namespace"),
          fmt::format("sh.helm.release.v1.{}.v{}", text_at(release, "name"), integer_at(release, "version"))};
}

// Null if it is damaged; Helm skips such a record.
Json decoded_revision(Shell& shell, const Json& secret) {
  std::string text =
      crypto::base64_decode(crypto::base64_decode(text_at(secret, "data.release")).value_or("")).value_or("");
  if (text.starts_with("\x1f\x8b"))
    text = archive::gunzip(text, kMaxChartBytes).value_or("");
  shell.use_memory(text.size());
  bool is_too_deep = false;
  const auto check_depth = [&](int depth, Json::parse_event_t, Json&) {
    return !(is_too_deep |= depth > 2 * api::kMaxJsonDepth);
  };
  Json release = Json::parse(text, check_depth, false);
  if (is_too_deep || !member_of(release, "info").is_object()) return {};
  release["labels"] = json_at(secret, "metadata.labels");
  return release;
}

}  // namespace

std::vector<Json> load_revisions(Run& run, const std::string& namespace_, const std::string& name) {
  const std::string selector = fmt::format("owner=helm{}{}", before_any(",name=", name), name);
  const Json list = run.cluster().api.get(secret_of({{"namespace", namespace_}}).collection_path() +
                                          "?labelSelector=" + http::url_encode(selector));
  std::vector<Json> revisions;
  for (const Json& secret : member_of(list, "items")) {
    if (Json release = decoded_revision(run.shell, secret); !release.is_null()) revisions.push_back(std::move(release));
  }
  std::ranges::stable_sort(revisions, {}, [](const Json& release) { return integer_at(release, "version"); });
  return revisions;
}

Json load_revision(Run& run, const std::string& name) {
  auto revisions = load_revisions(run, run.namespace_(), name);
  const std::int64_t wanted = run.flags.number("revision", 0);
  std::erase_if(revisions,
                [&](const Json& release) { return wanted != 0 && integer_at(release, "version") != wanted; });
  if (revisions.empty() || name.empty()) give_up("release: not found");
  return revisions.back();
}

void save_revision(Run& run, const Json& release, bool is_new) {
  Json record = with_whole_numbers(release);
  Json labels = member_of(release, "labels");
  record.erase("labels");
  for (const char* name : {"createdAt", "modifiedAt"}) {
    if (labels.contains(name)) labels.erase(name);
  }
  labels.update(
      Json{{"owner", "helm"},
           {"name", text_at(release, "name")},
           {"status", release_status(release)},
           {"version", std::to_string(integer_at(release, "version"))},
           {is_new ? "createdAt" : "modifiedAt", std::to_string(run.shell.process().wall().time_since_epoch() / 1s)}});
  const std::string text = crypto::base64_encode(archive::gzip(json_text(record)));
  const Target target = secret_of(release);
  const Json secret = {{"apiVersion", "v1"},
                       {"kind", "Secret"},
                       {"type", "helm.sh/release.v1"},
                       {"metadata", {{"name", target.name}, {"labels", labels}}},
                       {"data", {{"release", crypto::base64_encode(text)}}}};
  run.cluster().api.write(is_new ? "POST" : "PUT",
                          (is_new ? target.collection_path() : target.path()) + "?fieldManager=Helm", secret);
}

void delete_revision(Run& run, const Json& release) {
  run.cluster().api.send("DELETE", secret_of(release).path());
}

}  // namespace kubeloop::kubelet_sim::helm
