// Packs the numbers of a ScoreTable as runs of equal values, and each node's name as what differs from the one before.
#include "scheduler/explain/packed_scores.hpp"

#include <algorithm>

#include "libs/base/packed_pairs.hpp"

namespace kubeloop::scheduler {
namespace {

void pack_runs(std::string& out, const std::vector<std::int64_t>& numbers) {
  pack(out, std::uint64_t{numbers.size()});
  for (auto run = numbers.begin(); run != numbers.end();) {
    const auto end = std::find_if(run, numbers.end(), [&](std::int64_t one) { return one != *run; });
    pack(out, static_cast<std::uint64_t>(end - run));
    pack(out, static_cast<std::uint64_t>(*run));
    run = end;
  }
}

std::vector<std::int64_t> unpack_runs(Unpacker& in) {
  std::vector<std::int64_t> numbers;
  for (const std::uint64_t size = in.number(); numbers.size() < size;) {
    const std::uint64_t length = in.number();
    numbers.insert(numbers.end(), length, static_cast<std::int64_t>(in.number()));
  }
  return numbers;
}

}  // namespace

PackedScores::PackedScores(const ScoreTable& table) : node_count_(table.nodes.size()), columns_(table.columns) {
  std::string_view previous;
  for (const NodeInfo* node : table.nodes) {
    const std::string_view name = node->name;
    const auto shared = static_cast<std::size_t>(std::ranges::mismatch(name, previous).in1 - name.begin());
    pack(names_, std::uint64_t{shared});
    pack(names_, name.substr(shared));
    previous = name;
  }
  for (const auto* numbers : {&table.raw_scores, &table.scores, &table.totals}) pack_runs(numbers_, *numbers);
  names_.shrink_to_fit();
  numbers_.shrink_to_fit();
}

std::vector<std::string> PackedScores::node_names() const {
  std::vector<std::string> names;
  Unpacker in(names_);
  for (std::string name; names.size() < node_count_; names.push_back(name)) {
    name.resize(in.number());
    name += in.text();
  }
  return names;
}

ScoreTable PackedScores::table() const {
  ScoreTable table;
  table.columns = columns_;
  table.nodes.resize(node_count_);
  Unpacker in(numbers_);
  for (auto* numbers : {&table.raw_scores, &table.scores, &table.totals}) *numbers = unpack_runs(in);
  return table;
}

}  // namespace kubeloop::scheduler
