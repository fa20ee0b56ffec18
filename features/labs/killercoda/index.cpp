// Parses index.json, and reads its pages, scripts and assets.
#include "features/labs/killercoda/index.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <filesystem>
#include <set>

#include "features/labs/contents/confinement.hpp"
#include "features/labs/killercoda/commands.hpp"
#include "libs/api/codec/json_file.hpp"
#include "libs/base/text.hpp"
#include "libs/base/user_file.hpp"
#include "libs/os/shell/commands.hpp"
#include "libs/os/shell/patterns.hpp"
#include "scenario-runner/language/did_you_mean.hpp"
#include "scenario-runner/language/input_files.hpp"

namespace kubeloop::lab::killercoda {
namespace {

using nlohmann::json;

constexpr std::size_t kMaxAssetCopies = 300;
constexpr std::size_t kMaxReadBytes = 32u << 20;  // a file counts each time that the index names it

// Killercoda's nodes always have the same addresses, so scenarios write them down.
std::string with_own_addresses(std::string text) {
  constexpr std::pair<std::string_view, std::string_view> kAddresses[] = {{"172.30.1.2", "172.18.0.1"},
                                                                          {"172.30.2.2", "172.18.0.2"}};
  for (const auto& [theirs, ours] : kAddresses) {
    for (auto at = text.find(theirs); at != std::string::npos; at = text.find(theirs, at + 1)) {
      if (!is_digit(text[at + theirs.size()])) text.replace(at, theirs.size(), ours);
    }
  }
  return text;
}

// Collects the first mistake, and goes on with empty values.
class IndexReader {
 public:
  IndexReader(std::string directory, Reading reading) : directory_(std::move(directory)), reading_(reading) {
    index_.path = directory_ + "/index.json";
  }

  Result<Index> read() {
    const auto text = simulator::read_referenced_file(index_.path);
    if (!text) return failure(400, "BadRequest", text.error().message());
    const auto root = api::parse_json_file(*text);
    if (!root) return failure(400, "BadRequest", index_.path + ": " + root.error().message());
    if (!root->is_object()) return failure(400, "BadRequest", index_.path + ": it must be a JSON object");
    index_.title = text_of(*root, "title");
    index_.difficulty = root->value("difficulty", json()).is_string() ? text_of(*root, "difficulty") : "";
    index_.time = root->value("time", json()).is_string() ? text_of(*root, "time") : "";
    index_.image = text_of(member(*root, "backend", json::value_t::object), "imageid");
    if (index_.image.empty()) fail("\"backend\" with an \"imageid\" is missing");
    if (reading_ == Reading::kAllFiles) read_details(member(*root, "details", json::value_t::object));
    warn_of_other_keys(*root, {"title", "description", "details", "backend", "difficulty", "time"}, true);
    if (!error_.empty()) return failure(400, "BadRequest", error_);
    return std::move(index_);
  }

 private:
  void fail(const std::string& message) {
    if (error_.empty()) error_ = index_.path + ": " + message;
  }

  // Null if it is missing or has another type.
  const json& member(const json& object, const std::string& key, json::value_t type) {
    static const json kNull;
    const auto found = object.find(key);
    if (found == object.end() || found->is_null()) return kNull;
    if (found->type() == type) return *found;
    fail(fmt::format("\"{}\" must be a JSON {}", key, json(type).type_name()));
    return kNull;
  }

  std::string text_of(const json& object, const std::string& key) {
    const json& value = member(object, key, json::value_t::string);
    return value.is_null() ? "" : value.get<std::string>();
  }

  void warn_of_other_keys(const json& object, const std::set<std::string>& known, bool only_misspelt = false) {
    if (!object.is_object()) return;
    for (const auto& entry : object.items()) {
      if (known.contains(entry.key())) continue;
      const std::string meant = simulator::did_you_mean(entry.key(), known);
      if (meant.empty() && only_misspelt) continue;
      index_.warnings.push_back(fmt::format("{}: the key \"{}\" has no effect{}", index_.path, entry.key(),
                                            meant.empty() ? "" : "; did you mean " + meant + "?"));
    }
  }

  std::string counted(Result<std::string> content) {
    if (!content && error_.empty()) error_ = content.error().message();
    read_bytes_ += content ? content->size() : 0;
    if (read_bytes_ > kMaxReadBytes) fail(fmt::format("its files have more than {} MiB", kMaxReadBytes >> 20));
    return content.value_or("");
  }

