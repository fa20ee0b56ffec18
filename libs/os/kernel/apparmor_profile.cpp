// Cuts a policy into statements, expands the patterns of its file rules, and matches paths with them.
#include "libs/os/kernel/apparmor_profile.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <map>

#include "libs/base/text.hpp"
#include "libs/os/kernel/limits.hpp"

namespace kubeloop::kubelet_sim {
namespace {

using PolicyWords = std::vector<std::string>;

constexpr std::size_t kMaxPolicyExpansions = 20'000;  // steps for one file; variables may refer to themselves
constexpr std::string_view kOtherAppArmorRules =
    " capability change_profile dbus io_uring link mount mqueue network pivot_root ptrace remount set signal umount "
    "unix unmount userns ";
constexpr std::string_view kAccessLetters = "rwalkmixpPuUcC";

// What the usual includes grant of the files that simulated programs use.
constexpr std::pair<std::string_view, std::string_view> kAppArmorAbstractions[] = {
    {"<abstractions/base>",
     "/dev/{null,zero,full,log} rw /dev/{,u}random r /etc/{localtime,ld.so.cache} r /{usr/,}lib{,32,64}/** rm "
     "/usr/share/{locale,zoneinfo}/** r /proc/{meminfo,stat,cpuinfo,filesystems} r"},
    {"<abstractions/nameservice>", "/etc/{passwd,group,hosts,resolv.conf,nsswitch.conf,services,protocols} r"},
    {"<abstractions/consoles>", "/dev/{tty,console,pts/*} rw"}};

// Ends with ',', '{' or '}'; or with '\n' for an include and a variable.
struct PolicyStatement {
  PolicyWords words;
  char end = 0;
  int line = 1;
};

bool takes_whole_line(const PolicyWords& words) {
  if (words.empty()) return false;
  const bool is_assignment = words[0].contains('=') || (words.size() > 1 && words[1].ends_with('='));
  return words[0].starts_with("#include") || words[0] == "include" || (words[0].starts_with("@{") && is_assignment);
}

// The last statement has no `end`.
std::vector<PolicyStatement> policy_statements(std::string_view text) {
  std::vector<PolicyStatement> all(1);
  std::string word;
  int line = 1, depth = 0;
  bool is_quoted = false;
  for (std::size_t at = 0; at <= text.size(); ++at) {
    const char c = at < text.size() ? text[at] : '\n';
    if (c == '#' && word.empty() && !text.substr(at).starts_with("#include")) {
      at = std::min(text.find('\n', at), text.size()) - 1;
      continue;
    }
    const bool stands_alone = word.empty() || word.ends_with(')');
    const bool ends = !is_quoted && depth == 0 && (c == ',' || c == '}' || (c == '{' && stands_alone));
    if (c == '"') {
      is_quoted = !is_quoted;
    } else if (is_quoted || !(ends || is_space(c))) {
      word += c;
      if (c == '{' || c == '(') ++depth;
      if ((c == '}' || c == ')') && depth > 0) --depth;
    } else if (depth == 0 && !word.empty()) {
      all.back().words.push_back(std::exchange(word, ""));
    }
    all.back().line = line;
    if (ends || (c == '\n' && takes_whole_line(all.back().words))) {
      all.back().end = c;
      all.emplace_back();
    }
    if (c == '\n') ++line;
  }
  if (!word.empty()) all.back().words.push_back(word);
  return all;
}

// The texts that the group "{a,b}" at `open` stands for, each with what is around it.
PolicyWords pattern_alternatives(const std::string& pattern, std::size_t open) {
  PolicyWords parts(1);
  std::size_t at = open + 1;
  for (int depth = 0; at < pattern.size() && (pattern[at] != '}' || depth > 0); ++at) {
    if (pattern[at] == '{') ++depth;
    if (pattern[at] == '}') --depth;
    if (pattern[at] == ',' && depth == 0) {
      parts.emplace_back();
    } else {
      parts.back() += pattern[at];
    }
  }
  for (auto& part : parts) part = pattern.substr(0, open) + part + pattern.substr(std::min(at + 1, pattern.size()));
  return parts;
}

bool is_policy_path(std::string_view word) {
  return word.starts_with('/') || word.starts_with("@{");
}

// Its functions return an error, or "".
class PolicyReader {
 public:
  std::string take(const PolicyStatement& statement) {
    const PolicyWords& words = statement.words;
    if (statement.end == '\n') return words[0].starts_with('@') ? define(words) : include(words.back());
    if (statement.end == '{') return open_profile(words);
    if (statement.end == ',' && depth_ > 0) return add_rule(words);
    if (statement.end == ',') return !words.empty() && words[0] == "abi" ? "" : "syntax error, unexpected rule";
    if (!words.empty()) return "syntax error, unexpected end of rule, expecting TOK_END_OF_RULE";
    if (statement.end == 0) return depth_ == 0 ? "" : "syntax error, unexpected end of file";
    return --depth_ < 0 ? "syntax error, unexpected TOK_CLOSE" : "";
  }

