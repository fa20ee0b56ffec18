// Walks the syntax tree of a script, and looks each command up in the tables of programs.
#include "features/labs/killercoda/needs.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>
#include <optional>
#include <span>

#include "features/labs/mutants/script_steps.hpp"
#include "features/toolbox/catalogue/catalogue.hpp"
#include "features/toolbox/node_support.hpp"
#include "libs/base/text.hpp"
#include "libs/os/shell/commands.hpp"

namespace kubeloop::lab::killercoda {
namespace {

using kubelet_sim::ShellKind;
using kubelet_sim::ShellNode;
using kubelet_sim::ShellWord;
using kubelet_sim::WordPart;
using kubelet_sim::Words;

constexpr std::string_view kComputed = "${...}";  // stands for a part of a word that only a run would tell
constexpr std::size_t kMaxKnownWordBytes = 1u << 16;
constexpr int kMaxScriptsInScripts = 5;

// Programs that run the rest of their line, and their options with a value.
constexpr std::pair<std::string_view, std::string_view> kWrappers[] = {
    {"sudo", "-u -g"},    {"env", "-u -C"},      {"nohup", ""},   {"exec", ""},
    {"setsid", ""},       {"time", ""},          {"watch", "-n"}, {"xargs", "-n -I -P -d -L"},
    {"timeout", "-s -k"}, {"ssh", "-o -i -l -p"}};
// Programs, and those of their commands that fetch something.
constexpr std::pair<std::string_view, std::string_view> kFetchers[] = {
    {"git", "clone"},   {"pip", "install"},    {"pip3", "install"}, {"snap", "install"},
    {"npm", "install"}, {"go", "install get"}, {"ctr", "pull"}};
constexpr std::string_view kWellKnownPrograms =
    "argocd aws bom calicoctl cilium cosign ctr falco flux istioctl kind kube-bench kubesec kustomize minikube "
    "nerdctl tree trivy velero";
constexpr std::string_view kPublicDomains = "ai app cloud co com de dev edu gov io me net org sh";
// Nodes have them, or all that they do.
constexpr std::string_view kPresentPackages = "ca-certificates dnsutils etcd-client net-tools";

bool is_public_url(std::string_view word, const IsProvided& is_provided) {
  if (!word.starts_with("https://") && !word.starts_with("http://")) return false;
  word.remove_prefix(word.find('/') + 2);
  const std::string_view host = word.substr(0, word.find_first_of(":/"));
  // Scenarios lead such names to their own Ingresses, through /etc/hosts.
  if (host.contains("example.") || !host.contains('.')) return false;
  return is_among(host.substr(host.rfind('.') + 1), kPublicDomains) && !is_provided(std::string(host));
}

bool is_shell_builtin(const std::string& name) {
  return kubelet_sim::find_special_builtin(name, ShellKind::kBash) || kubelet_sim::find_builtin(name, ShellKind::kBash);
}

// The words from the first operand on. `with_values`: the options that take the next word.
Words from_first_operand(const Words& words, std::string_view with_values) {
  std::size_t at = 1;
  while (at < words.size() && (words[at].starts_with('-') || words[at].contains('=')))
    at += is_among(words[at], with_values) ? 2 : 1;
  return {words.begin() + static_cast<std::ptrdiff_t>(std::min(at, words.size())), words.end()};
}

// For "image: NAME" and "--image=NAME". A name without an organisation is an official image, or a mistake on purpose.
void add_unknown_images(std::string_view text, int line, std::vector<Need>& needs) {
  for (const auto row : split(text, '\n')) {
    for (const std::string_view mark : {"image: ", "--image=", "--image "}) {
      const std::size_t at = row.find(mark);
      const std::string_view rest = at == std::string_view::npos ? "" : trim(row.substr(at + mark.size()), " \"'");
      const std::string_view name = rest.substr(0, rest.find_first_of(" \"',}"));
      if (name.contains('/') && name.find_first_of("$<{") == std::string_view::npos &&
          !kubelet_sim::find_known_image(name))
        needs.push_back({Need::Kind::kImage, std::string(name), line});
    }
    ++line;
  }
}

// Whether the condition holds, if it only looks for a program that nodes have: `! command -v jq`.
std::optional<bool> known_outcome(const ShellNode& node) {
  const ShellNode* only = node.parts.size() == 1 ? node.parts[0].get() : nullptr;
  if (only && node.kind == ShellNode::Kind::kNot) return known_outcome(*only).transform(std::logical_not());
  if (only && node.kind == ShellNode::Kind::kList) return known_outcome(*only);
  if (node.kind != ShellNode::Kind::kSimple) return std::nullopt;
  Words words;
  for (const auto& word : node.words) {
    if (word.size() != 1 || word[0].kind != WordPart::Kind::kText) return std::nullopt;
    words.push_back(word[0].text);
  }
  const bool looks_up = (words.size() == 2 && is_among(words[0], "which type hash")) ||
                        (words.size() == 3 && words[0] == "command" && words[1] == "-v");
  if (looks_up && kubelet_sim::is_simulated_on_nodes(words.back())) return true;
  return std::nullopt;
}

// Scripts often install a program only if it is missing.
bool never_runs(const ShellNode& node, std::size_t part) {
  const bool is_if = node.kind == ShellNode::Kind::kIf;
  if (part == 0 || (!is_if && node.kind != ShellNode::Kind::kAndOr)) return false;
  const auto holds = known_outcome(*node.parts[0]);
  if (!holds) return false;
  if (is_if) return *holds ? part > 1 : part == 1;
  return part == 1 && node.joints[1] == (*holds ? "||" : "&&");
}

class NeedFinder {
 public:
  explicit NeedFinder(const IsProvided& is_provided) : is_provided_(is_provided) {}

