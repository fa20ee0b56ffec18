// The command yq, with the command line of Mike Farah's version 4: its flags, its files and its exit code.
#include <fmt/format.h>

#include <algorithm>

#include "features/toolbox/console/tools.hpp"
#include "features/toolbox/console/yq/documents.hpp"
#include "features/toolbox/console/yq/expression.hpp"
#include "libs/base/text.hpp"
#include "libs/os/shell/commands.hpp"

namespace kubeloop::kubelet_sim {
namespace yq {
namespace {

struct YqFlag {
  char letter;
  std::string_view name, value, meaning;  // without a `value`, it is a switch
};

constexpr YqFlag kYqFlags[] = {{'e', "exit-status", "", "fail if there is no result, or only null and false"},
                               {'h', "help", "", "show this help"},
                               {'I', "indent", "N", "the indentation; 0 prints JSON on one line (default 2)"},
                               {'i', "inplace", "", "write the results to the first file"},
                               {'p', "input-format", "FORMAT", "yaml or json (default: by the name of the file)"},
                               {'M', "no-colors", "", "has no effect: there are no colours"},
                               {'N', "no-doc", "", "print no --- between documents"},
                               {'n', "null-input", "", "read nothing"},
                               {'o', "output-format", "FORMAT", "yaml or json (default: by the name of the file)"},
                               {'P', "prettyPrint", "", "print block style, and quotes only where they are needed"},
                               {'r', "unwrapScalar", "", "print a string without quotes (default for YAML)"},
                               {'V', "version", "", "show the version"}};

constexpr std::string_view kYqIntroduction = R"(yq reads and changes YAML and JSON.

Usage:
  yq [eval] [flags] [EXPRESSION] [FILE...]

Examples:
  yq '.spec.containers[].image' pod.yaml
  yq -i '.spec.replicas = 3' deployment.yaml
  kubectl get pod web -o yaml | yq 'del(.status)'
  yq 'select(.kind == "Service")' all.yaml

Flags:
)";

class YqCommand {
 public:
  explicit YqCommand(Shell& shell) : shell_(shell), runner_(shell) {}

  void run(const Words& line) {
    read_flags(line);
    if (is_on('V')) return shell_.print("yq (https://github.com/mikefarah/yq/) version v4.53.2\n");
    const std::string expression = take_expression();
    if (is_on('i') && (files_.empty() || files_[0] == "-"))
      runner_.fail("write in place flag only applicable when giving an expression and at least one file");
    if (is_on('n') && !files_.empty()) runner_.fail("cannot pass files in when using null-input flag");
    if (is_on('h') || (files_.empty() && !is_on('n') && shell_.input()->is_terminal)) return print_help();
    filter_ = parse_expression(runner_, expression);
    choose_formats();
    if (is_on('n')) evaluate({.written = "null"}, 0, 0);
    if (files_.empty() && !is_on('n')) files_ = {"-"};
    for (std::size_t i = 0; i < files_.size(); ++i) evaluate_file(i);
    if (is_on('e') && !has_true_result_) runner_.fail("no matches found");
    if (is_on('i') && !shell_.write_file(files_[0], kept_)) runner_.fail("cannot write " + files_[0]);
  }

 private:
  bool is_on(char letter, bool otherwise = false) const {
    return given_.contains(letter) ? given_.at(letter) != "false" : otherwise;
  }

  // `rest` is what follows the flag in its word.
  void read_flag(const YqFlag& flag, std::string_view rest, const Words& line, std::size_t& at) {
    const bool takes_next = rest.empty() && !flag.value.empty();
    if (takes_next && ++at == line.size()) runner_.fail(fmt::format("flag needs an argument: --{}", flag.name));
    given_[flag.letter] = takes_next ? std::string_view(line[at]) : rest.substr(rest.starts_with('=') ? 1 : 0);
  }

  void read_flags(const Words& line) {
    const auto known = [&](const YqFlag* flag, const std::string& word) {
      if (flag == std::end(kYqFlags))
        runner_.fail(fmt::format("kubeloop: the flag {} is unknown or not simulated", word));
      return *flag;
    };
    for (std::size_t i = 1; i < line.size(); ++i) {
      const std::string& word = line[i];
      if (word.size() < 2 || word[0] != '-') {
        files_.push_back(word);
      } else if (word.starts_with("--")) {
        const auto end = std::min(word.find('='), word.size());
        const std::string_view name = std::string_view(word).substr(2, end - 2);
        read_flag(known(std::ranges::find(kYqFlags, name, &YqFlag::name), word), word.substr(end), line, i);
      } else {
        for (std::size_t at = 1; at < word.size(); ++at) {
          const YqFlag flag = known(std::ranges::find(kYqFlags, word[at], &YqFlag::letter), word);
          const bool ends_word = !flag.value.empty() || word[at + 1] == '=';
          read_flag(flag, ends_word ? word.substr(at + 1) : "", line, i);
          if (ends_word) break;
        }
      }
    }
  }

  // The first operand, unless that is a file.
  std::string take_expression() {
    const auto take = [&] {
      std::string first = files_.front();
      files_.erase(files_.begin());
      return first;
    };
    if (!files_.empty() && (files_[0] == "eval-all" || files_[0] == "ea"))
      runner_.fail("kubeloop: eval-all is not simulated; use -o json and `jq -s`");
    if (!files_.empty() && (files_[0] == "eval" || files_[0] == "e")) take();
    if (files_.empty() || files_[0] == "-") return ".";
    const auto file = shell_.find_file(files_[0]);
    return file && !file->is_folder() ? "." : take();
  }

