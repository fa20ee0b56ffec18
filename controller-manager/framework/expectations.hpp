// The writes of a controller that its informers do not show yet. A plan that lacked them would create or delete pods
// twice. They are lost in a restart, which is safe because a new process lists everything first. Owned by the Runner.
#pragma once
#include <cstdint>
#include <functional>
#include <limits>
#include <map>
#include <string>
#include <vector>

#include "libs/base/time.hpp"

namespace kubeloop::controller_manager {

class Expectations {
 public:
  // The revision of an object that is gone.
  static constexpr std::uint64_t kGone = std::numeric_limits<std::uint64_t>::max();

  struct Expected {
    std::string key;  // whose plan has written the object
    std::string plural;
    std::uint64_t revision;
    Instant since;
    std::string object{};  // its key in the informer
  };
  void expect(const std::string& uid, Expected write);
  bool is_waiting(const std::string& key) const { return counts_.contains(key); }
  bool is_expected(const std::string& uid) const { return by_uid_.contains(uid); }

  // These two return the keys that wait no longer.
  std::vector<std::string> observe(const std::string& uid, std::uint64_t revision);
  // Gives up the writes whose events will not come: after a second those that are lost, and after five minutes all.
  using IsLost = std::function<bool(const std::string& uid, const Expected& write)>;
  std::vector<std::string> expire(Instant now, const IsLost& is_lost);

  bool is_empty() const { return by_uid_.empty(); }

 private:
  using Writes = std::multimap<std::string, Expected>;
  Writes::iterator drop(Writes::iterator write, std::vector<std::string>& freed);

  Writes by_uid_;
  std::map<std::string, std::size_t> counts_;  // by key
};

}  // namespace kubeloop::controller_manager