  void read_script(std::string_view text, int first_line) {
    if (depth_ == kMaxScriptsInScripts) return;
    ++depth_;
    const auto script = kubelet_sim::parse_script(text, ShellKind::kBash, first_line);
    for (const auto& tree : script.lines) read_node(*tree);
    if (depth_ == 1 && !script.unexpected.empty())
      needs.push_back({Need::Kind::kMistake, "a syntax error near " + script.unexpected, script.error_line});
    --depth_;
  }

  std::vector<Need> needs;

 private:
  void read_node(const ShellNode& node) {
    if (depth_ == 1) line_ = node.line;
    for (const auto& assignment : node.assignments) read_assignment(assignment);
    Words words;
    for (const auto& word : node.words) words.push_back(read_word(word));
    std::string input;
    for (const auto& redirect : node.redirects) {
      std::string target = read_word(*redirect.target);
      if (redirect.arrow.starts_with("<<")) input = std::move(target);
    }
    if (node.kind == ShellNode::Kind::kFor) variables_.erase(node.name);
    if (node.kind == ShellNode::Kind::kSimple) read_command(words, input);
    const bool was_ignored = is_ignored_, was_conditional = is_conditional_;
    is_ignored_ |= ignores_failure(node);
    for (std::size_t i = 0; i < node.parts.size(); ++i) {
      if (node.parts[i] && !never_runs(node, i)) read_node(*node.parts[i]);
      is_conditional_ |= node.kind == ShellNode::Kind::kIf;
    }
    is_conditional_ = was_conditional;
    is_ignored_ = was_ignored;
  }

  static bool ignores_failure(const ShellNode& node) {
    if (node.kind != ShellNode::Kind::kAndOr || node.joints.empty() || node.joints.back() != "||") return false;
    const auto& words = node.parts.back()->words;
    return words.size() == 1 && words[0].size() == 1 && is_among(words[0][0].text, "true :");
  }

  void read_assignment(const kubelet_sim::Assignment& assignment) {
    for (const auto& element : assignment.elements) read_word(element.value);
    std::string value = read_word(assignment.value);
    variables_[assignment.name] = assignment.is_list || assignment.is_added ? std::string(kComputed) : std::move(value);
  }