  void print_help() {
    shell_.print(kYqIntroduction);
    for (const auto& flag : kYqFlags)
      shell_.print(
          fmt::format("  -{}, --{:<22}{}\n", flag.letter, concatenated({flag.name, " ", flag.value}), flag.meaning));
  }

  bool is_json_format(char letter, bool otherwise) {
    const std::string format = given_.contains(letter) ? given_.at(letter) : "auto";
    if (format == "auto" || format == "a") return otherwise;
    if (format != "json" && format != "j" && format != "yaml" && format != "y" && format != "yml")
      runner_.fail(fmt::format("kubeloop: the format {} is unknown or not simulated", format));
    return format[0] == 'j';
  }

  void choose_formats() {
    constexpr std::size_t kWidestIndent = 9;
    const bool has_json_name = !files_.empty() && files_[0].ends_with(".json");
    reads_json_ = is_json_format('p', has_json_name);
    writes_json_ = is_json_format('o', has_json_name && !given_.contains('p'));
    const auto indent = parse_number<std::size_t>(given_.contains('I') ? given_.at('I') : "2");
    if (!indent || *indent > kWidestIndent || (*indent < 2 && !writes_json_))
      runner_.fail("kubeloop: this --indent is invalid or not simulated");
    layout_ = {*indent, !is_on('P'), is_on('r', !writes_json_)};
  }

  void evaluate_file(std::size_t file) {
    const std::string& name = files_[file];
    const auto stream = name == "-" ? FileResult<StreamPointer>(shell_.input()) : shell_.open(name);
    if (!stream) runner_.fail(fmt::format("open {}: {}", name, to_lower(stream.error())));
    const std::string text = shell_.read_all(**stream);
    if ((*stream)->is_unknown()) runner_.fail("kubeloop: the content of the input is not simulated");
    if (reads_json_) {
      jq::Reader reader(runner_, text);
      for (std::size_t i = 0; const auto value = reader.next(); ++i)
        evaluate({.value = *value, .written = value->content ? "" : runner_.json(*value)}, file, i);
      return;
    }
    const Documents documents = read_documents(runner_, text, name);
    loses_comments_ = documents.has_comments && !writes_json_;
    keeps_separator_ = documents.begins_with_separator && file == 0;
    if (documents.roots.empty()) evaluate({}, file, 0);
    for (std::size_t i = 0; i < documents.roots.size(); ++i) evaluate(documents.roots[i], file, i);
  }

  void evaluate(const Node& root, std::size_t file, std::size_t document) {
    const jq::Binding outer{nullptr, kFileIndex, jq::number(static_cast<double>(file))};
    const jq::Binding scope{&outer, kDocumentIndex, jq::number(static_cast<double>(document))};
    YamlWriter writer(runner_, root, layout_);
    const jq::Step start;
    const std::function<const Node*(const jq::Step*)> node_at = [&](const jq::Step* step) -> const Node* {
      if (!step || step == &start) return step ? &root : nullptr;
      const Node* owner = node_at(step->before);
      return owner ? owner->child(step->key) : nullptr;
    };
    bool is_first = true;
    runner_.run(filter_, {root.value, &start}, &scope, [&](const jq::Item& result) {
      has_true_result_ |= result.value.is_true();
      if (writes_json_) {
        const bool is_plain = layout_.unwraps_strings && result.value.kind == jq::Kind::kString;
        write((is_plain ? result.value->text : runner_.json(result.value, {static_cast<int>(layout_.indent)})) + "\n");
        return true;
      }
      const bool is_whole = writer.origin_of(result.value, nullptr) == &root;
      const bool begins_document = std::exchange(is_first, false) && !makes_values_of_no_document(filter_);
      const bool is_separated = has_written_ || (keeps_separator_ && document == 0 && is_whole);
      if (begins_document && is_separated && !is_on('N')) write("---\n");
      if (result.value.has_items()) tell_of_comments();
      write(writer.text(result.value, node_at(result.step)));
      return true;
    });
  }

  void tell_of_comments() {
    if (!std::exchange(loses_comments_, false)) return;
    if (is_on('i'))
      runner_.fail(
          "kubeloop: the file has comments, and keeping them is not simulated; it is unchanged. Use sed -i or vi");
    shell_.fail("yq: kubeloop: keeping comments is not simulated; the output lacks those of the input");
  }

  void write(const std::string& text) {
    has_written_ = true;
    if (!is_on('i')) return shell_.print(text);
    shell_.use_memory(text.size());
    kept_ += text;
  }

  Shell& shell_;
  jq::Runner runner_;
  std::map<char, std::string> given_;
  Words files_;
  jq::Filter filter_;
  YamlLayout layout_;
  bool reads_json_ = false, writes_json_ = false;
  bool loses_comments_ = false, keeps_separator_ = false;  // of the present file
  bool has_written_ = false, has_true_result_ = false;
  std::string kept_;  // for --inplace
};

}  // namespace
}  // namespace yq

int run_yq(Machine&, Shell& shell, const Words& line) {
  jq::Value message;
  try {
    yq::YqCommand(shell).run(line);
    return 0;
  } catch (const jq::Failure& failure) {
    message = failure.message;
  }
  return shell.fail("Error: " + jq::Values(shell).text(message));
}

}  // namespace kubeloop::kubelet_sim
