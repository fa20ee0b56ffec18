// Takes the quotes off what `kubeloop ssh` gets, and cuts that into commands.
#include "features/labs/transcripts/typed_commands.hpp"

#include <algorithm>
#include <optional>
#include <span>
#include <utility>

#include "features/labs/mutants/script_steps.hpp"
#include "features/labs/trials/script_commands.hpp"
#include "libs/base/text.hpp"
#include "libs/os/shell/syntax.hpp"

namespace kubeloop::lab {
namespace {

using TypedCommands = std::vector<TypedCommand>;

// Words without their quotes, and with the blanks between them. Nothing if the shell would do more to them.
std::optional<std::string> unquoted_words(std::string_view words) {
  std::string text;
  char quote = 0;
  for (std::size_t at = 0; at < words.size(); ++at) {
    const char c = words[at], next = at + 1 < words.size() ? words[at + 1] : ' ';
    const bool is_expansion = c == '`' || (c == '$' && next != '/') || (quote == 0 && (c == '<' || c == '>'));
    const bool is_escape = c == '\\' && next != '\n' && (quote == 0 || std::string_view("$`\"\\").contains(next));
    if (c == quote || (quote == 0 && (c == '\'' || c == '"'))) {
      quote = quote == 0 ? c : '\0';
    } else if (is_expansion && quote != '\'') {
      return std::nullopt;
    } else if (is_escape && quote != '\'') {
      text += words[++at];
    } else {
      text += c;
    }
  }
  return text;
}

// Cuts at each `;` outside quotes, loops and here-documents.
std::vector<std::string> cut_at_semicolons(std::string_view command) {
  std::vector<std::string> parts;
  std::size_t begin = 0;
  for (const ScriptStep& step : command.contains("<<") ? std::vector<ScriptStep>() : find_steps(command)) {
    std::string_view part = trim(command.substr(begin, step.span.begin - begin));
    if (!part.ends_with(';')) continue;
    part.remove_suffix(1);
    const auto parsed = kubelet_sim::parse_script(part, kubelet_sim::ShellKind::kBash);
    if (parsed.is_unfinished || !parsed.unexpected.empty()) continue;
    parts.emplace_back(part);
    begin = step.span.begin;
  }
  parts.emplace_back(trim(command.substr(begin)));
  return parts;
}

TypedCommand with_wait_as_repetition(TypedCommand command) {
  constexpr std::string_view kHead = "until ", kBody = "; do sleep ", kEnd = "; done";
  const std::string& text = command.text;
  const auto body = text.find(kBody);
  if (!text.starts_with(kHead) || body == std::string::npos || !text.ends_with(kEnd)) return command;
  if (text.find(';', body + 1) != text.size() - kEnd.size()) return command;
  command.text = text.substr(kHead.size(), body - kHead.size());
  command.is_repeated = true;
  return command;
}

TypedCommands commands_on(const std::string& node, std::string_view script) {
  TypedCommands typed;
  const auto lines = split(script, '\n');
  std::size_t next_line = 0;
  for (const ScriptCommand& command : commands_of(script)) {
    std::string why;
    for (; std::cmp_less(next_line + 1, command.line); ++next_line) {
      const std::string_view line = trim(lines[next_line]);
      if (!line.empty() && !line.starts_with("#!")) why += concatenated({line, "\n"});
    }
    next_line += static_cast<std::size_t>(std::ranges::count(command.text, '\n'));
    for (auto& text : cut_at_semicolons(command.text)) {
      // These only keep a failure from ending the script.
      if (constexpr std::string_view kOrTrue = " || true"; text.ends_with(kOrTrue))
        text.resize(text.size() - kOrTrue.size());
      if (text != "true") typed.push_back(with_wait_as_repetition({std::exchange(why, ""), node, std::move(text)}));
    }
  }
  return typed;
}

// Nothing unless `text` is one `kubeloop ssh` that can be typed on its node.
std::optional<TypedCommands> commands_behind_ssh(std::string_view text) {
  const auto steps = find_steps(text);
  if (!text.starts_with("kubeloop ssh ") || steps.size() != 1 || steps[0].stages.size() != 1) return std::nullopt;
  const ScriptStage& ssh = steps[0].stages[0];
  if (!ssh.is_ssh) return std::nullopt;
  const auto node = unquoted_words(ssh.words[2].span.in(text));
  const auto words = std::span(ssh.words).subspan(ssh.words.size() > 3 && ssh.words[3].text == "--" ? 4 : 3);
  const std::size_t end = ssh.words.back().span.end;
  const std::string_view rest = text.substr(end), arrow = trim(rest.substr(0, rest.find('\n')));
  const std::string_view document = ssh.document.in(text);
  const bool is_literal = arrow.ends_with('\'') || document.find_first_of("$`\\") == std::string_view::npos;
  const bool has_document = arrow.starts_with("<<") && !arrow.contains(' ') && !document.empty() && is_literal;
  if (!node || node->starts_with('-') || (!rest.empty() && !has_document)) return std::nullopt;
  if (ssh.is_document_script) return has_document ? std::optional(commands_on(*node, document)) : std::nullopt;
  const auto script = unquoted_words(TextSpan{words.front().span.begin, end}.in(text));
  if (!script) return std::nullopt;
  TypedCommands typed = commands_on(*node, *script);
  if (!has_document) return typed;
  if (typed.empty() || !typed[0].text.starts_with("cat >") || typed[0].text.contains('&')) return std::nullopt;
  typed[0].text += rest;
  return typed;
}

}  // namespace

std::vector<TypedCommand> typed_commands(std::string_view script) {
  TypedCommands typed;
  for (TypedCommand& command : commands_on("", script)) {
    auto remote = command.is_repeated ? std::nullopt : commands_behind_ssh(command.text);
    if (remote && !remote->empty()) {
      remote->front().why.insert(0, command.why);
      typed.insert(typed.end(), remote->begin(), remote->end());
    } else {
      command.text = with_plain_ssh(command.text);
      typed.push_back(std::move(command));
    }
  }
  return typed;
}

std::string with_plain_ssh(std::string_view text) {
  constexpr std::string_view kLongForm = "kubeloop ssh";
  std::string plain;
  for (auto at = text.find(kLongForm); at != std::string_view::npos; at = text.find(kLongForm)) {
    plain += text.substr(0, at);
    text.remove_prefix(at + kLongForm.size());
    const bool has_own_option = text.starts_with(" -");
    plain += has_own_option ? kLongForm : "ssh";
    const auto node_end = text.starts_with(' ') ? text.find_first_of(" \n`", 1) : std::string_view::npos;
    if (has_own_option || node_end == std::string_view::npos || !text.substr(node_end).starts_with(" -- ")) continue;
    plain += text.substr(0, node_end);
    text.remove_prefix(node_end + std::string_view(" --").size());
  }
  return plain += text;
}

}  // namespace kubeloop::lab
