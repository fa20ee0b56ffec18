// Writes the notes of admission into the flow log, and makes the small diff of a changed object.
#include "apiserver/admission/flow_notes.hpp"

#include <fmt/format.h>

#include "apiserver/hub/hub_state.hpp"
#include "apiserver/kinds/strategies/strategy.hpp"
#include "libs/api/codec/json_text.hpp"
#include "libs/base/utf8.hpp"

namespace kubeloop::apiserver {
namespace {

constexpr std::size_t kMaxDiffLines = 8, kMaxDiffValueBytes = 60, kMaxNoteTextBytes = 512;

// Does not cut within a character.
std::string cut_for_note(std::string_view text, std::size_t most) {
  if (text.size() <= most) return std::string(text);
  return std::string(utf8_prefix(text, most)) + "...";
}

// Recurses as deep as the objects are, which decoding has limited (api::kMaxJsonDepth).
class SmallDiff {
 public:
  explicit SmallDiff(bool shows_values) : shows_values_(shows_values) {}

  void compare(const std::string& path, const Json& before, const Json& after) {
    if (before == after || path == "metadata.managedFields") return;
    if (path == "metadata.annotations.kubernetes.io/limit-ranger") return;  // it only repeats the other changes
    if (after.is_null()) {
      add("- " + path);
    } else if (after.is_object() && !after.empty() && (before.is_object() || before.is_null())) {
      compare_members(path, before, after);
    } else if (after.is_array() && !after.empty() && (before.is_array() || before.is_null())) {
      compare_items(path, before, after);
    } else if (before.is_null()) {
      add_value(path, after);
    } else if (shows_values_) {
      add(fmt::format("~ {}: {} -> {}", path, shown(before), shown(after)));
    } else {
      add("~ " + path);
    }
  }

  std::vector<std::string> take_lines() {
    if (count_ > lines_.size()) lines_.push_back(fmt::format("and {} more", count_ - lines_.size()));
    return std::move(lines_);
  }

 private:
  void compare_members(const std::string& path, const Json& before, const Json& after) {
    const std::string prefix = path.empty() ? "" : path + ".";
    for (auto it = after.begin(); it != after.end(); ++it) compare(prefix + it.key(), member(before, it.key()), *it);
    for (auto it = before.begin(); it != before.end(); ++it) {
      if (!after.contains(it.key())) add("- " + prefix + it.key());
    }
  }

  // Items that both lists begin or end with are the same; of the others, those at the same place are compared.
  void compare_items(const std::string& path, const Json& before, const Json& after) {
    std::size_t before_end = before.size();
    std::size_t after_end = after.size();
    while (before_end > 0 && after_end > 0 && before[before_end - 1] == after[after_end - 1]) {
      --before_end;
      --after_end;
    }
    for (std::size_t i = 0; i < std::max(before_end, after_end); ++i) {
      const auto item = fmt::format("{}[{}]", path, i);
      if (i >= before_end) {
        add_value(item, after[i]);
      } else if (i >= after_end) {
        add("- " + item);
      } else {
        compare(item, before[i], after[i]);
      }
    }
  }

  // A container or a volume is shown by its name and image.
  static std::string shown(const Json& value) {
    const auto& name = text_at(value, "name");
    const auto& image = text_at(value, "image");
    if (!name.empty() && !image.empty()) return cut_for_note(name + " (" + image + ")", kMaxDiffValueBytes);
    return cut_for_note(api::json_text(value), kMaxDiffValueBytes);
  }

  void add_value(const std::string& path, const Json& value) {
    const bool is_shown = shows_values_ && lines_.size() < kMaxDiffLines;
    add(is_shown ? fmt::format("+ {}: {}", path, shown(value)) : "+ " + path);
  }

  void add(const std::string& line) {
    if (++count_ <= kMaxDiffLines) lines_.push_back(cut_for_note(line, kMaxNoteTextBytes));
  }

  bool shows_values_;
  std::size_t count_ = 0;
  std::vector<std::string> lines_;
};

void add_admission_note(HubState& hub, const AdmissionAttributes& attributes, const char* stage,
                        std::string_view plugin, std::string_view rule, Json data) {
  if (attributes.request->id.empty()) return;
  data["plugin"] = plugin;
  if (!rule.empty()) data["rule"] = cut_for_note(rule, kMaxNoteTextBytes);
  FlowEvent event;
  event.kind = FlowKind::kStage;
  event.request = attributes.request->flow_request();
  event.stage = stage;
  event.data = std::make_shared<const std::string>(api::json_text(data));
  hub.flow.add(std::move(event));
}

}  // namespace

std::vector<std::string> small_diff(const Json& before, const Json& after, bool shows_values) {
  SmallDiff diff(shows_values);
  diff.compare("", before, after);
  return diff.take_lines();
}

void note_change(HubState& hub, const AdmissionAttributes& attributes, std::string_view plugin, std::string_view rule,
                 const Json& before, const Json& after) {
  auto changes = small_diff(before, after, attributes.kind->group_resource() != "secrets");
  if (changes.empty()) return;
  add_admission_note(hub, attributes, "admission/changed", plugin, rule, Json{{"changes", changes}});
}

void note_refusal(HubState& hub, const AdmissionAttributes& attributes, std::string_view plugin, const Status& status) {
  const Json data{{"message", cut_for_note(status.message(), kMaxNoteTextBytes)}};
  add_admission_note(hub, attributes, "admission/refused", plugin, attributes.refusing_rule, data);
}

void note_warning(HubState& hub, const AdmissionAttributes& attributes, std::string_view plugin, std::string_view rule,
                  std::string_view message) {
  const Json data{{"message", cut_for_note(message, kMaxNoteTextBytes)}};
  add_admission_note(hub, attributes, "admission/warned", plugin, rule, data);
}

void note_ignored_failure(HubState& hub, const AdmissionAttributes& attributes, std::string_view plugin,
                          std::string_view rule, std::string_view message) {
  const Json data{{"message", cut_for_note(message, kMaxNoteTextBytes)}};
  add_admission_note(hub, attributes, "admission/ignored", plugin, rule, data);
}

}  // namespace kubeloop::apiserver
