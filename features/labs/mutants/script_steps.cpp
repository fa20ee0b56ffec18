// Scans a script for words, operators and here-documents, and knows which commands change nothing.
#include "features/labs/mutants/script_steps.hpp"

#include <algorithm>

#include "libs/base/text.hpp"

namespace kubeloop::lab {
namespace {

constexpr int kMaxSshDepth = 2;

// Each is the beginning of a command that changes nothing, unless its output goes to a file.
constexpr std::string_view kLookingCommands =
    ":,[,[[,aa-status,awk,base64,basename,cat,cd,cut,date,diff,dig,echo,exit,export,false,grep,head,hostname,id,"
    "journalctl,jq,ls,nslookup,printenv,printf,ps,pwd,read,set,sha256sum,sha512sum,sleep,sort,ss,stat,tail,test,tr,"
    "true,uniq,wait,wc,crictl images,crictl inspect,crictl logs,crictl pods,crictl ps,kubeadm certs check-expiration,"
    "helm get,helm history,helm list,helm search,helm show,helm status,kubectl kustomize,"
    "kubeadm upgrade plan,kubectl api-resources,kubectl api-versions,kubectl auth,kubectl cluster-info,"
    "kubectl config view,kubectl describe,kubectl diff,kubectl events,kubectl exec,kubectl explain,kubectl get,"
    "kubectl logs,kubectl rollout history,kubectl rollout status,kubectl top,kubectl version,kubectl wait,"
    "kubeloop capacity,kubeloop explain,kubeloop lab check,kubeloop reach,kubeloop status,kubeloop why,systemctl cat,"
    "systemctl is-active,systemctl is-enabled,systemctl list-unit-files,systemctl list-units,systemctl status";

class StepScanner {
 public:
  StepScanner(std::string_view script, TextSpan part, int depth)
      : script_(script.substr(0, part.end)), at_(part.begin), depth_(depth) {}

  std::vector<ScriptStep> scan() {
    while (skip_blanks()) scan_token();
    for (auto& step : steps_) {
      for (auto& stage : step.stages) look_into_ssh(stage);
    }
    return std::move(steps_);
  }

 private:
  struct PendingDocument {
    std::size_t step, stage;
    std::string delimiter;
  };

  bool is_next(std::string_view text) const { return script_.substr(at_).starts_with(text); }
  std::size_t end_of_line() const { return std::min(script_.find('\n', at_), script_.size()); }

  // False at the end.
  bool skip_blanks() {
    while (is_next(" ") || is_next("\t") || is_next("\\\n")) at_ += is_next("\\") ? 2 : 1;
    return at_ < script_.size();
  }

  void scan_token() {
    if (is_next("#")) {
      at_ = end_of_line();
    } else if (is_next("\n")) {
      ++at_;
      read_documents();
      if (!is_piped_) is_open_ = false;
    } else if (is_next("&&") || is_next("||")) {
      at_ += 2;
      is_open_ = false;
    } else if (is_next("|")) {
      ++at_;
      is_piped_ = true;
    } else if (is_next("<") || is_next(">") || is_next("&>") || is_next("1>") || is_next("2>")) {
      scan_redirection();
    } else if (is_next(";") || is_next("&") || is_next("(") || is_next(")")) {
      if (is_open_ && is_next("()")) steps_.back().is_control = true;
      ++at_;
      is_open_ = false;
    } else {
      take_word(scan_word());
    }
  }

  ScriptWord scan_word() {
    const std::size_t begin = at_;
    std::size_t first_closed = 0;
    std::string closers;
    for (; at_ < script_.size(); ++at_) {
      const char c = script_[at_], closer = closers.empty() ? '\0' : closers.back();
      if (closer != 0 && c == closer) {
        closers.pop_back();
        if (closers.empty() && first_closed == 0) first_closed = at_;
      } else if (closer == '\'') {
        continue;
      } else if (c == '\\') {
        if (!is_next("\\$(")) ++at_;  // in the script of `kubeloop ssh`, that is a substitution
      } else if (is_next("$(") || (closer == ')' && c == '(')) {
        at_ += c == '$' ? 1 : 0;
        closers += ')';
      } else if (closer != '"' && (c == '\'' || c == '"' || c == '`')) {
        closers += c;
      } else if (closer == 0 && std::string_view(" \t\n;&|()<>").contains(c)) {
        break;
      }
    }
    at_ = std::min(at_, script_.size());
    ScriptWord word{{begin, at_}, {begin, at_}};
    if (first_closed > begin && first_closed + 1 == at_ && (script_[begin] == '\'' || script_[begin] == '"')) {
      word.content = {begin + 1, first_closed};
      word.quote = script_[begin];
    }
    word.text = word.content.in(script_);
    return word;
  }

  // The stage to which a word or a redirection that begins there belongs.
  ScriptStage& stage_at(std::size_t begin) {
    const bool is_piped = std::exchange(is_piped_, false);
    if (!std::exchange(is_open_, true)) {
      steps_.push_back({{begin, begin}, {ScriptStage()}, std::exchange(is_condition_, false)});
    } else if (is_piped) {
      steps_.back().stages.emplace_back();
    }
    steps_.back().span.end = at_;
    return steps_.back().stages.back();
  }

