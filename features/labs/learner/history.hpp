// What a learner has done with each lab, kept after the attempt has ended. Each lab has a small file, which is replaced
// atomically, so labs that run side by side need no lock. The history only guides kubeloop: a problem with it is a
// warning, and never stops a command.
#pragma once
#include <cstdint>
#include <functional>
#include <optional>
#include <string>

#include "features/labs/lab.hpp"
#include "features/labs/learner/lab_record.hpp"

namespace kubeloop::lab {

inline constexpr std::size_t kMaxHistoryLabs = 1000;  // beyond it, the one that was used longest ago is forgotten

// The file with the best result of a lab or an exam, which releases without a history have written too.
std::string best_result_file(const std::string& state_folder, const std::string& id);

class HistoryStore {
 public:
  using Warn = std::function<void(const std::string&)>;
  // `now` is in seconds since 1970.
  HistoryStore(std::string state_folder, std::int64_t now, Warn warn);

  // Nothing if the learner has not seen the lab. A file that is damaged or has a newer format says only that they have.
  [[nodiscard]] std::optional<LabHistory> find(const std::string& id) const;
  [[nodiscard]] History of_labs(const Catalogue& catalogue) const;
  // Also notes that the lab is in use. Replaces a damaged file, and leaves one with a newer format alone.
  void update(const std::string& id, const std::function<void(LabHistory&)>& change) const;

 private:
  [[nodiscard]] std::string file_of(const std::string& id) const;
  [[nodiscard]] Result<LabHistory> read(const std::string& id) const;

  std::string state_folder_;
  std::int64_t now_;
  Warn warn_;
};

}  // namespace kubeloop::lab
