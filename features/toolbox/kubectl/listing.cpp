// Follows continue tokens, compares the values of --sort-by, and chains watches by their resourceVersion.
#include "features/toolbox/kubectl/listing.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "features/toolbox/kubectl/go_format.hpp"
#include "features/toolbox/kubectl/printing.hpp"
#include "libs/api/codec/json.hpp"
#include "libs/api/quantity.hpp"
#include "libs/base/text.hpp"
#include "libs/http/url.hpp"

namespace kubeloop::kubelet_sim::kubectl {
namespace {

std::string with_query_part(const std::string& target, const std::string& part) {
  return target + (target.contains('?') ? "&" : "?") + part;
}

// What is missing comes first. Texts that are quantities are compared as such.
struct SortingKey {
  int rank = 0;  // missing, a number, another text
  __int128 nano = 0;
  std::string text;

  auto operator<=>(const SortingKey&) const = default;
};

SortingKey sorting_key_of(const std::vector<Json>& values) {
  if (values.empty() || values[0].is_null()) return {};
  if (!values[0].is_string() && !values[0].is_number())
    give_up("the field of --sort-by is an unsortable type: " + go_type_name(values[0]));
  std::string text = go_text(values[0]);
  const auto amount = api::parse_quantity(text);
  if (amount && std::ranges::any_of(text, is_digit)) return {1, amount->nano(), ""};
  return {2, 0, std::move(text)};
}

}  // namespace

Json list_in_chunks(Invocation& run, const std::string& target, const std::string& accept) {
  constexpr std::int64_t kDefaultChunkSize = 500;
  const auto size = run.flags.number("chunk-size", kDefaultChunkSize);
  const std::string first = size > 0 ? with_query_part(target, fmt::format("limit={}", size)) : target;
  Json all = run.api.get(first, accept);
  const char* field = text_at(all, "kind") == "Table" ? "rows" : "items";
  for (std::string token = text_at(all, "metadata.continue"); !token.empty();) {
    run.shell.take_step();
    Json page = run.api.get(with_query_part(first, "continue=" + http::url_encode(token)), accept);
    for (Json& item : page[field]) all[field].push_back(std::move(item));
    token = text_at(page, "metadata.continue");
  }
  return all;
}

Json items_of_kind(Json& list, const Kind& kind) {
  Json items = Json::array();
  for (Json& item : list["items"]) {
    item["apiVersion"] = kind.api_version();
    item["kind"] = kind.name;
    items.push_back(std::move(item));
  }
  return items;
}

bool sort_by_flag(Invocation& run, Json& items, const std::string& inner) {
  const std::string path = run.flags.value("sort-by");
  if (path.empty() || items.empty()) return true;
  std::multimap<SortingKey, Json> sorted;
  bool is_found = false;
  for (Json& item : items) {
    const auto values = json_values_at(run.shell, path, inner.empty() ? item : item[inner]);
    is_found = is_found || !values.empty();
    sorted.emplace(sorting_key_of(values), std::move(item));
  }
  items = Json::array();
  for (auto& [key, item] : sorted) items.push_back(std::move(item));
  return is_found;
}

void watch_collection(Invocation& run, const std::string& target, const std::string& accept,
                      std::string resource_version,
                      const std::function<void(const std::string& type, Json object)>& use) {
  constexpr int kGone = 410;
  constexpr Duration kLeastRound = 200ms;  // if the server ends a watch at once
  const std::string watch = with_query_part(target, "watch=true&timeoutSeconds=1&resourceVersion=");
  for (Process& process = run.shell.process();;) {
    run.shell.set_memory(0);
    const Instant next_round = process.own_time() + kLeastRound;
    const std::string text = run.api.send("GET", watch + http::url_encode(resource_version), "", {"Accept: " + accept});
    auto lines = split(text, '\n');
    if (lines.size() == 1 && !text.empty()) give_up("kubeloop: an event of the watch is too large");
    lines.pop_back();  // it is empty, or cut off and sent again
    for (const auto line : lines) {
      run.shell.scan(line.size());
      auto event = api::parse_json(line);
      if (!event || !json_at(*event, "object").is_object()) give_up("unable to decode an event from the watch stream");
      Json& object = (*event)["object"];
      const std::string type = text_at(*event, "type");
      if (type != "ERROR") {
        resource_version = text_at(object, "metadata.resourceVersion");
        use(type, std::move(object));
      } else if (integer_at(object, "code") == kGone) {  // after a long time without a change that the selectors match
        resource_version = text_at(run.api.get(with_query_part(target, "limit=1")), "metadata.resourceVersion");
      } else {
        give_up(text_at(object, "message"));
      }
    }
    if (process.own_time() < next_round) process.sleep(next_round - process.own_time());
  }
}

}  // namespace kubeloop::kubelet_sim::kubectl
