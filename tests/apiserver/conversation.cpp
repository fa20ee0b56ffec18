// Plays recorded steps, and replaces what differs in every run.
#include "tests/apiserver/conversation.hpp"

#include <algorithm>
#include <regex>

#include "apiserver/authentication/authentication.hpp"
#include "libs/base/crypto/encoding.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::apiserver {
namespace {

// Replaces each place where `text` looks like `pattern`: 0 stands for a digit, x for a hexadecimal digit, everything
// else for itself. `extend` returns the end of what belongs to it, or npos when it is something else.
template <class Extend>
void replace_pattern(std::string& text, std::string_view pattern, const char* with, Extend extend) {
  auto fits = [&](std::size_t at) {
    for (std::size_t i = 0; i < pattern.size(); ++i) {
      const char c = text[at + i];
      const bool is_digit = c >= '0' && c <= '9';
      const bool is_hex = is_digit || (c >= 'a' && c <= 'f');
      if (pattern[i] == '0' ? !is_digit : pattern[i] == 'x' ? !is_hex : c != pattern[i]) return false;
    }
    return true;
  };
  for (std::size_t at = 0; at + pattern.size() <= text.size(); ++at) {
    if (!fits(at)) continue;
    auto end = extend(at + pattern.size());
    if (end != std::string::npos) text.replace(at, end - at, with);
  }
}

// The end of a time's fraction and zone; npos for the form of a time, which error messages show.
std::size_t end_of_time(const std::string& text, std::size_t at) {
  auto skip_digits = [&] { at = std::min(text.find_first_not_of("0123456789", at), text.size()); };
  if (at < text.size() && text[at] == '.') {
    ++at;
    skip_digits();
  }
  if (at < text.size() && text[at] == 'Z') {
    return at + 1 < text.size() && is_digit(text[at + 1]) ? std::string::npos : at + 1;
  }
  const bool has_offset = at + 6 <= text.size() && (text[at] == '+' || text[at] == '-') && text[at + 3] == ':';
  return has_offset ? at + 6 : std::string::npos;
}

void replace_regex(std::string& text, std::string_view trigger, const char* regex, const char* with) {
  if (text.find(trigger) == std::string::npos) return;
  static std::map<std::string, std::regex> known;  // compiling takes longer than searching
  auto it = known.find(regex);
  if (it == known.end()) it = known.emplace(regex, std::regex(regex)).first;
  text = std::regex_replace(text, it->second, with);
}

bool is_cluster_ip(const Json& value) {
  return value.is_string() && value.get_ref<const std::string&>().starts_with("10.") &&
         value.get_ref<const std::string&>().find_first_not_of("0123456789.") == std::string::npos;
}

// Addresses and ports that the server has allocated.
Json allocated(const Json& value) {
  if (value.is_array()) {
    Json out = Json::array();
    for (const auto& one : value) out.push_back(allocated(one));
    return out;
  }
  if (value.is_number_integer() && value >= 30000) return "<port>";
  return is_cluster_ip(value) ? Json("<ip>") : value;
}

// A cell of a Table.
Json cell(const Json& value) {
  if (!value.is_string()) return value;
  if (is_cluster_ip(value)) return "<ip>";
  auto text = value.get<std::string>();
  if (std::regex_match(text, std::regex("(\\d+[smhdy])+"))) return "<age>";
  replace_regex(text, " ago)", R"(\((\d+[smhdy])+ ago\))", "(<age> ago)");
  replace_regex(text, ":3", ":3\\d{4}/", ":<port>/");
  return text;
}

bool is_build_data(const std::string& name) {
  const char* const names[] = {"gitVersion", "gitCommit", "gitTreeState", "buildDate",
                               "goVersion",  "compiler",  "platform"};
  return std::ranges::find(names, name) != std::end(names);
}

// Lists and parts of messages, for answers that the real server gives in any order.
Json sorted(const Json& value) {
  if (value.is_string()) {
    auto text = value.get<std::string>();
    std::vector<std::string> words;
    const std::regex separator(R"([\s,\[\]]+)");
    std::copy(std::sregex_token_iterator(text.begin(), text.end(), separator, -1), {}, std::back_inserter(words));
    std::erase(words, "");
    std::ranges::sort(words);
    return words;
  }
  Json out = value;
  for (auto& part : out) {
    if (out.is_structured()) part = sorted(part);
  }
  if (out.is_array()) std::ranges::sort(out.get_ref<Json::array_t&>());
  return out;
}

// The real server orders managers by time, which is another one here.
void sort_managers(Json& value) {
  if (!value.is_structured()) return;
  const bool is_list = value.is_array() && !value.empty() && value[0].is_object() && value[0].contains("fieldsV1");
  if (is_list) return std::ranges::sort(value.get_ref<Json::array_t&>()), void();
  for (auto& part : value) sort_managers(part);
}

// The events of a watch, without bookmarks that come when the server likes; discarded when it is something else.
Json events_of(const std::string& text, bool keeps_first_bookmark) {
  Json events = Json::array();
  for (std::size_t at = 0; at < text.size();) {
    const auto end = std::min(text.find('\n', at), text.size());
    Json event = Json::parse(text.substr(at, end - at), nullptr, false);
    at = end + 1;
    if (!event.is_object() || event.size() != 2 || !event.contains("type") || !event.contains("object")) {
      return Json(Json::value_t::discarded);
    }
    const bool is_bookmark = event["type"] == "BOOKMARK";
    if (!is_bookmark || std::exchange(keeps_first_bookmark, false)) events.push_back(std::move(event));
  }
  return events;
}

HubOptions options_with_key(std::shared_ptr<WebhookDialer> dialer) {
  static const crypto::SigningKey kKey = crypto::SigningKey::make().value();
  HubOptions options = HubFixture::default_options();
  auto authentication = std::make_shared<AuthenticationOptions>();
  authentication->service_accounts.keys = {kKey};
  options.authentication = authentication;
  options.webhook_dialer = std::move(dialer);
  return options;
}

}  // namespace

