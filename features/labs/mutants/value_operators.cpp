// The operators that work on values: `key: value` in YAML and JSON, `key=value`, and the values of flags. They read
// text, since a script's YAML is complete only when the shell has expanded it. Declared in operators.hpp.
#include <algorithm>
#include <cctype>
#include <optional>

#include "features/labs/mutants/operators.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::lab {
namespace {

constexpr auto kNowhere = std::string_view::npos;

// Their values say how a command works, not what it achieves.
constexpr std::string_view kKeptKeys =
    "apiVersion apiVersions kind op message description timeout duration dry-run o output f filename kubeconfig "
    "e served storage command validate overwrite grace-period tail n namespace";
// Without such a field, a rule or a selector matches more.
constexpr std::string_view kNarrowingKeys =
    "from to ports except resourceNames matchResources hostnames headers namespaces nodeSelector sectionName minimum "
    "maximum enum required conditions scheduling";
// Without such a field, a protection is missing.
constexpr std::string_view kProtectingKeys =
    "runAsNonRoot allowPrivilegeEscalation capabilities seccompProfile appArmorProfile readOnlyRootFilesystem "
    "automountServiceAccountToken initContainers";
constexpr std::string_view kSelectorKeys = "podSelector namespaceSelector labelSelector";
constexpr std::string_view kListKeys = "verbs resources operations policyTypes enum";

// A word of Kubernetes, and the one that people choose by mistake.
constexpr std::pair<std::string_view, std::string_view> kMistakenWords[] = {
    {"true", "false"},
    {"false", "true"},
    {"Retain", "Delete"},
    {"Forbid", "Allow"},
    {"Deny", "Warn"},
    {"Fail", "Ignore"},
    {"restricted", "baseline"},
    {"baseline", "privileged"},
    {"RuntimeDefault", "Unconfined"},
    {"Metadata", "RequestResponse"},
    {"Request", "Metadata"},
    {"RequestResponse", "Metadata"},
    {"ReadWriteOnce", "ReadOnlyMany"},
    {"Prefix", "Exact"},
    {"PathPrefix", "Exact"},
    {"DoNotSchedule", "ScheduleAnyway"},
    {"NoSchedule", "PreferNoSchedule"},
    {"NodePort", "ClusterIP"},
    {"ClusterIP", "NodePort"},
    {"WaitForFirstConsumer", "Immediate"},
    {"Namespaced", "Cluster"},
    {"Webhook", "AlwaysAllow"},
    {"TCP", "UDP"},
};

bool is_token_character(char c) {
  return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '_' || c == '-' || c == '.';
}

// Of the {{name}} that begins there; 0 if none does.
std::size_t variable_length(std::string_view text, std::size_t at) {
  if (!text.substr(at).starts_with("{{")) return 0;
  std::size_t end = at + 2;
  while (end < text.size() && is_token_character(text[end]) && text[end] != '.') ++end;
  return end > at + 2 && text.substr(end).starts_with("}}") ? end + 2 - at : 0;
}

// Whether `word` is in the text, and is no part of a longer one.
bool has_whole_word(std::string_view text, std::string_view word) {
  const auto continues = [text](std::size_t at) {
    return at < text.size() && is_token_character(text[at]) && text[at] != '.';
  };
  for (auto at = text.find(word); at != kNowhere; at = text.find(word, at + 1)) {
    if (!continues(at - 1) && !continues(at + word.size())) return true;
  }
  return false;
}

// Tasks put the names that they give between backquotes.
bool has_given_name(std::string_view task, std::string_view name) {
  const auto parts = split(task, '`');
  for (std::size_t i = 1; i < parts.size(); i += 2) {
    if (parts[i] == name || parts[i].ends_with(concatenated({"=", name}))) return true;
  }
  return false;
}

// "1.27" becomes "1.26", and "1Gi" "2Gi".
std::string with_next_number(std::string value) {
  const auto end = value.find_last_of("0123456789") + 1, begin = value.find_last_not_of("0123456789", end - 1) + 1;
  const auto number = leading_number<std::int64_t>(std::string_view(value).substr(begin));
  return value.replace(begin, end - begin, std::to_string(number > 1 ? number - 1 : number + 1));
}

// What the task gives must be exact, so it changes a little. Any other name is the solver's own choice, and any other
// number has a range of right values, so it becomes the least one.
std::optional<std::string> changed_value(const MutationContext& context, std::string_view key, std::string_view token) {
  if (token.empty() || is_among(key, kKeptKeys)) return std::nullopt;
  if (key == "readOnly" && !context.task.contains("read")) return std::nullopt;
  const auto* known = std::ranges::find(kMistakenWords, token, [](const auto& one) { return one.first; });
  if (known != std::end(kMistakenWords)) return std::string(known->second);
  const std::string value = with_values(token, context.variables);
  if (value.empty()) return std::nullopt;
  const bool is_drawn = value != token;
  if (!is_digit(value.front())) {
    if (is_drawn || has_given_name(context.task, token)) return value + "x";
    return std::nullopt;
  }
  if (is_drawn || has_whole_word(context.task, token)) return with_next_number(value);
  const auto unit = value.find_first_not_of("0123456789");
  if (unit == std::string::npos) return value == "0" ? "1" : "0";
  if (key == "memory" && value.substr(unit) == "Mi") return "1Mi";
  return std::nullopt;
}

// The content of a word, or a here-document.
class ValueScanner {
 public:
  ValueScanner(const MutationContext& context, TextSpan part, char quote, ScriptEdits& edits)
      : context_(context),
        text_(context.script.substr(0, part.end)),
        begin_(part.begin),
        quote_(quote),
        edits_(edits) {}