  std::vector<AppArmorProfile> profiles;

 private:
  void note(const std::string& what) {
    auto& noted = profiles.back().not_simulated;
    if (noted.size() < kMaxGuesses && std::ranges::count(noted, what) == 0) noted.push_back(what);
  }

  std::string define(const PolicyWords& words) {
    const std::string text = fmt::format("{}", fmt::join(words, " "));
    auto values = split(std::string_view(text).substr(text.find('=') + 1), ' ');
    std::erase(values, "");
    std::string& known = variables_[text.substr(0, text.find('}') + 1)];
    known += fmt::format("{}{}", before_any(",", known), fmt::join(values, ","));
    return "";
  }

  std::string include(const std::string& written) {
    const std::string name = written.substr(written.contains('<') ? written.find('<') : 0);
    if (name == "<tunables/global>") {
      variables_.insert({{"@{PROC}", "/proc/"},
                         {"@{HOME}", "/home/*/,/root/"},
                         {"@{HOMEDIRS}", "/home/"},
                         {"@{sys}", "/sys/"},
                         {"@{run}", "/run/,/var/run/"},
                         {"@{pid}", "[1-9]*"},
                         {"@{pids}", "[1-9]*"},
                         {"@{tid}", "[1-9]*"},
                         {"@{multiarch}", "*-linux-gnu*"}});
    }
    if (depth_ != 1) return "";
    const auto* known = std::ranges::find(kAppArmorAbstractions, name, [](const auto& one) { return one.first; });
    if (known == std::end(kAppArmorAbstractions)) {
      note(name);
      return "";
    }
    const auto words = split(known->second, ' ');
    for (std::size_t i = 0; i < words.size(); i += 2) {
      if (auto error = add_patterns({std::string(words[i]), std::string(words[i + 1])}); !error.empty()) return error;
    }
    return "";
  }

  std::string open_profile(const PolicyWords& words) {
    if (++depth_ > 1) {
      note("nested profiles");
      return "";
    }
    const bool is_named = words.size() > 1 && words[0] == "profile";
    if (!is_named && (words.empty() || !words[0].starts_with('/'))) return "Profile names must begin with a '/'";
    const bool complains = std::ranges::any_of(
        words, [](const std::string& word) { return word.contains('(') && word.contains("complain"); });
    profiles.push_back({words[is_named ? 1 : 0], complains});
    return "";
  }

  std::string add_rule(PolicyWords words) {
    const auto take_word = [&words](std::string_view wanted) {
      const bool is_first = !words.empty() && words[0] == wanted;
      if (is_first) words.erase(words.begin());
      return is_first;
    };
    AppArmorRule rule;
    rule.is_audited = take_word("audit");
    rule.denies = !take_word("allow") && take_word("deny");
    rule.is_for_owner = take_word("owner");
    if ((take_word("file") || take_word("all")) && words.empty()) words = {"/{,**}", "rwlkmix"};
    if (words.empty()) return "syntax error, unexpected TOK_END_OF_RULE";
    if (kOtherAppArmorRules.contains(" " + words[0] + " ") && std::ranges::count(words, "deny") == 0) {
      note(words[0]);
      return "";
    }
    if (words.size() == 4 && words[2] == "->") words.resize(2);
    if (words.size() == 2 && is_policy_path(words[1])) std::swap(words[0], words[1]);
    if (words.size() != 2 || !is_policy_path(words[0]) || words[1].find_first_not_of(kAccessLetters) != words[1].npos)
      return fmt::format("syntax error, unexpected rule '{:.80}'", fmt::format("{}", fmt::join(words, " ")));
    rule.pattern = words[0];
    rule.access = words[1];
    if (rule.access.contains('w') && rule.access.contains('a'))
      return "Conflict 'a' and 'w' perms are mutually exclusive.";
    if (rule.access.contains('x') && !rule.denies && rule.access.find_first_of("ipPuUcC") == rule.access.npos)
      return "Invalid mode, 'x' must be preceded by exec qualifier 'i', 'p', 'c', or 'u'";
    if (rule.access.find_first_of("pPuUcC") != rule.access.npos) note("transitions to other profiles");
    return depth_ == 1 ? add_patterns(rule) : "";
  }