Conversation::Conversation(std::string user)
    : hub_(1, options_with_key(hook_)), admin_(HubFixture::make_peer(std::move(user), {"system:masters"})) {
  names_["ns"] = "talk-00000-0001";
  hook_->env = &hub_.env;
  names_["hook"] = ScriptedHook::url();
  names_["hookhost"] = ScriptedHook::kHost;
  names_["hookca"] = ScriptedHook::trusting_bundle();
  names_["otherca"] = ScriptedHook::other_bundle();
  hub_.post("/api/v1/namespaces", Json{{"metadata", {{"name", names_["ns"]}}}});
  hub_.make_default_account(names_["ns"]);
}

std::string Conversation::fill_text(const std::string& text) const {
  std::string out;
  for (std::size_t at = 0; at < text.size();) {
    const auto open = std::min(text.find('{', at), text.size());
    const auto close = text.find('}', open);
    out += text.substr(at, open - at);
    at = open;
    if (close == std::string::npos) return out + text.substr(at);
    const auto inside = text.substr(open + 1, close - open - 1);
    const bool repeats =
        inside.size() > 2 && inside[1] == '*' && inside.find_first_not_of("0123456789", 2) == std::string::npos;
    const auto known = names_.find(inside);
    if (repeats) {
      out += std::string(std::stoul(inside.substr(2)), inside[0]);
    } else if (known != names_.end()) {
      out += known->second;
    } else {
      out += '{';
      at = open + 1;
      continue;
    }
    at = close + 1;
  }
  return out;
}

Json Conversation::fill(const Json& value) const {
  if (value.is_string()) return fill_text(value.get<std::string>());
  if (!value.is_structured()) return value;
  Json out = value.is_array() ? Json::array() : Json::object();
  for (const auto& [name, part] : value.items()) {
    if (value.is_array()) {
      out.push_back(fill(part));
    } else {
      out[fill_text(name)] = fill(part);
    }
  }
  return out;
}