  NamedFile read_named(const json& part, const std::string& key, const std::string& former_key = "") {
    std::string name = text_of(part, key);
    if (name.empty() && !former_key.empty()) name = text_of(part, former_key);
    if (name.empty() || !error_.empty()) return {};
    if (!stays_in_folder(name)) {
      fail(fmt::format("the file \"{}\" must be in the scenario's directory", name));
      return {};
    }
    const std::string path = directory_ + "/" + name;
    return {path, with_own_addresses(counted(simulator::read_referenced_file(path)))};
  }

  Part read_part(const json& part) {
    warn_of_other_keys(part, {"title", "text", "background", "courseData", "foreground", "code", "verify", "credits"});
    return {.title = text_of(part, "title"),
            .page = read_named(part, "text"),
            .background = read_named(part, "background", "courseData"),
            .foreground = read_named(part, "foreground", "code"),
            .verify = read_named(part, "verify")};
  }

  void read_details(const json& details) {
    warn_of_other_keys(details, {"intro", "steps", "finish", "assets"});
    index_.intro = read_part(member(details, "intro", json::value_t::object));
    const json& steps = member(details, "steps", json::value_t::array);
    if (steps.size() > kMaxSteps) return fail(fmt::format("it has more than {} steps", kMaxSteps));
    for (const auto& step : steps) {
      if (!step.is_object()) fail("each step must be a JSON object");
      index_.steps.push_back(read_part(step));
    }
    index_.finish = read_part(member(details, "finish", json::value_t::object));
    const json& assets = member(details, "assets", json::value_t::object);
    if (assets.empty()) return;
    const auto names = file_names_below(directory_ + "/assets");
    if (!names) return fail(names.error().message());
    warn_of_other_keys(assets, {"host01", "host02"});
    for (const auto& rule : member(assets, "host01", json::value_t::array)) read_assets(rule, kFirstNode, *names);
    for (const auto& rule : member(assets, "host02", json::value_t::array)) read_assets(rule, kSecondNode, *names);
  }

  // A file keeps its path below assets/.
  void read_assets(const json& rule, const std::string& node, const std::vector<std::string>& names) {
    const std::string pattern = text_of(rule, "file"), mode = text_of(rule, "chmod");
    std::string target = text_of(rule, "target");
    if (pattern.empty() || target.empty()) return fail("each asset needs a \"file\" and a \"target\"");
    if (!stays_in_folder(pattern)) return fail(fmt::format("the asset \"{}\" must be in assets/", pattern));
    if (!mode.empty() && !kubelet_sim::changed_mode(0, mode, false))
      return fail(fmt::format("\"{}\" is not a valid chmod mode", mode));
    if (target == "~" || target.starts_with("~/")) target[0] = '.';
    const std::size_t before = index_.assets.size();
    for (const auto& name : names) {
      if (name.ends_with('/') || !matches_asset(pattern, name) || !error_.empty()) continue;
      if (index_.assets.size() == kMaxAssetCopies) return fail(fmt::format("more than {} assets", kMaxAssetCopies));
      const std::string source = directory_ + "/assets/" + name;
      index_.assets.push_back({.node = node,
                               .source = source,
                               .target = (std::filesystem::path("/root") / target / name).lexically_normal(),
                               .mode = mode,
                               .bytes = counted(read_user_bytes(source, {.pipes = Pipes::kRefuse}))});
    }
    if (index_.assets.size() == before)
      index_.warnings.push_back(fmt::format("{}: no file in assets/ matches \"{}\"", index_.path, pattern));
  }

  std::string directory_;
  Reading reading_;
  Index index_;
  std::string error_;
  std::size_t read_bytes_ = 0;
};

}  // namespace

Result<Index> read_index(const std::string& directory, Reading reading) {
  return IndexReader(directory, reading).read();
}

bool matches_asset(std::string_view pattern, std::string_view path) {
  const auto names = split(path, '/');
  // Element i: whether the parts of the pattern so far match the first i names.
  std::vector<bool> fits(names.size() + 1);
  fits[0] = true;
  for (const auto part : split(pattern, '/')) {
    if (part == ".") continue;
    std::vector<bool> next(fits.size());
    for (std::size_t i = 0; i < fits.size(); ++i) {
      if (part == "**") {
        next[i] = fits[i] || (i > 0 && next[i - 1]);
      } else {
        next[i] = i > 0 && fits[i - 1] && kubelet_sim::matches_pattern(part, names[i - 1]);
      }
    }
    fits = std::move(next);
  }
  return fits.back();
}

}  // namespace kubeloop::lab::killercoda
