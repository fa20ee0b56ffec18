// Tells like moments once. Those that happen together become one moment about several objects. Of those that repeat an
// earlier one, only the turning points are summed up, in one line for each family of objects. Pure.
#pragma once
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "scenario-runner/views/moments/moment_words.hpp"
#include "scenario-runner/views/story/selection.hpp"

namespace kubeloop::simulator {

// The repetitions of one moment.
struct Series {
  std::string shape;
  Moment first;  // the other objects are among its `others`
  std::size_t count = 0;
  std::vector<std::string> values;  // that differ from one to the next, such as the length of a back-off
};

struct FoldedMoment {
  WeighedMoment told;                    // for a summary: the first repetition, which ends with the last
  std::vector<Series> series;            // empty unless it is a summary
  std::vector<std::size_t> summed_up{};  // the IDs of its repetitions
};

// "This goes on for 6s: ..."
MomentWords words_of_summary(const FoldedMoment& summary);

class Folding {
 public:
  // The counting begins anew. If the components still go on with the last act, only that of the user's deeds does.
  void begin_act(bool goes_on);
  // `causes` has the cause of each of the reader's moments by its ID, also of those that are not told. While an act
  // goes on, moments that only repeat others are held back for a while, so that they get one line.
  std::vector<FoldedMoment> fold(std::vector<WeighedMoment> moments, const std::vector<std::size_t>& causes,
                                 bool ends_act);

 private:
  struct Piece;
  std::vector<FoldedMoment> fold_except(const std::vector<WeighedMoment>& moments,
                                        const std::vector<std::size_t>& causes, const std::set<std::size_t>& unfolded);
  bool join(Piece& piece, const Moment& moment, const std::string& shape, std::optional<std::size_t> cause_place);
  bool is_repetition(const WeighedMoment& one, const std::string& shape, const std::string& family);

  std::vector<WeighedMoment> held_;
  std::map<std::string, std::set<std::string>> told_;  // the shapes, by family
  std::map<std::string, std::size_t> families_;        // how many are told, by shape
  std::map<std::string, std::string> told_states_;     // what the reader believes, by object
};

}  // namespace kubeloop::simulator
