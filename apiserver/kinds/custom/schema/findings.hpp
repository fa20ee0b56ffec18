// Where in an object a walk is, and the errors that it has found. A path becomes text only for an error.
#pragma once
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "libs/base/result.hpp"

namespace kubeloop::apiserver::structural {

// One step of a path. It refers to the step before it and to its name, which must outlive it.
class Place {
 public:
  Place() = default;
  // The beginning of a path, with the text that leads to it.
  explicit Place(std::string_view prefix) : name_(prefix) {}

  Place field(std::string_view name) const { return {this, Step::kField, name, 0}; }
  Place key(std::string_view name) const { return {this, Step::kKey, name, 0}; }
  Place item(std::size_t index) const { return {this, Step::kItem, {}, index}; }

  bool is_root() const { return parent_ == nullptr; }
  // As the field of an error: "spec.map[key].list[0]", and "<nil>" for the object itself.
  std::string text() const;
  // As OpenAPI's validator and the warnings about unknown fields write it: "spec.map.key.list[0]".
  std::string dotted() const;

 private:
  enum class Step : std::uint8_t { kField, kKey, kItem };
  Place(const Place* parent, Step step, std::string_view name, std::size_t index)
      : parent_(parent), step_(step), name_(name), index_(index) {}
  void append_to(std::string& out, bool has_keys_in_brackets) const;

  const Place* parent_ = nullptr;
  Step step_ = Step::kField;
  std::string_view name_;
  std::size_t index_ = 0;
};

// Adds to a list of errors. A walk asks is_full() before it makes the text of another one.
class Findings {
 public:
  explicit Findings(std::vector<StatusCause>& errors) : errors_(errors), first_(errors.size()) {}

  bool is_full() const;
  void add(StatusCause error);
  // How many were added.
  std::size_t size() const { return errors_.size() - first_; }
  // Takes back all but the first `count`.
  void keep_first(std::size_t count);
  // Takes back those that equal an earlier one.
  void drop_repeated();

 private:
  std::vector<StatusCause>& errors_;
  std::size_t first_;
  std::size_t bytes_ = 0;
};

// Adds to a list of texts, within the same limits. The list may be null.
class Notes {
 public:
  explicit Notes(std::vector<std::string>* texts) : texts_(texts), first_(texts == nullptr ? 0 : texts->size()) {}

  bool is_full() const;
  void add(std::string text);
  // Sorts those that were added.
  void sort();

 private:
  std::vector<std::string>* texts_;
  std::size_t first_;
  std::size_t bytes_ = 0;
};

}  // namespace kubeloop::apiserver::structural
