// Finds the candidates for shell completion, from the same definitions as the options (declared in options.hpp).
#include "kubeloop/options.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <iterator>
#include <map>
#include <nlohmann/json.hpp>

#include "clusters/launcher/credentials.hpp"
#include "clusters/spec/object_reference.hpp"
#include "kubeloop/about/manual_pages.hpp"
#include "kubeloop/built_in_files.hpp"
#include "kubeloop/cluster_choice.hpp"
#include "kubeloop/habits.hpp"
#include "kubeloop/results/reports.hpp"
#include "libs/api/codec/json_member.hpp"
#include "libs/api/codec/json_text.hpp"
#include "libs/base/cancellable.hpp"
#include "libs/base/text.hpp"
#include "libs/client/api_client.hpp"
#include "scenario-runner/language/lint.hpp"

namespace kubeloop::cli {
namespace {

using CompletionWords = std::vector<std::string>;

constexpr Duration kCompletionTimeout = std::chrono::seconds(5);  // the user's shell waits meanwhile
constexpr int kMostCompletedObjects = 5000;

// Values that the definition of the option does not list. The first row that matches applies.
struct SuggestedValues {
  std::string_view command_prefix, option, values;
};
constexpr SuggestedValues kSuggestedValues[] = {
    {"kubeloop run", "--store", "etcd"},
    {"kubeloop", "--fault-areas", "api component disk node watch"},
    {"kubeloop", "--subresource", "attach eviction exec log portforward proxy scale status token"},
    {"kubeloop why", "VERB", "create delete deletecollection get list patch update watch"},
};

// What the words before the cursor say.
struct TypedLine {
  const CommandHelp* command = nullptr;       // null: there is no such command
  std::map<std::string, std::string> values;  // by the name of the option
  std::size_t positionals = 0;
  const OptionHelp* open_option = nullptr;  // the word at the cursor is its value

  [[nodiscard]] std::string value_of(const std::string& option) const {
    const auto found = values.find(option);
    return found == values.end() ? "" : found->second;
  }
};

// Bash passes "--time=real" and "suite=flow" as three words each.
CompletionWords with_joined_equals_signs(const CompletionWords& words) {
  CompletionWords out;
  for (std::size_t i = 0; i < words.size(); ++i) {
    if (i == 0 || words[i].starts_with('-') || (words[i] != "=" && words[i - 1] != "=")) out.emplace_back();
    out.back() += words[i];
  }
  return out;
}

// Makes two words of "-nshop", "-n=shop" and "--time=real". The last word is that at the cursor.
CompletionWords with_separate_values(const CompletionWords& words) {
  CompletionWords out;
  for (const auto& word : words) {
    const auto equals = word.find('=');
    if (word.starts_with("--") ? equals != std::string::npos : word.starts_with('-') && equals == 2) {
      out.insert(out.end(), {word.substr(0, equals), word.substr(equals + 1)});
    } else if (word.starts_with("-n") && word != "-n" && &word != &words.back()) {
      out.insert(out.end(), {"-n", word.substr(2)});
    } else {
      out.push_back(word);
    }
  }
  return out;
}

TypedLine read_typed_line(const CommandHelp& program, std::span<const std::string> words) {
  TypedLine line{.command = &program};
  for (const auto& word : words) {
    if (line.open_option != nullptr) {
      line.values[std::exchange(line.open_option, nullptr)->name] = word;
    } else if (word.size() > 1 && word.starts_with('-')) {
      line.open_option = option_wanting_value(*line.command, word);
    } else if (line.command->commands.empty()) {
      ++line.positionals;
    } else {
      line.command = line.command->find(word);
      if (line.command == nullptr) break;
    }
  }
  return line;
}

bool takes_files(const OptionHelp& option) {
  constexpr std::string_view kPaths[] = {"FILE", "DIR", "PATH", "SCENARIO...", "DUMP"};
  return std::ranges::any_of(kPaths, [&](std::string_view path) { return option.value.starts_with(path); });
}

// The positional argument at the cursor; null if the command takes no further one.
const OptionHelp* open_positional(const TypedLine& line) {
  std::size_t index = 0;
  for (const auto& option : line.command->options) {
    if (option.is_positional() && (index++ == line.positionals || option.value.ends_with("..."))) return &option;
  }
  return nullptr;
}

class Finder {
 public:
  Finder(const TypedLine& line, const std::string& prefix, const CompletionWords& clusters, const ObjectLookup& lookup)
      : line_(line), prefix_(prefix), clusters_(clusters), lookup_(lookup) {}