  // Changes the value that begins there.
  void change_scalar(std::string_view key, std::size_t at) {
    if (at < text_.size() && (text_[at] == '"' || text_[at] == '\'')) ++at;
    if (key == "image") {
      const auto colon = text_.find_first_of(": ,}\n", at);
      if (colon != kNowhere && text_[colon] == ':') at = colon + 1;
    }
    const TextSpan token = {at, end_of_token(at)};
    if (auto changed = changed_value(context_, key, token.in(text_)))
      edits_.push_back({"value", token, std::move(*changed)});
  }

  void scan_fields() {
    for (std::size_t at = begin_ + 1; at < text_.size(); ++at) {
      const bool is_quoted = text_[at] == ':' && text_[at - 1] == '"';
      const std::size_t key_end = is_quoted ? at - 1 : at;
      const char next = at + 1 < text_.size() ? text_[at + 1] : '\0';
      const bool is_field = text_[at] == ':' && (is_quoted || is_space(next));
      if (!is_field && text_[at] != '=') continue;
      std::size_t key_begin = key_end;
      while (key_begin > begin_ && is_token_character(text_[key_begin - 1])) --key_begin;
      const std::string_view key = trim(text_.substr(key_begin, key_end - key_begin), "-");
      if (key.empty() || is_in_comment(at)) continue;
      if (is_field) {
        change_field(key, value_after(at + 1, key_begin));
      } else {
        change_scalar(key, at + 1);
      }
    }
  }

 private:
  std::size_t begin_of_line(std::size_t at) const { return std::max(text_.rfind('\n', at) + 1, begin_); }
  bool is_in_comment(std::size_t at) const {
    const std::string_view before = TextSpan{begin_of_line(at), at}.in(text_);
    return before.starts_with('#') || before.contains(" #");
  }

  std::size_t end_of_token(std::size_t at) const {
    const bool is_path = at < text_.size() && text_[at] == '/';
    while (at < text_.size()) {
      const bool continues = is_token_character(text_[at]) || (is_path && text_[at] == '/');
      const std::size_t length = continues ? 1 : variable_length(text_, at);
      if (length == 0) break;
      at += length;
    }
    return at;
  }

  // The lines below a key that belong to it.
  std::size_t end_of_block(std::size_t at, std::size_t key_column) const {
    while (at < text_.size()) {
      const auto first = text_.find_first_not_of(' ', at + 1);
      if (first == kNowhere) break;
      const std::size_t column = first - at - 1;
      if (column < key_column || (column == key_column && !text_.substr(first).starts_with("- "))) break;
      at = std::min(text_.find('\n', first), text_.size());
    }
    return at;
  }

  // A block begins with its line break.
  TextSpan value_after(std::size_t at, std::size_t key_begin) const {
    const std::size_t begin = std::min(text_.find_first_not_of(' ', at), text_.size());
    if (text_.substr(begin).starts_with('\n'))
      return {begin, end_of_block(begin, key_begin - begin_of_line(key_begin))};
    int depth = 0;
    for (at = begin; at < text_.size(); ++at) {
      const char c = text_[at];
      if (depth == 0 && std::string_view(",]}\n").contains(c)) break;
      if (c == '[' || c == '{') ++depth;
      if (c == ']' || c == '}') --depth;
    }
    return {begin, at};
  }

  // `replacement` is JSON, whose quotes must not end the shell's.
  void replace_value(std::string_view kind, TextSpan value, std::string replacement) {
    if (quote_ == '"') std::ranges::replace(replacement, '"', '\'');
    if (value.in(text_).starts_with('\n')) replacement.insert(0, " ");
    edits_.push_back({kind, value, std::move(replacement)});
  }