  void take_word(ScriptWord word) {
    const bool is_first = !is_open_ && word.quote == 0;
    if (is_first && is_among(word.text, "if elif while until")) is_condition_ = true;
    if (is_first && is_among(word.text, "if elif while until then else fi do done esac { } !")) return;
    ScriptStage& stage = stage_at(word.span.begin);
    if (is_first && is_among(word.text, "for case")) steps_.back().is_control = true;
    stage.words.push_back(std::move(word));
  }

  void scan_redirection() {
    const std::size_t begin = at_;
    at_ = std::min(script_.find_first_not_of("<>&", at_ + 1), script_.size());
    const std::string_view arrow = script_.substr(begin, at_ - begin);
    if (arrow == "<<" && is_next("-")) ++at_;
    skip_blanks();
    const ScriptWord target = scan_word();
    ScriptStage& stage = stage_at(begin);
    if (arrow.ends_with('>') && !target.text.starts_with("/dev/")) stage.written_file = target.text;
    if (arrow == "<<") pending_.push_back({steps_.size() - 1, steps_.back().stages.size() - 1, target.text});
  }

  void read_documents() {
    for (const auto& pending : std::exchange(pending_, {})) {
      ScriptStage& stage = steps_[pending.step].stages[pending.stage];
      stage.document = {at_, at_};
      for (bool has_ended = false; !has_ended && at_ < script_.size();) {
        has_ended = trim(script_.substr(at_, end_of_line() - at_)) == pending.delimiter;
        at_ = std::min(end_of_line() + 1, script_.size());
        if (!has_ended) stage.document.end = at_;
      }
      stage.document_end = at_;
    }
  }

  void look_into_ssh(ScriptStage& stage) const {
    constexpr std::size_t kWordsBefore = 3;  // kubeloop ssh NODE
    if (depth_ == kMaxSshDepth || stage.words.size() < kWordsBefore || !begins_with(stage, "kubeloop ssh")) return;
    stage.is_ssh = true;
    auto first = stage.words.begin() + kWordsBefore;
    if (first != stage.words.end() && first->text == "--") ++first;
    const auto count = stage.words.end() - first;
    stage.is_document_script = count == 0 || (count == 1 && is_among(first->text, "bash sh"));
    TextSpan part = stage.document;
    if (!stage.is_document_script)
      part = count == 1 ? first->content : TextSpan{first->span.begin, stage.words.back().span.end};
    stage.remote = StepScanner(script_, part, depth_ + 1).scan();
  }

  std::string_view script_;
  std::size_t at_;
  int depth_;
  std::vector<ScriptStep> steps_;
  std::vector<PendingDocument> pending_;
  bool is_open_ = false, is_piped_ = false;  // of the last step
  bool is_condition_ = false;                // of the next one
};

bool has_stage_effect(const ScriptStage& stage) {
  if (!stage.written_file.empty()) return true;
  if (stage.is_ssh) return std::ranges::any_of(stage.remote, has_effect);
  const auto has_flag = [&stage](std::string_view flag) {
    return std::ranges::any_of(stage.words, [flag](const ScriptWord& word) { return word.text.starts_with(flag); });
  };
  if (begins_with(stage, "sed")) return has_flag("-i") || has_flag("--in-place");
  if (stage.words.empty() || has_flag("--dry-run")) return false;
  return std::ranges::none_of(split(kLookingCommands, ','), [&stage](auto words) { return begins_with(stage, words); });
}

}  // namespace

bool is_among(std::string_view word, std::string_view words) {
  return !word.empty() && std::ranges::count(split(words, ' '), word) > 0;
}

std::vector<ScriptStep> find_steps(std::string_view script) {
  return StepScanner(script, {0, script.size()}, 0).scan();
}

std::vector<const ScriptWord*> operands_of(const ScriptStage& stage) {
  std::vector<const ScriptWord*> operands;
  bool is_value = false;
  for (const ScriptWord& word : stage.words) {
    if (!is_value && !word.text.starts_with('-')) operands.push_back(&word);
    is_value = stage.words.front().text == "kubectl" &&
               is_among(word.text, "-n --namespace --kubeconfig --context --as --as-group -l --selector -f -o");
  }
  return operands;
}

bool begins_with(const ScriptStage& stage, std::string_view words) {
  const auto wanted = split(words, ' ');
  const auto operands = operands_of(stage);
  const auto is_same = [](std::string_view text, const ScriptWord* word) { return word->text == text; };
  return operands.size() >= wanted.size() && std::equal(wanted.begin(), wanted.end(), operands.begin(), is_same);
}

bool is_assignment(const ScriptStage& stage) {
  return stage.words.size() == 1 && stage.words.front().quote == 0 && stage.words.front().text.contains('=');
}

bool has_effect(const ScriptStep& step) {
  return std::ranges::any_of(step.stages, has_stage_effect);
}

}  // namespace kubeloop::lab