  // Reads the commands in it, and returns its text as far as that is known.
  std::string read_word(const ShellWord& word) {
    std::string text;
    for (const auto& part : word) {
      if (part.command) read_node(*part.command);
      if (part.assignment) read_assignment(*part.assignment);
      read_word(part.argument);
      const bool is_variable = part.kind == WordPart::Kind::kVariable && part.change.empty();
      if (part.kind == WordPart::Kind::kText) {
        text += part.text;
      } else if (is_variable && variables_.contains(part.text) &&
                 text.size() + variables_[part.text].size() < kMaxKnownWordBytes) {
        text += variables_[part.text];
      } else {
        text += kComputed;
      }
    }
    return text;
  }

  void add(Need::Kind kind, std::string what) {
    needs.push_back({kind, std::move(what), line_, is_ignored_, is_conditional_});
  }

  void read_command(Words words, const std::string& input) {
    while (!words.empty()) {
      if (words[0].starts_with("/usr/bin/") || words[0].starts_with("/bin/"))
        words[0].erase(0, words[0].rfind('/') + 1);
      const auto* wrapper = std::ranges::find(kWrappers, words[0], [](const auto& row) { return row.first; });
      if (wrapper == std::end(kWrappers)) return read_program(words, input);
      words = from_first_operand(words, wrapper->second);
      if (wrapper->first == "timeout" && !words.empty()) words.erase(words.begin());
      if (wrapper->first != "ssh") continue;
      const Words remote = from_first_operand(words, wrapper->second);
      const bool reads_input = remote.empty() || (is_among(remote.back(), "bash sh -s") && !input.empty());
      return read_script(reads_input ? input : fmt::format("{}", fmt::join(remote, " ")), line_);
    }
  }

  void read_program(const Words& words, const std::string& input) {
    const std::string& name = words[0];
    if (name.empty() || name.find_first_of("/$ ") != std::string::npos || is_shell_builtin(name)) return;
    if (is_among(name, "bash sh")) {
      const auto flag = std::ranges::find(words, "-c");
      if (flag != words.end() && flag + 1 != words.end()) read_script(flag[1], line_);
      if (words.size() == 1) read_script(input, line_);
    } else if (is_among(name, "kubectl k")) {
      read_kubectl(words);
    } else if (name == "helm") {
      read_helm(words);
    } else if (is_among(name, "docker podman")) {
      if (auto part = kubelet_sim::unsimulated_part_of_docker(words); !part.empty())
        add(Need::Kind::kProgram, std::move(part));
    } else if (is_among(name, "curl wget")) {
      const auto url = std::ranges::find_if(words, [this](auto& word) { return is_public_url(word, is_provided_); });
      if (url != words.end() && std::ranges::count(words, "--resolve") == 0) add(Need::Kind::kDownload, *url);
    } else if (is_among(name, "apt apt-get")) {
      read_apt(words);
    } else if (!kubelet_sim::is_simulated_on_nodes(name) && !is_provided_(name)) {
      read_missing_program(words);
    }
  }

  void read_kubectl(const Words& words) {
    const bool is_kustomize = std::ranges::count(words, "kustomize") > 0;
    for (std::size_t i = 1; i < words.size() && words[i] != "--"; ++i) {
      const bool has_flag = words[i].starts_with("--filename=") || words[i].starts_with("-f=");
      const std::string value = words[i].substr(has_flag ? words[i].find('=') + 1 : 0);
      const bool is_source = has_flag || is_kustomize || is_among(words[i - 1], "-f --filename -k --kustomize");
      if (!is_source || (!value.contains("://") && !value.starts_with("github.com/"))) continue;
      using kubelet_sim::stand_ins::Entry;
      const bool is_directory = is_kustomize || is_among(words[i - 1], "-k --kustomize");
      const auto* entry =
          kubelet_sim::stand_ins::find_address(is_directory ? &Entry::kustomizations : &Entry::urls, value);
      if (entry == nullptr) return add(Need::Kind::kDownload, value);
      add(Need::Kind::kStandIn, entry->description());
    }
    std::string part = kubelet_sim::unsimulated_part_of_kubectl(words);
    if (!part.empty()) add(Need::Kind::kProgram, std::move(part));
  }

