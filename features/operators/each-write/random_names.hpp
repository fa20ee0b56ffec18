// Hides the random words in the names of objects, so that the objects of two runs can be matched. Pure.
//
// Two runs without faults show which words are random: those that only one of them has in any name. If one has
// "blog-xkcdq" and the other "blog-mwzrt", every such name of that resource becomes "blog-*", in any later run too, and
// wherever another object mentions it.
#pragma once
#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "features/operators/each-write/run_objects.hpp"

namespace kubeloop::simulator {

struct NamePatterns {
  std::set<std::string> stable_keys;  // that both runs have
  std::vector<std::string> patterns;  // of keys, for fits_word_pattern(); the most specific first
};
NamePatterns learn_name_patterns(const RunObjects& first, const RunObjects& second);

// What is random in one run.
class RandomNames {
 public:
  RandomNames(const RunObjects& objects, const NamePatterns& learned);

  // "configmaps/default/blog-*", for the key of one of the run's objects.
  [[nodiscard]] const std::string& masked_key(const std::string& key) const { return keys_.at(key); }
  // The text without the random words of names, and without the IP addresses of pods and Services.
  [[nodiscard]] std::string masked(std::string_view text) const;

 private:
  void add_mask(std::string_view text, std::string_view mask);

  std::map<std::string, std::string> keys_;
  std::map<std::string, std::string, std::less<>> masks_;
};

}  // namespace kubeloop::simulator
