// The operators that work on steps, lines and flags. Declared in operators.hpp.
#include <algorithm>
#include <span>

#include "features/labs/mutants/operators.hpp"
#include "libs/base/text.hpp"

namespace kubeloop::lab {
namespace {

// After so many operands, such a command takes a list of things that it treats alike.
constexpr std::pair<std::string_view, std::size_t> kListCommands[] = {
    {"rm", 1},       {"systemctl", 2},      {"apt-mark hold", 2},       {"apt-get install", 2},
    {"chmod", 2},    {"kubectl delete", 3}, {"kubectl certificate", 3}, {"chown", 2},
    {"modprobe", 1}, {"rmmod", 1}};

struct TextChange {
  std::string_view kind, from, to;
  std::string_view beside = "";  // the step must contain this too
};
constexpr TextChange kTextChanges[] = {
    {"restart", "enable --now", "enable"},
    {"restart", "disable --now", "disable"},
    {"drop", "enable --now", "start"},
    {"drop", "disable --now", "stop"},
    {"widen", "chmod 400", "chmod 444"},
    {"widen", "chmod 600", "chmod 666"},
    {"widen", "chmod 640", "chmod 666"},
    {"widen", "chmod 644", "chmod 666"},
    {"widen", "chmod 700", "chmod 777"},
    {"widen", "mkdir -m 700", "mkdir -m 777"},
    {"widen", "create rolebinding", "create clusterrolebinding", "--clusterrole"},
};

// Each replaces a flag of `kubectl create role` or the like, with its value.
constexpr std::pair<std::string_view, std::string_view> kWiderFlags[] = {
    {"--verb", R"(--verb=\*)"},
    {"--resource", R"(--resource=\*)"},
    {"--resource-name", ""},
    {"--role", "--clusterrole=cluster-admin"},
    {"--clusterrole", "--clusterrole=cluster-admin"},
    {"--user", "--group=system:authenticated"},
    {"--group", "--group=system:authenticated"},
    {"--serviceaccount", "--group=system:serviceaccounts"},
};

bool has_word_of(const ScriptStage& stage, std::string_view text) {
  return std::ranges::count(stage.words, text, &ScriptWord::text) > 0;
}

bool is_restart(const ScriptStep& step) {
  return std::ranges::any_of(step.stages, [](const ScriptStage& stage) {
    return has_word_of(stage, "restart") || has_word_of(stage, "daemon-reload") || has_word_of(stage, "--system") ||
           has_word_of(stage, "--apiserver-flag");
  });
}

// Each with its line break, if it has one.
std::vector<TextSpan> lines_in(std::string_view script, TextSpan part) {
  std::vector<TextSpan> lines;
  for (std::size_t at = part.begin; at < part.end; at = lines.back().end)
    lines.push_back({at, std::min(script.find('\n', at), part.end - 1) + 1});
  return lines;
}

void drop_each(const std::vector<TextSpan>& parts, ScriptEdits& edits) {
  if (parts.size() < 2) return;
  for (const TextSpan part : parts) edits.push_back({"drop", part, ""});
}

// Whole documents of YAML, and the items of lists that have a line to themselves.
void drop_yaml_parts(std::string_view script, TextSpan part, ScriptEdits& edits) {
  std::vector<TextSpan> documents = {{part.begin, part.begin}};
  for (const TextSpan line : lines_in(script, part)) {
    const std::string_view text = trim(line.in(script));
    if (text == "---") {
      documents.push_back({line.end, line.end});
    } else {
      documents.back().end = line.end;
    }
    const bool is_whole = std::ranges::count(text, '{') == std::ranges::count(text, '}');
    if (text.starts_with("- {") && text.ends_with('}') && is_whole) edits.push_back({"drop", line, ""});
  }
  std::erase_if(documents, [](TextSpan document) { return document.empty(); });
  drop_each(documents, edits);
}

void drop_stage_parts(std::string_view script, const ScriptStage& stage, ScriptEdits& edits) {
  const bool is_sed =
      begins_with(stage, "sed") || (stage.remote.size() == 1 && begins_with(stage.remote[0].stages[0], "sed"));
  if (is_sed) drop_each(lines_in(script, stage.document), edits);
  if (!is_sed && !stage.is_document_script) drop_yaml_parts(script, stage.document, edits);
  if (stage.is_ssh) return;
  std::vector<TextSpan> expressions;
  for (std::size_t i = 1; i < stage.words.size(); ++i) {
    const ScriptWord &before = stage.words[i - 1], &word = stage.words[i];
    if (is_sed && before.text == "-e") expressions.push_back({before.span.begin, word.span.end});
    if (word.quote != 0) drop_yaml_parts(script, word.content, edits);
  }
  drop_each(expressions, edits);
  const auto operands = operands_of(stage);
  for (const auto& [command, skipped] : kListCommands) {
    if (!begins_with(stage, command) || operands.size() <= skipped) continue;
    std::vector<TextSpan> things;
    for (const auto* word : std::span(operands).subspan(skipped)) things.push_back(word->span);
    drop_each(things, edits);
  }
  if (begins_with(stage, "kubectl set selector")) drop_list_items(script, operands.back()->content, edits);
}

void change_role_flags(std::string_view script, const ScriptStage& stage, ScriptEdits& edits) {
  const auto operands = operands_of(stage);
  if (!begins_with(stage, "kubectl create") || operands.size() < 3 || !operands[2]->text.contains("role")) return;
  for (std::size_t i = 0; i < stage.words.size(); ++i) {
    const ScriptWord& word = stage.words[i];
    const auto equals = word.text.find('=');
    const std::string name = word.text.substr(0, equals);
    const auto* wider = std::ranges::find(kWiderFlags, name, [](const auto& one) { return one.first; });
    if (wider == std::end(kWiderFlags) || (equals == std::string::npos && i + 1 == stage.words.size())) continue;
    const ScriptWord& last = equals == std::string::npos ? stage.words[i + 1] : word;
    const TextSpan value = {last.content.begin + (&last == &word ? equals + 1 : 0), last.content.end};
    if (value.in(script).contains('*') || value.in(script) == "cluster-admin") continue;
    edits.push_back({"widen", {word.span.begin, last.span.end}, std::string(wider->second)});
    drop_list_items(script, value, edits);
  }
}

// "jane ALL=(root) /usr/bin/systemctl restart kubelet" becomes "jane ALL=(root) ALL".
void widen_sudo_rule(std::string_view script, TextSpan part, ScriptEdits& edits) {
  for (const TextSpan line : lines_in(script, part)) {
    const std::string_view text = line.in(script);
    const auto command = text.find(" /", std::min(text.find(" ALL="), text.find(" ALL =")));
    if (command == std::string_view::npos) continue;
    const auto end = std::min(text.find_first_of("'\"\n", command), text.size());
    edits.push_back({"widen", {line.begin + command + 1, line.begin + end}, "ALL"});
  }
}

}  // namespace

void drop_list_items(std::string_view script, TextSpan list, ScriptEdits& edits) {
  const auto items = split(list.in(script), ',');
  std::size_t at = list.begin;
  for (std::size_t i = 0; items.size() > 1 && i < items.size(); ++i) {
    const std::size_t end = at + items[i].size();
    edits.push_back({"drop", i == 0 ? TextSpan{at, end + 1} : TextSpan{at - 1, end}, ""});
    at = end + 1;
  }
}

void drop_parts(const MutationContext& context, const ScriptStep& step, bool is_only_step, ScriptEdits& edits) {
  const ScriptStage& first = step.stages.front();
  // Without a changed unit file, there is nothing to reload.
  const bool is_idle = has_word_of(first, "daemon-reload") && !context.script.contains("/systemd/");
  if (!is_only_step && !is_idle && !first.words.empty() && !is_assignment(first)) {
    // `true` keeps lists and loops whole.
    const bool restarts = is_restart(step) || (first.remote.size() == 1 && is_restart(first.remote[0]));
    ScriptEdit edit{restarts ? "restart" : "drop", step.span, "true"};
    for (const auto& stage : step.stages) {
      if (stage.document_end > step.span.end) edit.removed.push_back({stage.document.begin, stage.document_end});
    }
    edits.push_back(std::move(edit));
  }
  for (const auto& stage : step.stages) drop_stage_parts(context.script, stage, edits);
}

void drop_loop_values(const ScriptStep& head, ScriptEdits& edits) {
  constexpr std::size_t kWordsBefore = 3;  // for NAME in
  const auto& words = head.stages.front().words;
  std::vector<TextSpan> values;
  for (std::size_t i = kWordsBefore; i < words.size(); ++i) values.push_back(words[i].span);
  drop_each(values, edits);
}

void change_flags(const MutationContext& context, const ScriptStep& step, ScriptEdits& edits) {
  for (const auto& stage : step.stages) {
    change_role_flags(context.script, stage, edits);
    if (!stage.is_document_script) widen_sudo_rule(context.script, stage.document, edits);
  }
  if (std::ranges::any_of(step.stages, &ScriptStage::is_ssh)) return;  // its remote steps have their turn
  widen_sudo_rule(context.script, step.span, edits);
  const std::string_view text = step.span.in(context.script);
  for (const auto& [kind, from, to, beside] : kTextChanges) {
    const auto at = text.find(from);
    if (at == std::string_view::npos || !text.contains(beside)) continue;
    edits.push_back({kind, {step.span.begin + at, step.span.begin + at + from.size()}, std::string(to)});
  }
}

}  // namespace kubeloop::lab