  void read_helm(const Words& words) {
    const auto is_remote = [this](auto& word) {
      return word.starts_with("oci://") || is_public_url(word, is_provided_);
    };
    // A URL after --set is a value.
    const auto found = std::ranges::adjacent_find(
        words, [&](auto& before, auto& word) { return !before.starts_with("--set") && is_remote(word); });
    if (found != words.end()) return add(Need::Kind::kDownload, found[1]);
    std::string part = kubelet_sim::unsimulated_part_of_helm(words);
    if (!part.empty()) add(Need::Kind::kProgram, std::move(part));
  }

  void read_apt(const Words& words) {
    const auto install = std::ranges::find(words, "install");
    if (install == words.end()) return;
    for (const auto& word : std::span(install + 1, words.end())) {
      const std::string package = word.substr(0, word.find('='));
      if (word.starts_with('-') || package.contains('$') || is_among(package, kPresentPackages)) continue;
      if (!kubelet_sim::is_simulated_on_nodes(package) && !kubelet_sim::stand_ins::find_package(package))
        add(Need::Kind::kDownload, "the package " + package);
    }
  }

  void read_missing_program(const Words& words) {
    const bool is_prose = words[0][0] >= 'A' && words[0][0] <= 'Z';
    if (is_prose) return add(Need::Kind::kMistake, words[0] + " is not a command");
    const auto* fetcher = std::ranges::find(kFetchers, words[0], [](const auto& row) { return row.first; });
    for (const auto& word : words) {
      if (fetcher != std::end(kFetchers) && is_among(word, fetcher->second))
        return add(Need::Kind::kDownload, words[0] + " " + word);
    }
    add(Need::Kind::kProgram, words[0]);
  }

  const IsProvided& is_provided_;
  std::map<std::string, std::string> variables_;  // the last value of each, in the order of the text
  int line_ = 0, depth_ = 0;
  bool is_ignored_ = false, is_conditional_ = false;
};

bool is_well_known(const Need& need) {
  const std::string name = need.what.substr(0, need.what.find(' '));
  return need.kind != Need::Kind::kProgram || name != need.what || is_among(name, kWellKnownPrograms) ||
         kubelet_sim::is_usual_program(name);
}

}  // namespace

std::string Need::sentence() const {
  if (kind == Kind::kDownload) return "needs a download: " + what;
  if (kind == Kind::kProgram) return "needs a program that is not simulated: " + what;
  if (kind == Kind::kStandIn) return "downloads nothing, and gets " + what;
  if (kind == Kind::kMistake) return "has a mistake: " + what;
  return "uses an unknown image, for which a generic server runs: " + what;
}

std::vector<Need> needs_of_script(std::string_view script, const IsProvided& is_provided, int first_line) {
  NeedFinder finder(is_provided);
  finder.read_script(script, first_line);
  add_unknown_images(script, first_line, finder.needs);
  return std::move(finder.needs);
}

std::vector<Need> needs_of_page(const Page& page, const IsProvided& is_provided) {
  std::vector<Need> needs;
  for (const auto& block : page.blocks) {
    if (is_among(block.language, "yaml yml")) add_unknown_images(block.code, block.line, needs);
    if (!has_commands(block)) continue;
    for (auto& need : needs_of_script(block.code, is_provided, block.line)) {
      if (need.kind == Need::Kind::kMistake) continue;  // pages have placeholders and output
      const bool may_be_program = block.is_clickable && to_lower(need.what) == need.what;
      if (may_be_program || is_well_known(need)) needs.push_back(std::move(need));
    }
  }
  return needs;
}

bool has_commands(const CodeBlock& block) {
  if (block.is_clickable || is_among(block.language, "bash sh shell zsh console")) return true;
  if (!block.language.empty() && !is_among(block.language, "plain text")) return false;
  const std::string_view code = trim(block.code);
  const std::size_t end = code.find_first_of(" \n");
  // The columns of a table are further apart.
  return end != std::string_view::npos && !code.substr(end).starts_with("  ") &&
         kubelet_sim::is_simulated_on_nodes(code.substr(0, end));
}

}  // namespace kubeloop::lab::killercoda