std::string Conversation::normal_text(std::string text) const {
  if (!is_exact_) {
    replace_pattern(text, "xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx", "<uid>", [](std::size_t end) { return end; });
    replace_pattern(text, "0000-00-00T00:00:00", "<time>", [&](std::size_t end) { return end_of_time(text, end); });
  }
  replace_regex(text, "eyJ", R"(eyJ[\w-]{20,}\.[\w-]+\.[\w-]+)", "<token>");
  replace_regex(text, "ersion", R"(([rR]esource ?[vV]ersion\W{1,5}(?:\d+ \()?|ResourceVersion in [a-z ]+\W{1,2})\d+)",
                "$1<rv>");
  replace_regex(text, "current: ", R"((current: )\d+)", "$1<rv>");
  replace_regex(text, "hash=", "hash=[0-9A-Fa-f]+", "hash=<hash>");
  replace_regex(text, "kube-api-access-", R"(kube-api-access-[a-z0-9]{5}\b)", "kube-api-access-<random>");
  replace_regex(text, "selfType", R"(selfType\d+)", "selfType<random>");
  for (const auto& [name, known] : names_) {
    if (known.size() <= 5 || known.find_first_not_of("0123456789") == std::string::npos) continue;
    for (std::size_t at = 0; (at = text.find(known, at)) != std::string::npos;) {
      text.replace(at, known.size(), "{" + name + "}");
    }
  }
  return text;
}

Json Conversation::normal(const Json& value, const std::string& parent, bool has_managers, bool is_in_spec) const {
  if (value.is_string()) return normal_text(value.get<std::string>());
  if (!value.is_structured()) return value;
  if (value.is_array()) {
    Json out = Json::array();
    for (const auto& part : value) out.push_back(normal(part, "[]", has_managers, is_in_spec));
    return out;
  }
  Json out = Json::object();
  for (const auto& [name, part] : value.items()) {
    Json& into = out[name];
    const bool is_allocated =
        name == "clusterIP" || name == "clusterIPs" || name == "nodePort" || name == "healthCheckNodePort";
    if (name == "managedFields") {
      into = normal(part, name, has_managers);
      if (!has_managers) out.erase(name);
    } else if (name == "storageVersionHash" || (is_build_data(name) && value.contains("major"))) {
      into = "<build>";
    } else if (name == "serverAddress" || name == "jwks_uri") {
      into = "<server>";
    } else if (name == "columnDefinitions") {
      into = part.is_array() ? part : Json::array();
      for (auto& column : into) column.erase("description");
    } else if (name == "cells" && part.is_array()) {
      into = Json::array();
      for (const auto& one : part) into.push_back(cell(normal(one, name, false)));
    } else if (name == "resourceVersion" && part.is_string() && part != "" && part != "0") {
      into = "<rv>";
    } else if (name == "continue" && part != "") {
      into = "<continue>";
    } else if (is_allocated && is_in_spec) {
      into = allocated(part);
    } else if (name == "name" && parent == "metadata" && value.contains("generateName") && part.is_string()) {
      into = normal_text(value["generateName"]) + "<random>";
    } else {
      into = normal(part, name, has_managers, is_in_spec || name == "spec");
    }
  }
  return out;
}

Json Conversation::calls_heard(const Json& step) const {
  Json calls = normal(hook_->heard(step["hear"]), "", step.value("managed", false));
  if (step.contains("/headers/Impersonate-User"_json_pointer)) return calls;
  const auto user = "/review/request/userInfo"_json_pointer;
  for (Json& call : calls) {
    if (call.contains(user)) call[user] = "<user>";
  }
  return calls;
}