  // A complete word is offered too. Otherwise the shell would replace "ci" with "ci2".
  void offer(const std::string& word) {
    if (word.starts_with(prefix_)) found_.words.push_back(word);
  }
  void offer_values(const OptionHelp& option) {
    const bool is_after_format = option.value.ends_with("=FILE") && prefix_.contains('=');
    if (takes_files(option) || is_after_format) found_.are_files = true;
    if (is_after_format) return;
    for (const auto& value : values_of(option)) offer(value);
  }
  void offer_options() {
    offer("--help");
    if (prefix_.starts_with("--help-")) offer("--help-all");
    for (const auto& option : line_.command->options) {
      for (const auto& word : option.words) {
        if (word.starts_with("--")) offer(word);
      }
    }
  }
  Candidates take() {
    std::ranges::sort(found_.words);
    return std::move(found_);
  }

 private:
  [[nodiscard]] CompletionWords values_of(const OptionHelp& option) const {
    const std::string& name = option.name;
    if (name == "--name") return clusters_;
    if (name == "COMPONENT" && prefix_.starts_with('k'))
      return {"kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubelet-sim"};
    if (name == "COMPONENT") return simulator::component_names(simulator::ControlPlane());
    if (name == "SCENARIO") return built_in_scenario_names();
    if (name == "--selector") return built_in_scenario_labels();
    if (name == "--namespace") return objects("namespaces", "");
    if (name == "NODE" || name == "--node") return objects("nodes", "");
    if (name == "POD" || name == "--pod" || name == "OBJECT") return pods_or_others(name == "OBJECT");
    CompletionWords values = option.choices;
    const OpenValue open{line_.command->path, name, [this](const std::string& other) { return line_.value_of(other); }};
    for (const auto complete : command_features().completions)
      std::ranges::move(complete(open), std::back_inserter(values));
    if (name == "--kubernetes-version") {
      for (const auto release : kReleases) values.push_back(release.text());
    }
    if (const ReportFormats* table = name == "--report" ? report_formats_of(line_.command->path) : nullptr) {
      for (const ReportFormat& format : table->formats) values.push_back(format.word());
    }
    if (name == "--explain") {
      for (const auto& code : simulator::lint_codes()) values.emplace_back(code.code);
    }
    const auto* row = std::ranges::find_if(kSuggestedValues, [&](const SuggestedValues& one) {
      return one.option == name && line_.command->path.starts_with(one.command_prefix);
    });
    if (row == std::end(kSuggestedValues)) return values;
    for (const auto value : split(row->values, ' ')) values.emplace_back(value);
    return values;
  }

  // None for a command that does not act on a running cluster.
  [[nodiscard]] CompletionWords objects(const std::string& kind, const std::string& namespace_) const {
    if (!lookup_ || std::ranges::count(line_.command->options, "--name", &OptionHelp::name) == 0) return {};
    return lookup_({line_.value_of("--name"), kind, namespace_});
  }

  // For NAME, NAMESPACE/NAME, and with `allows_kinds` KIND/NAME.
  [[nodiscard]] CompletionWords pods_or_others(bool allows_kinds) const {
    const std::string given = line_.value_of("--namespace"), namespace_ = given.empty() ? "default" : given;
    const auto slash = prefix_.find('/');
    if (slash == std::string::npos) return objects("pods", namespace_);
    const std::string first = prefix_.substr(0, slash);
    const auto resource = simulator::find_resource(first);
    const bool is_kind = resource && (allows_kinds || resource->plural == "pods");
    CompletionWords names = is_kind ? objects(std::string(resource->plural), namespace_) : objects("pods", first);
    for (auto& name : names) name.insert(0, first + "/");
    return names;
  }

