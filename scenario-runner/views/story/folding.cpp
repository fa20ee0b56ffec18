// Counts sentences by their shape and the family of their object.
#include "scenario-runner/views/story/folding.hpp"

#include <algorithm>

#include "libs/base/text.hpp"

namespace kubeloop::simulator {
namespace {

constexpr std::size_t kGeneratedLetters = 5;  // generateName adds these, and never a vowel
constexpr std::size_t kToldOfFamily = 3;
constexpr std::size_t kToldFamilies = 10;                    // for one shape; all further ones count as one
constexpr Duration kLongestHold = std::chrono::seconds(10);  // while the story is told live

}  // namespace

void classify_sentence(Sentence& sentence, const ObjectParts& about, const std::string& rule) {
  sentence.shape = rule;
  for (const auto* text : {&sentence.subject, &sentence.predicate}) {
    for (const auto word : split(*text, ' ')) {
      const auto bare = trim(word, ",:;()\"");
      const bool is_name = bare.substr(bare.rfind('/') + 1) == about.name;
      sentence.shape.append(" ").append(is_name || std::ranges::any_of(word, is_digit) ? "#" : word);
    }
  }
  const auto suffix = std::string_view(about.name).substr(about.name.rfind('-') + 1);
  const bool is_generated = suffix.size() >= kGeneratedLetters &&
                            suffix.find_first_of("aeiouy") == std::string_view::npos &&
                            (about.resource == "pods" || about.resource == "endpointslices");
  const auto end = is_generated ? about.name.rfind('-') : about.name.find_last_not_of("0123456789") + 1;
  sentence.family = about.namespace_ + "/" + about.name.substr(0, end);
}

void Folding::take(Sentence sentence) {
  Topic topic(sentence.shape, sentence.family);
  const bool is_minor = !told_.contains(topic) && ++families_[sentence.shape] > kToldFamilies;
  if (sentence.shape.empty() || (!is_minor && ++told_[topic] <= kToldOfFamily)) {
    kept_[next_place_++] = std::move(sentence);
    return;
  }
  if (is_minor) topic.second.clear();
  if (held_.empty()) held_since_ = sentence.time;
  if (const auto last = held_.find(topic); last != held_.end()) sentence.folded = last->second.sentence.folded + 1;
  held_[topic] = {next_place_++, std::move(sentence)};
}

void Folding::release() {
  for (auto& [topic, held] : held_) kept_[held.place] = std::move(held.sentence);
  held_.clear();
}

std::vector<Sentence> Folding::fold(std::vector<Sentence> sentences, const std::vector<WallTime>& acts,
                                    WallTime until) {
  for (auto& sentence : sentences) {
    for (; next_act_ < acts.size() && acts[next_act_] < sentence.time; ++next_act_) {
      release();
      told_.clear();
      families_.clear();
    }
    take(std::move(sentence));
  }
  if (held_since_ + kLongestHold <= until) release();
  sentences.clear();
  for (auto& [place, sentence] : kept_) sentences.push_back(std::move(sentence));
  kept_.clear();
  return sentences;
}

}  // namespace kubeloop::simulator
