// Folds the repetitions in a story. Of the sentences that say the same about similar objects, the first few and the
// last are kept. The counting begins anew with each step of the scenario that does something.
#pragma once
#include <map>

#include "scenario-runner/views/story/plain_story.hpp"

namespace kubeloop::simulator {

// Sets the shape and the family of a sentence about that object.
void classify_sentence(Sentence& sentence, const ObjectParts& about, const std::string& rule);

class Folding {
 public:
  // Takes the next sentences, up to `until`, in order of time. The last of a series may come with a later call.
  std::vector<Sentence> fold(std::vector<Sentence> sentences, const std::vector<WallTime>& acts, WallTime until);

 private:
  using Topic = std::pair<std::string, std::string>;  // shape and family
  struct Held {
    std::size_t place = 0;
    Sentence sentence;
  };
  void take(Sentence sentence);
  void release();

  std::size_t next_act_ = 0, next_place_ = 0;
  std::map<std::string, std::size_t> families_;  // how many are told, by shape
  std::map<Topic, std::size_t> told_;
  std::map<Topic, Held> held_;
  WallTime held_since_{};
  std::map<std::size_t, Sentence> kept_;  // by place
};

}  // namespace kubeloop::simulator