Json Conversation::answer_to(const Json& step, std::string body) {
  const auto request = fill_text(step["do"]);
  const auto method = request.substr(0, request.find(' '));
  const auto target = request.substr(method.size() + 1);
  Json headers = {{"Accept", "application/json"}, {"User-Agent", "replay"}};
  if (step.contains("body")) headers["Content-Type"] = "application/json";
  if (step.contains("base64")) body = crypto::base64_decode(step["base64"].get<std::string>()).value_or("");
  headers.update(fill(step.value("headers", Json::object())));
  HeaderList sent;
  for (const auto& [name, value] : headers.items()) {
    if (value.is_string()) sent.emplace_back(name, value);
  }
  hub_.peer = headers.contains("Authorization") ? http::Peer() : admin_;
  hook_->script.update(fill(step.value("hooks", Json::object())));
  hook_->calls.clear();
  auto response = hub_.send(method, target, body, sent);
  Json out = {{"code", response.code}};
  if (step.contains("hear")) out["heard"] = calls_heard(step);
  for (const auto& warning : response.headers.all("Warning")) {
    auto text = std::string(warning).substr(std::string_view("299 - \"").size());
    text.pop_back();
    for (std::size_t at = 0; (at = text.find("\\\"", at)) != std::string::npos; ++at) text.erase(at, 1);
    out["warnings"].push_back(normal_text(text));
  }
  for (const auto& name : step.value("see", Json::array())) {
    const auto value = response.headers.get(name.get<std::string>());
    out["seen"][name.get<std::string>()] = value.empty() ? Json() : Json(normal_text(std::string(value)));
  }
  const bool has_managers = step.value("managed", false);
  std::string text;
  if (response.is_stream()) {
    HubFixture::Stream stream;
    stream.reader = std::move(std::get<std::unique_ptr<http::BodyReader>>(response.body));
    while (hub_.read_chunk(stream, std::chrono::seconds(5))) {
    }
    text = std::move(stream.buffer);
  } else {
    text = response.text();
  }
  if (method == "HEAD") text.clear();  // the connection does that
  const bool is_watch = target.find("watch") != std::string::npos;
  Json events = events_of(text, target.find("sendInitialEvents=true") != std::string::npos);
  if (!events.is_discarded() && (!events.empty() || !text.empty() || (response.code == 200 && is_watch))) {
    out["events"] = normal(events, "", has_managers);
    return out;
  }
  const Json document = Json::parse(text, nullptr, false);
  if (document.is_discarded()) {
    out["text"] = normal_text(text.substr(0, 4000));
    return out;
  }
  for (const auto& [name, path] : step.value("keep", Json::object()).items()) {
    const Json kept = pick_field(document, path.get<std::string>());
    if (!kept.is_null()) names_[name] = kept.is_string() ? kept.get<std::string>() : kept.dump();
  }
  Json shown = document;
  if (step.contains("only") && response.code < 300) {
    shown = Json::object();
    for (const std::string field : step["only"]) shown[field] = pick_field(document, fill_text(field));
  }
  out["json"] = normal(shown, "", has_managers);
  return out;
}

Conversation::Outcome Conversation::play(const std::string& line) {
  // The order of the members counts in error messages.
  const auto ordered = nlohmann::ordered_json::parse(line);
  const Json step = Json::parse(line);
  const auto body = ordered.value("body", nlohmann::ordered_json());
  is_exact_ = step.value("exact", false);
  Outcome out;
  for (const char* name : {"code", "warnings", "seen", "heard", "events", "text"}) {
    if (step.contains(name)) out.recorded[name] = step[name];
  }
  if (step.contains("answer")) out.recorded["json"] = step["answer"];
  if (step.contains("changes")) {
    out.recorded["json"] = normal(step["body"], "", false);
    out.recorded["json"].merge_patch(step["changes"]);
  }
  if (step.contains("wait"))
    hub_.run_for(std::chrono::milliseconds(static_cast<int>(step["wait"].get<double>() * 1000)));
  out.got = answer_to(step, body.is_null() ? "" : fill_text(body.is_string() ? body.get<std::string>() : body.dump()));
  sort_managers(out.recorded);
  sort_managers(out.got);
  hub_.run_for(std::chrono::milliseconds(10));  // what the hub does by itself, such as conditions
  if (step.value("unordered", false)) {
    out.recorded = sorted(out.recorded);
    out.got = sorted(out.got);
  }
  return out;
}

}  // namespace kubeloop::apiserver
