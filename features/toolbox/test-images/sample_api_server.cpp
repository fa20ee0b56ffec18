// The sample API server, for use behind an APIService. It keeps objects of the kind Flunder in its memory.
#include <fmt/format.h>

#include "features/toolbox/test-images/programs.hpp"
#include "libs/api/codec/json.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/json_text.hpp"
#include "libs/api/patch/apply_patch.hpp"
#include "libs/api/selectors/label_selector.hpp"
#include "libs/api/time.hpp"
#include "libs/http/url.hpp"

namespace kubeloop::kubelet_sim {
namespace {

class Flunders {
 public:
  // /apis/GROUP/VERSION[/namespaces/NAMESPACE][/flunders[/NAME]]
  http::Response answer(const WebRequest& web) {
    const auto url = http::parse_url(web.request.target);
    Words parts = url.segments;
    if (parts.size() == 1 && parts[0].ends_with('z')) return {200, "text/plain", "ok"};
    if (parts.size() < 3 || parts[0] != "apis" || parts[1] != "wardle.example.com") return missing();
    const std::string version = parts[1] + "/" + parts[2];
    parts.erase(parts.begin(), parts.begin() + 3);
    if (parts.empty()) return discovery(version);
    const std::string space = parts.size() > 2 && parts[0] == "namespaces" ? parts[1] + "/" : "";
    if (!space.empty()) parts.erase(parts.begin(), parts.begin() + 2);
    if (parts[0] != "flunders" || parts.size() > 2) return missing();
    if (web.request.body.size() > kMaxBytes) return http::status_response(413, "RequestEntityTooLarge", "too large");
    if (parts.size() == 2) return answer_for_one(web, space + parts[1]);
    return web.request.method == "POST" ? create(web, space) : list(web, url, version, space);
  }

 private:
  using Json = nlohmann::json;
  static constexpr std::size_t kMaxObjects = 100, kMaxBytes = 16 << 10;

  static http::Response page(int code, const Json& body) { return {code, "application/json", api::json_text(body)}; }
  static http::Response missing() {
    return http::status_response(404, "NotFound", "the server could not find the requested resource");
  }

  static http::Response discovery(const std::string& version) {
    Json kind{{"name", "flunders"}, {"singularName", "flunder"}, {"namespaced", true}, {"kind", "Flunder"}};
    kind["verbs"] = {"create", "delete", "deletecollection", "get", "list", "patch", "update"};
    return page(200, {{"kind", "APIResourceList"},
                      {"apiVersion", "v1"},
                      {"groupVersion", version},
                      {"resources", Json::array({kind})}});
  }

  http::Response store(int code, const std::string& key, Json object) {
    if (!api::member_of(object, "metadata").is_object() || api::json_text(object).size() > kMaxBytes)
      return http::status_response(400, "BadRequest", "this is no Flunder");
    object["metadata"]["resourceVersion"] = std::to_string(++revision_);
    return page(code, objects_[key] = std::move(object));
  }

  http::Response create(const WebRequest& web, const std::string& space) {
    Json object = api::parse_json(web.request.body).value_or(nullptr);
    const Json name = api::member_of(api::member_of(object, "metadata"), "name");
    if (!name.is_string() || space.empty())
      return http::status_response(422, "Invalid", "metadata.name: Required value");
    const std::string key = space + name.get<std::string>();
    if (objects_.contains(key))
      return http::status_response(409, "AlreadyExists", fmt::format("flunders {} already exists", name.dump()));
    if (objects_.size() >= kMaxObjects) return http::status_response(507, "", "the simulated server is full");
    object["metadata"]["namespace"] = space.substr(0, space.size() - 1);
    object["metadata"]["uid"] = web.process.container().rng.uuid();
    object["metadata"]["creationTimestamp"] = api::format_time(web.process.wall());
    return store(201, key, std::move(object));
  }

  // GET and DELETE of a collection.
  http::Response list(const WebRequest& web, const http::Url& url, const std::string& version,
                      const std::string& space) {
    if (url.has("watch")) return http::status_response(405, "MethodNotAllowed", "the simulated server has no watches");
    const auto selector = api::parse_label_selector(url.get("labelSelector"));
    if (!selector) return http::status_response(400, "BadRequest", selector.error().message());
    Json items = Json::array();
    for (auto it = objects_.lower_bound(space); it != objects_.end() && it->first.starts_with(space);) {
      std::map<std::string, std::string> labels;
      for (const auto& [name, value] : api::member_of(it->second["metadata"], "labels").items()) {
        if (value.is_string()) labels[name] = value.get<std::string>();
      }
      const bool is_selected = selector->matches(labels);
      if (is_selected) items.push_back(it->second);
      it = is_selected && web.request.method == "DELETE" ? objects_.erase(it) : std::next(it);
    }
    return page(200, {{"kind", "FlunderList"},
                      {"apiVersion", version},
                      {"metadata", {{"resourceVersion", std::to_string(revision_)}}},
                      {"items", std::move(items)}});
  }

  http::Response answer_for_one(const WebRequest& web, const std::string& key) {
    const auto found = objects_.find(key);
    if (found == objects_.end())
      return http::status_response(404, "NotFound", fmt::format("flunders \"{}\" not found", base_name(key)));
    const std::string& method = web.request.method;
    if (method == "DELETE") return page(200, objects_.extract(found).mapped());
    if (method != "PUT" && method != "PATCH") return page(200, found->second);
    Json sent = api::parse_json(web.request.body).value_or(nullptr), object = found->second;
    if (method == "PUT") return store(200, key, std::move(sent));
    if (sent.is_array()) return store(200, key, api::apply_json_patch(object, sent).value_or(nullptr));
    object.merge_patch(sent);
    return store(200, key, std::move(object));
  }

  std::map<std::string, Json> objects_;  // by NAMESPACE/NAME
  std::uint64_t revision_ = 1;
};

}  // namespace

int play_sample_api_server(Shell& shell, const Words& line) {
  auto answer = [kept = std::make_shared<Flunders>()](const WebRequest& web) { return kept->answer(web); };
  return run_tls_server(shell, line, flag_number(line, "--secure-port", 443), answer);
}

}  // namespace kubeloop::kubelet_sim
