// One offer of pods to a scheduler that is a program of its own. From what the program writes, it makes the answers,
// and says what the rest of a cluster would do next: victims end, and claims get their volumes. Pure.
#pragma once
#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "apiserver/storage/store.hpp"
#include "features/scheduling/schedulers/verdicts.hpp"

namespace kubeloop::simulator {

class Offer {
 public:
  // The server's object with that key, or null.
  using Find = std::function<const apiserver::Change*(const std::string& key)>;

  Offer(const std::vector<apiserver::Change>& pods, Find find);

  // Returns what must be written in turn.
  std::vector<apiserver::Change> react_to(const apiserver::Change& written);

  // To take these away and then to put those back lets the program try again with all victims gone at once. While they
  // go one by one, it might try in between and choose others.
  struct NextTry {
    std::vector<std::string> taken_away;
    std::vector<apiserver::Change> put_back;  // the nominated pods
  };
  bool has_leaving_victims() const { return !leaving_.empty(); }
  NextTry end_victims();

  bool is_answered() const;
  // Whether a refusal has kept the pod's nomination. The program may still be about to evict somebody.
  bool may_still_evict() const;
  // By the keys of the store. A pod without an answer counts as refused.
  std::map<std::string, SchedulerAnswer> answers() const;

 private:
  struct Offered {
    std::string nominated;  // when it was offered
    bool is_answered = false;
    SchedulerAnswer answer;
  };

  void read_answer(Offered& offered, const nlohmann::json& pod) const;
  std::vector<apiserver::Change> bind_claim(const nlohmann::json& volume, const apiserver::Change* claim) const;

  Find find_;
  std::map<std::string, Offered> pods_;
  std::map<std::string, std::string> victims_;  // their nodes, by uid
  std::vector<std::string> leaving_;            // the keys of victims that have not ended yet
  std::map<std::string, std::string> allocations_;
};

}  // namespace kubeloop::simulator