  std::string add_patterns(AppArmorRule rule) {
    for (PolicyWords open = {rule.pattern}; !open.empty();) {
      std::string pattern = std::move(open.back());
      open.pop_back();
      if (++steps_ > kMaxPolicyExpansions || patterns_ == kMaxAppArmorPatterns || pattern.size() > kMaxPathBytes)
        return "kubeloop: the patterns of this file are too many or too long";
      if (const auto at = pattern.find("@{"); at != std::string::npos) {
        const std::string name = pattern.substr(at, pattern.find('}', at) - at + 1);
        if (!variables_.contains(name)) return "Found reference to variable " + name + ", but is never declared";
        open.push_back(pattern.replace(at, name.size(), "{" + variables_[name] + "}"));
      } else if (pattern.contains('{')) {
        for (auto& one : pattern_alternatives(pattern, pattern.find('{'))) open.push_back(std::move(one));
      } else {
        const auto doubled = std::ranges::unique(pattern, [](char a, char b) { return a == '/' && b == '/'; });
        rule.pattern.assign(pattern.begin(), doubled.begin());
        profiles.back().rules.push_back(rule);
        ++patterns_;
      }
    }
    return "";
  }

  std::map<std::string, std::string> variables_;  // their values have commas between them
  int depth_ = 0;
  std::size_t steps_ = 0, patterns_ = 0;
};

// `set` is the text between the brackets.
bool is_in_policy_set(std::string_view set, char c) {
  const bool is_negated = set.starts_with('^');
  for (std::size_t at = is_negated ? 1 : 0; at < set.size(); ++at) {
    const char first = set[at];
    if (at + 2 < set.size() && set[at + 1] == '-') at += 2;
    if (first <= c && c <= set[at]) return !is_negated;
  }
  return is_negated;
}

// Keeps all places in the path at which the pattern so far can end, so its time is at most the product of the lengths.
bool matches_policy_pattern(std::string_view pattern, std::string_view path) {
  std::vector<std::size_t> ends = {0}, next;
  for (std::size_t at = 0; at < pattern.size() && !ends.empty(); ends.swap(next)) {
    std::size_t length = 1;
    if (pattern[at] == '*') length = std::min(pattern.find_first_not_of('*', at), pattern.size()) - at;
    if (pattern[at] == '[' && pattern.find(']', at) != pattern.npos) length = pattern.find(']', at) - at + 1;
    const std::string_view sign = pattern.substr(at, length);
    // Stars that are a whole name need a character.
    const bool needs_one =
        at > 0 && pattern[at - 1] == '/' && (at + length == pattern.size() || pattern[at + length] == '/');
    at += length;
    next.clear();
    for (std::size_t end : ends) {
      const bool has_more = end < path.size();
      if (sign[0] != '*') {
        if (!has_more) continue;
        const bool fits = length > 1 ? is_in_policy_set(sign.substr(1, length - 2), path[end]) : sign[0] == path[end];
        if (fits || (sign == "?" && path[end] != '/')) next.push_back(end + 1);
      } else if ((next.empty() || next.back() < end) && (!needs_one || (has_more && path[end] != '/'))) {
        const std::size_t last = length > 1 ? path.size() : std::min(path.find('/', end), path.size());
        for (end += needs_one ? 1 : 0; end <= last; ++end) next.push_back(end);
      }
    }
    if (at == pattern.size()) return !next.empty() && next.back() == path.size();
  }
  return false;
}

}  // namespace

std::expected<std::vector<AppArmorProfile>, std::string> parse_apparmor_policy(std::string_view text) {
  if (text.size() > kMaxAppArmorBytes) return std::unexpected("at line 1: kubeloop: a policy has at most 64 KiB");
  PolicyReader reader;
  for (const auto& statement : policy_statements(text)) {
    if (const auto error = reader.take(statement); !error.empty())
      return std::unexpected(fmt::format("at line {}: {}", statement.line, error));
  }
  return std::move(reader.profiles);
}

AppArmorVerdict judge_file_access(const AppArmorProfile& profile, std::string_view path, char access, bool is_owner) {
  auto verdict = AppArmorVerdict::kNoRule;
  for (const auto& rule : profile.rules) {
    const bool is_named = rule.access.contains(access) || (access == 'a' && rule.access.contains('w'));
    if (!is_named || (rule.is_for_owner && !is_owner) || !matches_policy_pattern(rule.pattern, path)) continue;
    if (rule.denies) return rule.is_audited ? AppArmorVerdict::kDeniedAndLogged : AppArmorVerdict::kDenied;
    verdict = AppArmorVerdict::kAllowed;
  }
  return verdict;
}

}  // namespace kubeloop::kubelet_sim
