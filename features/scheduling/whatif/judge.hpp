// Decides which losses of a play fail it: by the limits of --fail-if, the cluster before the change, and the user's
// file of accepted weaknesses.
//
// A limit with a sign compares each workload with its own worst result before the change, in any failure of the same
// kind and in any play. It cannot compare failure by failure, because a rollout moves the pods to other nodes. That
// worst result only grows with more plays, so the baseline is played only while something still looks worse.
#pragma once
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <vector>

#include "features/scheduling/whatif/whatif.hpp"

namespace kubeloop::simulator {

// The question that gives the baseline: the single failures without any change, or else the removal of nodes without
// the release. Nothing if no limit has a sign, or there is no such question; the baseline then has no losses.
std::optional<WhatIfQuestion> question_before_change(const WhatIfQuestion& question);

class Judge {
 public:
  // Returns the next play of the baseline, or nothing after the last.
  using NextBaselinePlay = std::function<Result<std::optional<WhatIfAnswer>>()>;

  // `question` must outlive this.
  Judge(const WhatIfQuestion& question, NextBaselinePlay next_baseline_play);

  // Sets the weaknesses and the problems of a play and of its single failures. Errors: those of the baseline.
  Result<void> judge(WhatIfAnswer& play);
  // After all plays: says which entries of the file were needed, and which were not.
  void conclude(WhatIfAnswer& answer) const;

 private:
  using Key = std::tuple<std::string, std::string, std::string>;  // when, metric and object
  struct Worst {
    double value = 0;
    std::int64_t pods_left = 0;
  };

  [[nodiscard]] std::string when_of(const WhatIfAnswer& part) const;
  [[nodiscard]] bool needs_more_baseline(const WhatIfAnswer& part) const;
  void add_to_baseline(const WhatIfAnswer& part);
  void judge_part(WhatIfAnswer& part);
  [[nodiscard]] std::vector<Weakness> weaknesses_of(const WhatIfAnswer& part) const;
  void add_problems(const WhatIfAnswer& part, std::vector<Weakness>& found) const;
  void add_breaches(const WhatIfAnswer& part, const WhatIfLimit& limit, std::vector<Weakness>& found) const;
  void add_breach_of_sum(const WhatIfAnswer& part, const WhatIfLimit& limit, std::vector<Weakness>& found) const;
  void add_lost_spread(const WhatIfAnswer& part, const WhatIfLimit& limit, std::vector<Weakness>& found) const;
  [[nodiscard]] const Worst* worst_before(const WhatIfAnswer& part, const Weakness& weakness) const;
  [[nodiscard]] bool is_old_risk(const WhatIfAnswer& part, const Measurement& measured) const;
  [[nodiscard]] const AcceptedWeakness* entry_for(const WhatIfAnswer& part, const Weakness& weakness) const;
  void accept_if_listed(const WhatIfAnswer& part, Weakness& weakness) const;
  [[nodiscard]] bool was_asked(const AcceptedWeakness& entry) const;

  const WhatIfQuestion& question_;
  NextBaselinePlay next_baseline_play_;  // null after the last
  bool compares_ = false;                // a limit has a sign
  std::vector<Weakness> references_;
  std::map<Key, Worst> baseline_;
  std::set<std::string> unknowns_before_;
  std::map<Key, AcceptedWeakness> entries_, needed_;
  std::set<std::string> played_;  // values of `when`
};

}  // namespace kubeloop::simulator
