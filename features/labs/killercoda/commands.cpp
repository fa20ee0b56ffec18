// Follows the code blocks of a page as somebody does who types them, with an editor and a second node.
#include "features/labs/killercoda/commands.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <optional>

#include "features/labs/killercoda/needs.hpp"
#include "features/labs/trials/script_commands.hpp"
#include "libs/base/text.hpp"
#include "libs/os/images/catalogue.hpp"
#include "libs/os/shell/quoting.hpp"

namespace kubeloop::lab::killercoda {
namespace {

using Line = std::vector<std::string>;

// Of its first line, without sudo and a comment.
Line first_words(const std::string& command) {
  Line words = kubelet_sim::split_command(trim(command.substr(0, std::min(command.find('\n'), command.find(" #")))));
  if (!words.empty() && words[0] == "sudo") words.erase(words.begin());
  return words;
}

bool has_any(const Line& words, std::initializer_list<std::string_view> wanted) {
  return std::ranges::find_first_of(words, wanted) != words.end();
}

bool is_kubectl(const Line& words) {
  return words[0] == "kubectl" || words[0] == "k";
}

bool watches(const Line& words) {
  if (words.back() == "&" || words[0] == "timeout") return false;
  if (words[0] == "watch") return true;
  if (is_kubectl(words) && has_any(words, {"get", "events"})) return has_any(words, {"-w", "--watch"});
  return has_any(words, {"logs", "tail", "journalctl"}) && has_any(words, {"-f", "--follow"});
}

bool is_whole_manifest(const CodeBlock& block) {
  const std::string text = "\n" + block.code;
  const bool has_gap =
      std::ranges::any_of(split(text, '\n'), [](auto line) { return trim(line, " #").starts_with("..."); });
  return text.contains("\napiVersion:") && text.contains("\nkind:") && !has_gap && !has_commands(block);
}

// The file in `kubectl apply -f FILE`, if that is the first command of the block; else "".
std::string applied_file(const CodeBlock& block) {
  const auto commands = commands_of(block.code, block.line);
  const Line words = commands.empty() ? Line() : first_words(commands[0].text);
  const auto flag = std::ranges::find(words, "-f");
  if (flag == words.end() || flag + 1 == words.end() || !is_kubectl(words) || flag[1] == "-") return "";
  return flag[1];
}

class Typist {
 public:
  explicit Typist(std::string path) : path_(std::move(path)) {}

  void type(const ScriptCommand& command) {
    const Line words = first_words(command.text);
    if (words.empty() || watches(words)) return;
    if (words.size() == 2 && words[0] == "ssh") {
      node_ = words[1].ends_with(kSecondNode) ? kSecondNode : kFirstNode;
    } else if (words[0] == "exit") {
      node_ = kFirstNode;
    } else if (words.size() == 2 && has_any({words[0]}, {"vi", "vim", "nano"})) {
      open_editor(words[1]);
    } else if (is_kubectl(words) && has_any(words, {"edit"})) {
      open_editor("");
    } else {
      close_editor();
      add(command.line, command.text);
    }
  }

  // `file` may be empty.
  void paste(const CodeBlock& manifest, std::string file) {
    if (edited_) file = *std::exchange(edited_, std::nullopt);
    const std::string text = kubelet_sim::in_single_quotes(manifest.code);
    add(manifest.line, fmt::format("printf %s {} {}", text, file.empty() ? "| kubectl apply -f -" : "> " + file));
  }

  TypedSolution finish() {
    close_editor();
    return std::move(solution_);
  }

 private:
  void open_editor(std::string file) {
    close_editor();
    edited_ = std::move(file);
  }
  void close_editor() { solution_.needs_editor |= std::exchange(edited_, std::nullopt).has_value(); }
  void add(int line, std::string text) {
    solution_.commands.push_back({node_, fmt::format("{}:{}", path_, line), std::move(text)});
  }

  std::string path_, node_ = kFirstNode;
  std::optional<std::string> edited_;  // the file that is open; "": an object
  TypedSolution solution_;
};

}  // namespace

std::vector<CodeBlock> with_walkthrough(std::vector<CodeBlock> blocks) {
  const auto is_typed = [](const CodeBlock& block) {
    return (block.is_clickable || block.is_solution) && (has_commands(block) || is_whole_manifest(block));
  };
  if (std::ranges::any_of(blocks, is_typed)) return blocks;
  for (auto& block : blocks) block.is_solution = true;
  return blocks;
}

TypedSolution commands_of_blocks(const std::vector<CodeBlock>& blocks, const std::string& path) {
  Typist typist(path);
  for (std::size_t i = 0; i < blocks.size(); ++i) {
    const CodeBlock& block = blocks[i];
    if (!block.is_clickable && !block.is_solution) continue;
    if (is_whole_manifest(block)) {
      typist.paste(block, i + 1 < blocks.size() ? applied_file(blocks[i + 1]) : "");
    } else if (has_commands(block)) {
      for (const auto& command : commands_of(block.code, block.line)) typist.type(command);
    }
  }
  return typist.finish();
}

}  // namespace kubeloop::lab::killercoda