  const TypedLine& line_;
  const std::string& prefix_;
  const CompletionWords& clusters_;
  const ObjectLookup& lookup_;
  Candidates found_;
};

// Leaves `names` empty if the cluster does not answer in time.
awaitable<int> list_names(const Env& env, asio::io_context& context, ObjectQuery query, CompletionWords& names) {
  const auto resource = simulator::find_resource(query.resource);
  const auto hub = simulator::connect_to_cluster(env, context, query.cluster);
  if (!resource || !hub) co_return 1;
  client::ApiClient client(**hub, {.actor = "kubeloop"});
  client::ListOptions options;
  options.namespace_ = resource->is_namespaced ? http::url_encode(query.namespace_) : "";
  options.limit = kMostCompletedObjects;
  options.metadata_only = true;
  const auto answer = co_await with_deadline(env, kCompletionTimeout, client.list(*resource, options));
  if (!answer || !*answer) co_return 1;
  const nlohmann::json list = api::parse_document(**answer);
  for (const auto& item : api::member_of(list, "items"))
    names.push_back(api::text_at(api::member_of(item, "metadata"), "name"));
  co_return 0;
}

CompletionWords names_in_cluster(ObjectQuery query) {
  if (query.cluster.empty()) query.cluster = cluster_to_ask();
  CompletionWords names;
  run_real([&](const Env& env, asio::io_context& context) { return list_names(env, context, query, names); });
  // The names of roles, for example, may have characters that mean something to a shell or a terminal.
  std::erase_if(names, [](const std::string& name) {
    return name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-.") != std::string::npos;
  });
  return names;
}

}  // namespace

Candidates find_candidates(const CompletionWords& words, const CompletionWords& clusters, const ObjectLookup& lookup) {
  Commands commands;
  const CommandHelp program = define_commands(commands).describe();
  const CompletionWords joined = with_joined_equals_signs(words);
  CompletionWords before = with_separate_values(joined);
  const std::string last = before.empty() ? "" : before.back();
  if (!before.empty()) before.pop_back();
  // The words after `help` are those of a command.
  const bool is_help = !before.empty() && before.front() == "help";
  const TypedLine line = read_typed_line(program, std::span(before).subspan(is_help ? 1 : 0));
  if (line.command == nullptr) return {};
  Finder finder(line, last, clusters, lookup);
  if (line.open_option != nullptr) {
    finder.offer_values(*line.open_option);
  } else if (last.starts_with('-')) {
    finder.offer_options();
  } else {
    for (const auto& name : command_names(*line.command)) finder.offer(name);
    if (const auto* positional = open_positional(line); positional != nullptr && !is_help)
      finder.offer_values(*positional);
    if (is_help && line.command == &program) {
      finder.offer("topics");
      for (const auto& topic : manual_topics(command_names(program))) finder.offer(topic);
    }
  }
  Candidates found = finder.take();
  if (words.empty()) return found;
  // zsh and fish replace the whole word at the cursor, and bash only what follows its last equals sign.
  const std::string& whole = joined.back();
  const std::size_t kept = whole == words.back() ? 0 : whole.rfind('=') + 1;
  for (auto& word : found.words) word = (whole + word.substr(last.size())).substr(kept);
  return found;
}

int print_candidates(const CompletionWords& words) {
  auto candidates = find_candidates(words, simulator::cluster_names(), names_in_cluster);
  for (const auto& word : candidates.words) fmt::print("{}\n", word);
  if (candidates.are_files) fmt::print(":files\n");
  return 0;
}

}  // namespace kubeloop::cli