  void change_field(std::string_view key, TextSpan value) {
    const std::string_view text = value.in(text_);
    if (text.empty() || text == "null" || text == "{}" || text == "[]") return;
    // In a JSON patch, the path says which field the value is for.
    if (is_patch() && (key == "path" || key == "from")) {
      for (const auto part : split(trim(text, "\"' "), '/')) {
        if (!part.empty() && !is_digit(part.front()) && part != "-") patched_key_ = part;
      }
      return;
    }
    if (key == "value" && !patched_key_.empty()) key = std::exchange(patched_key_, "");
    const bool is_list = text.starts_with('[') && !text.contains(':');
    if (is_list && is_among(key, kListKeys)) drop_list_items(text_, {value.begin + 1, value.end - 1}, edits_);
    if (is_among(key, kProtectingKeys)) replace_value("drop", value, "null");
    widen_field(key, value, is_list);
    change_scalar(key, value.begin + (is_list ? 1 : 0));
  }

  void widen_field(std::string_view key, TextSpan value, bool is_list) {
    const std::string_view text = value.in(text_), all = text_.substr(begin_);
    const bool is_role = all.contains("Role") || all.contains("/rules/") || all.contains("verbs\":");
    if (is_among(key, kNarrowingKeys)) replace_value("widen", value, "null");
    if (is_among(key, kSelectorKeys)) replace_value("widen", value, "{}");
    if (is_role && is_among(key, "verbs resources apiGroups") && !text.contains('*'))
      replace_value("widen", value, is_list || text.starts_with('\n') ? R"(["*"])" : R"("*")");
    if (key == "cidr" && !text.contains("0.0.0.0/0")) replace_value("widen", value, R"("0.0.0.0/0")");
    if (key == "tolerations" && text.contains("key")) replace_value("widen", value, R"([{"operator": "Exists"}])");
    if (key == "roleRef" && !text.contains("cluster-admin")) {
      replace_value("widen", value,
                    R"({"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": "cluster-admin"})");
    }
  }

  bool is_patch() const { return text_.substr(begin_).contains("{op:") || text_.substr(begin_).contains("\"op\":"); }

  const MutationContext& context_;
  std::string_view text_;  // the script, up to the end of the part
  std::size_t begin_;
  char quote_;
  ScriptEdits& edits_;
  std::string_view patched_key_;
};

}  // namespace

std::string with_values(std::string_view text, const std::map<std::string, std::string>& variables) {
  std::string result;
  for (std::size_t at = 0; at < text.size();) {
    const std::size_t length = variable_length(text, at);
    const auto value = length == 0 ? variables.end() : variables.find(std::string(text.substr(at + 2, length - 4)));
    if (value == variables.end()) {
      result += text[at++];
    } else {
      result += value->second;
      at += length;
    }
  }
  return result;
}

void change_values(const MutationContext& context, const ScriptStage& stage, ScriptEdits& edits) {
  if (!stage.is_document_script) ValueScanner(context, stage.document, '\0', edits).scan_fields();
  if (stage.is_ssh || begins_with(stage, "kubeloop lab")) return;
  const bool creates = begins_with(stage, "kubectl create") || begins_with(stage, "kubectl run");
  const bool has_plain_values = creates || begins_with(stage, "echo") || begins_with(stage, "printf");
  // Nothing refers to a binding by its name, even if that is the name of its user.
  const auto operands = operands_of(stage);
  const bool binds = creates && operands.size() > 3 && operands[2]->text.ends_with("rolebinding");
  std::string_view flag;
  for (const ScriptWord& word : stage.words) {
    if (binds && &word == operands[3] && flag.empty()) continue;
    const bool is_flag = word.quote == 0 && word.text.starts_with('-');
    if (is_flag) flag = "";
    ValueScanner scanner(context, word.content, word.quote, edits);
    if (flag == "n" && (creates || begins_with(stage, "kubectl apply")) && word.text != "default")
      edits.push_back({"value", word.span, "default"});
    if (!is_among(flag, kKeptKeys) || flag == "e") scanner.scan_fields();
    const bool is_plain = !is_flag && !word.text.contains('=') && !word.text.contains(' ');
    if (is_plain && (has_plain_values || flag.size() > 1)) scanner.change_scalar(flag, word.content.begin);
    flag = is_flag && !word.text.contains('=') ? trim(word.text, "-") : "";
  }
}

}  // namespace kubeloop::lab
